package io.redisreplicaset.datanode.engine.shutdown;

import io.redisreplicaset.datanode.command.AppendOnlyControl;
import io.redisreplicaset.datanode.command.NodeControl.SaveOnExit;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SignalOptions;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.port.ProcessControl;
import io.redisreplicaset.datanode.engine.port.ProcessExit;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotReload;
import io.redisreplicaset.datanode.engine.snapshot.Snapshots;
import io.redisreplicaset.datanode.engine.state.DatasetState;
import io.redisreplicaset.datanode.engine.state.LoadProgress;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Graceful shutdown after SHUTDOWN or a signal. It has these stages:
///
/// 1. SWITCHOVER: the master of a replica set waits for another node to take over, for up to `shutdown-timeout`.
/// 2. CATCH_UP: waits for the replicas to catch up, for up to `shutdown-timeout`.
/// 3. DRAIN: closes the client connections that this node forwards to the master, within five seconds.
/// 4. Saves and exits (GONE). The save blocks the event loop, so no later write can run or be acknowledged.
///
/// Unless `shutdown-timeout` is configured, SWITCHOVER continues after it while a handover is possible and the
/// [TerminationGrace] leaves time for the save. Stages 2 and 3 then end in time for the save too.
///
/// SHUTDOWN NOW skips to the last stage. After an abort or a failed save, the node returns to SERVING.
public final class Shutdown implements ProcessControl, EventLoopTask, InfoSource {
    private static final String REFUSAL = "ERR Errors trying to SHUTDOWN. Check logs.";
    private static final int CRASH_CODE = 139;

    /// How long a shutdown waits for the client connections that this node forwards to the master to close.
    private static final long PROXY_DRAIN_TIMEOUT_NANOS = 5_000_000_000L;

    /// The time that an extended wait for a successor leaves to the two stages after it.
    private static final long AFTER_SWITCHOVER_NANOS = 2_000_000_000L;

    private static final long NEVER = Long.MAX_VALUE;

    private enum Stage {
        SERVING,
        SWITCHOVER,
        CATCH_UP,
        DRAIN,
        GONE
    }

    private final Environment env;
    private final DatasetState datasetState;
    private final LoadProgress loadProgress;
    private final WritePath writePath;
    private final Snapshots snapshots;
    private final SnapshotDisk disk;
    private final SnapshotReload reload;
    private final ShutdownParticipants participants;
    private final ProcessExit exit;
    private final TerminationGrace grace;
    private final LongSupplier usedBytes;
    private Stage stage = Stage.SERVING;
    private SaveOnExit save = SaveOnExit.BY_SAVE_POINTS;
    private boolean isForced;
    private long deadlineNanos;

    /// Whether SWITCHOVER has outlasted `shutdown-timeout`.
    private boolean isExtended;

    /// When the first SIGTERM arrived. Written by the signal handler thread.
    private volatile long terminatedAtNanos = NEVER;

    /// A client's SHUTDOWN waits for the end of a script.
    private boolean isDeferred;

    /// Whether a shutdown signal was received and not cancelled. Also written by the signal handler thread.
    private volatile boolean isSignalled;

    private volatile String signal = "SIGTERM";

    /// @param isReplica tells DEBUG RELOAD whether to keep expired keys. As at startup, a replica keeps them and a
    ///     master drops them
    public Shutdown(
            Environment env,
            DatasetState datasetState,
            LoadProgress loadProgress,
            WritePath writePath,
            SnapshotLoads loads,
            Snapshots snapshots,
            SnapshotDisk disk,
            ShutdownParticipants participants,
            ProcessExit exit,
            TerminationGrace grace,
            LongSupplier usedBytes,
            BooleanSupplier isReplica) {
        this.env = env;
        this.datasetState = datasetState;
        this.loadProgress = loadProgress;
        this.writePath = writePath;
        this.snapshots = snapshots;
        this.disk = disk;
        // In a replica set, DEBUG RELOAD keeps expired keys even on the master. During a change of master, it could not
        // replicate their deletion.
        this.reload = new SnapshotReload(
                env,
                writePath.propagation(),
                loads,
                snapshots,
                disk,
                () -> isReplica.getAsBoolean() || participants.member().isMember());
        this.participants = participants;
        this.exit = exit;
        this.grace = grace;
        this.usedBytes = usedBytes;
    }

    /// Schedules a shutdown for the next tick. A second SIGINT ends the process immediately. Thread-safe.
    ///
    /// @param name `SIGTERM` or `SIGINT`
    public void signalled(String name) {
        if (isSignalled && name.equals("SIGINT")) {
            env.log().warning("You insist... exiting now.");
            disk.removeTemporaries();
            exit.halt(1);
            return;
        }
        env.log().warning("Received " + name + " scheduling shutdown...");
        if (name.equals("SIGTERM") && terminatedAtNanos == NEVER) {
            terminatedAtNanos = env.clock().nanos();
        }
        signal = name;
        isSignalled = true;
    }

    @Override
    public void shutdownAfterScript() {
        env.log().warning("User requested shutdown during a script, which is ended first...");
        isDeferred = true;
    }

    /// Starts a shutdown that was requested by a signal, or by SHUTDOWN during a script. This is a safe point,
    /// because no script is running. Until now the request could still be cancelled.
    @Override
    public void tick(long nowNanos) {
        if (stage == Stage.SERVING && participants.member().mustRestart()) {
            env.log().warning("The full sync cannot finish, and the old data is only on disk. Restarting to load it");
            leave(1);
        }
        if (isDeferred && stage == Stage.SERVING) {
            try {
                shutdown(SaveOnExit.ALWAYS, false, false);
            } catch (ErrorReply refused) {
                // The shutdown failed. The reason is already logged, and the client that sent SHUTDOWN gets an error.
                return;
            }
        }
        if (!isSignalled || stage != Stage.SERVING) {
            return;
        }
        SignalOptions options = env.settings()
                .get(signal.equals("SIGINT") ? Directives.SHUTDOWN_ON_SIGINT : Directives.SHUTDOWN_ON_SIGTERM);
        SaveOnExit how = options.saves() ? SaveOnExit.ALWAYS : SaveOnExit.BY_SAVE_POINTS;
        // Nodes in a replica set ignore the `nosave` option. When the operator stops all nodes it relies on each one
        // saving its data, and it cannot know that this option is set.
        boolean skipsSave = options.doesNotSave() && !participants.member().isMember();
        try {
            shutdown(skipsSave ? SaveOnExit.NEVER : how, options.isImmediate(), options.isForced());
        } catch (ErrorReply refused) {
            // The reason is already logged. Keep serving; the next signal tries again.
            isSignalled = false;
        }
    }

    @Override
    public void shutdown(SaveOnExit how, boolean withoutWaiting, boolean force) {
        if (stage != Stage.SERVING) {
            return;
        }
        env.log().warning("User requested shutdown...");
        save = how;
        isForced = force;
        long timeoutNanos = env.settings().getLong(Directives.SHUTDOWN_TIMEOUT_SECONDS) * 1_000_000_000L;
        if (withoutWaiting || timeoutNanos == 0 || datasetState.isLoading()) {
            finish();
            return;
        }
        deadlineNanos = env.clock().nanos() + timeoutNanos;
        if (participants.member().needsSuccessor()) {
            env.log().notice("Waiting for another node to take over before shutting down.");
            stage = Stage.SWITCHOVER;
            participants.member().requestShutdown();
        } else {
            catchUp(timeoutNanos);
        }
    }

    /// Moves the deadline of SWITCHOVER as far as the grace period allows. Returns false if the wait must end.
    private boolean extendSwitchoverWait(long nowNanos) {
        if (terminatedAtNanos == NEVER
                || env.settings().isExplicit(Directives.SHUTDOWN_TIMEOUT_SECONDS)
                || !participants.member().mayGetSuccessor()) {
            return false;
        }
        deadlineNanos = latestSaveNanos() - AFTER_SWITCHOVER_NANOS;
        if (nowNanos - deadlineNanos >= 0) {
            return false;
        }
        if (!isExtended) {
            env.log().notice("No node has taken over yet. Waiting as long as the grace period allows.");
            isExtended = true;
        }
        return true;
    }

    private long latestSaveNanos() {
        return terminatedAtNanos + grace.nanosUntilSave(usedBytes.getAsLong());
    }

    private long deadlineAfter(long timeoutNanos) {
        long deadline = env.clock().nanos() + timeoutNanos;
        return isExtended ? Math.min(deadline, latestSaveNanos()) : deadline;
    }

    private void catchUp(long timeoutNanos) {
        participants.writes().hold(true);
        if (lagging().isEmpty()) {
            drainProxiedClients();
            return;
        }
        env.log().notice("Waiting for replicas before shutting down.");
        deadlineNanos = deadlineAfter(timeoutNanos);
        stage = Stage.CATCH_UP;
        participants.replicas().requestAcks();
    }

    /// Closes the client connections that this node forwards to the master. Each is closed when it has no request
    /// in progress.
    private void drainProxiedClients() {
        participants.proxiedClients().end(true);
        if (participants.proxiedClients().areDrained()) {
            finish();
            return;
        }
        env.log().notice("Draining clients proxied to the master before shutting down.");
        deadlineNanos = deadlineAfter(PROXY_DRAIN_TIMEOUT_NANOS);
        stage = Stage.DRAIN;
    }

    private List<ShutdownParticipants.Replica> lagging() {
        long offset = writePath.stream().offset();
        return participants.replicas().attached().stream()
                .filter(replica -> replica.ackedOffset() != offset)
                .toList();
    }

    @Override
    public void endOfIteration(long nowNanos) {
        boolean timeIsUp = nowNanos - deadlineNanos >= 0;
        try {
            switch (stage) {
                case SERVING, GONE -> {}
                case SWITCHOVER -> {
                    if (!participants.member().needsSuccessor()
                            || ((timeIsUp || isExtended) && !extendSwitchoverWait(nowNanos))) {
                        catchUp(env.settings().getLong(Directives.SHUTDOWN_TIMEOUT_SECONDS) * 1_000_000_000L);
                    }
                }
                case CATCH_UP -> {
                    if (timeIsUp || lagging().isEmpty()) {
                        drainProxiedClients();
                    }
                }
                case DRAIN -> {
                    if (timeIsUp || participants.proxiedClients().areDrained()) {
                        finish();
                    }
                }
            }
        } catch (ErrorReply refused) {
            // The shutdown failed, so keep running. A client that is blocked in SHUTDOWN gets its error from
            // `ParkedClients`.
            isSignalled = false;
        }
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        return isWaiting() ? Math.max(0, deadlineNanos - nowNanos) : Long.MAX_VALUE;
    }

    /// Runs the last stage of shutdown: pauses writes, flushes the AOF, saves if required, and exits.
    ///
    /// @throws ErrorReply the data could not be saved; the node keeps running
    private void finish() {
        participants.replicas().flushStream();
        // Pause writes. A write that ran after the final save would be acknowledged and then lost.
        participants.writes().hold(true);
        reportReplicas();
        flushAppendOnlyFile();
        if (save == SaveOnExit.NEVER) {
            completeFlush();
        }
        snapshots.cancelAll("the node is shutting down");
        if (!snapshots.hasData()) {
            env.log().notice("Not saving: the data in memory is incomplete, so the files on disk are kept");
            // A partial load or a failed full sync must not overwrite the files on disk.
            save = SaveOnExit.NEVER;
        }
        if (participants.member().isMember() && save != SaveOnExit.NEVER) {
            leaveSet();
            return;
        }
        if (save == SaveOnExit.ALWAYS || (save == SaveOnExit.BY_SAVE_POINTS && snapshots.hasSavePoints())) {
            saveOrAbort();
        }
        leave(0);
    }

    /// Finishes the save after a FLUSHALL, so that flushed data cannot return on restart. Redis saves before it
    /// replies.
    private void completeFlush() {
        try {
            snapshots.completeFlush();
        } catch (IOException interrupted) {
            env.log().warning("The save after FLUSHALL was not completed: " + interrupted.getMessage());
        }
    }

    private void flushAppendOnlyFile() {
        AppendOnlyControl file = writePath.aofBuffer().file();
        if (file.awaitsFirstBase() && !isForced) {
            throw refuse("Writing initial AOF, can't exit.");
        }
        file.flushForExit(save != SaveOnExit.NEVER);
    }

    private ErrorReply refuse(String why) {
        env.log().warning(why);
        env.log().warning("Errors trying to shut down the server. Check the logs for more information.");
        resumeServing();
        return new ErrorReply(REFUSAL);
    }

    private void saveOrAbort() {
        env.log().notice("Saving the final RDB snapshot before exiting.");
        try {
            snapshots.save();
        } catch (IOException refused) {
            if (!isForced) {
                throw refuse("Error trying to save the DB, can't exit.");
            }
            env.log().warning("Error trying to save the DB. Exit anyway.");
        }
    }

    /// Saves the data and exits, on a node in a replica set. The node exits even if the save fails, because it has
    /// already disconnected from its clients and its master. In that case it must resync after the restart before
    /// its data is trusted.
    private void leaveSet() {
        try {
            participants.member().stop();
            leave(0);
        } catch (IllegalStateException unsaved) {
            env.log().warning("Error trying to save the DB. Exit anyway: " + unsaved.getMessage());
            leave(1);
        }
    }

    private void reportReplicas() {
        List<ShutdownParticipants.Replica> attached = participants.replicas().attached();
        if (attached.isEmpty()) {
            return;
        }
        List<ShutdownParticipants.Replica> behind = lagging();
        for (ShutdownParticipants.Replica replica : behind) {
            env.log()
                    .warning("Lagging replica " + replica.name() + " reported offset "
                            + (writePath.stream().offset() - replica.ackedOffset()) + " behind master, lag="
                            + replica.lagSeconds() + ", state=" + replica.state() + ".");
        }
        env.log()
                .notice((attached.size() - behind.size()) + " of " + attached.size()
                        + " replicas are in sync when shutting down.");
    }

    private void leave(int code) {
        stage = Stage.GONE;
        env.log().warning("Redis is now ready to exit, bye bye...");
        exit.exit(code);
    }

    private void resumeServing() {
        isDeferred = false;
        isExtended = false;
        stage = Stage.SERVING;
        participants.member().cancelShutdown();
        participants.proxiedClients().end(false);
        participants.writes().hold(false);
    }

    private boolean isWaiting() {
        return switch (stage) {
            case SWITCHOVER, CATCH_UP, DRAIN -> true;
            case SERVING, GONE -> false;
        };
    }

    @Override
    public boolean isShuttingDown() {
        return stage != Stage.SERVING;
    }

    @Override
    public boolean isShutdownPending() {
        return isSignalled || isDeferred;
    }

    @Override
    public boolean abortShutdown() {
        if (isSignalled && participants.member().isMember()) {
            throw new ErrorReply("ERR This node belongs to a set and has received " + signal
                    + ": if it stayed, it would be killed without saving. Wait for its restart");
        }
        boolean isWaiting = isWaiting();
        if (!isWaiting && !isShutdownPending()) {
            return false;
        }
        isDeferred = false;
        isSignalled = false;
        if (isWaiting) {
            resumeServing();
        }
        env.log().notice("Shutdown manually aborted.");
        return true;
    }

    @Override
    public void crash() {
        env.log().warning("Exiting immediately, as if it had crashed by signal 11");
        exit.halt(CRASH_CODE);
    }

    @Override
    public void abandon() {
        env.log().warning("User requested shutdown during a script that has written: discarding its writes");
        exit.halt(0);
    }

    @Override
    public void reload(boolean saveFirst, boolean flush, boolean merge) {
        if (participants.member().isMember() && (!snapshots.hasData() || loadProgress.isUnderWay())) {
            throw ErrorReply.loading();
        }
        reload.reload(saveFirst, flush, merge);
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("server") && isWaiting()) {
            long millis = (deadlineNanos - env.clock().nanos()) / 1_000_000;
            lines.add("shutdown_in_milliseconds", Math.max(0, millis));
        }
    }
}
