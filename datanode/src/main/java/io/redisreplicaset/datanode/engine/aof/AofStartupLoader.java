package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.ProcessExit;
import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.snapshot.LoadBackoff;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.engine.snapshot.RdbStartupLoader;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFailure;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.persistence.aof.AofCommitRecord;
import io.redisreplicaset.datanode.persistence.disk.AofDirectory;
import io.redisreplicaset.datanode.persistence.disk.AofPart;
import io.redisreplicaset.datanode.persistence.disk.DiskErrorText;
import io.redisreplicaset.datanode.persistence.disk.DisplacedFiles;
import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Loads the AOF or the RDB at startup, and prepares the files before serving. Clients get -LOADING until both are
/// done.
///
/// ```
///   appendonly   AOF exists   loads   then
///   yes          yes          AOF     appends to it
///   yes          no           RDB     writes the first base file (Redis would start empty)
///   no           no           RDB
///   no           yes          RDB     in a replica set: loads the AOF instead, saves an RDB, removes the AOF
/// ```
/// In a replica set, a node's AOF is therefore never older than its RDB. An unreadable file ends the process. If the
/// load only runs out of memory, the node stays up and retries.
public final class AofStartupLoader implements EventLoopTask {
    private final AppendOnlyFile file;
    private final Environment env;
    private final NodeStats stats;
    private final Dataset dataset;
    private final AofBuffer aofBuffer;
    private final MemoryLimits memoryLimits;
    private final RdbStartupLoader snapshot;
    private final ProcessExit exit;
    private final AofHistory history;

    private RdbStartupLoader.Listener listener = _ -> {};
    private RdbMetadata metadata = RdbMetadata.NONE;
    private boolean wasDamaged;
    private boolean isKnownComplete;
    private long beganNanos;
    private final LoadBackoff backoff = new LoadBackoff();
    private final MemoryPeak peak = new MemoryPeak();
    private @Nullable AofReplay replay;

    /// The step to run in each event-loop iteration; null if there is none.
    private @Nullable Step step;

    private interface Step {
        void run() throws IOException;
    }

    public AofStartupLoader(
            Environment env,
            NodeStats stats,
            Dataset dataset,
            AofBuffer aofBuffer,
            MemoryLimits memoryLimits,
            AppendOnlyFile file,
            RdbStartupLoader snapshot,
            ProcessExit exit) {
        this.file = file;
        this.env = env;
        this.stats = stats;
        this.dataset = dataset;
        this.aofBuffer = aofBuffer;
        this.memoryLimits = memoryLimits;
        this.snapshot = snapshot;
        this.exit = exit;
        this.history = file.writer.history();
    }

    /// Whether the AOF guarantees that it contains every write that this node has acknowledged.
    public boolean isKnownComplete() {
        return isKnownComplete;
    }

    /// Starts loading, with the same contract as [RdbStartupLoader#begin].
    public void begin(boolean dropsExpired, RdbStartupLoader.Listener loadListener) {
        listener = loadListener;
        beganNanos = env.clock().nanos();
        run(() -> {
            // Blocking I/O is safe here: the disk thread has no work yet, and no client is served.
            AofDirectory directory = file.writer.directory();
            List<AofPart> parts = isOn() || file.ports.isMember() ? directory.findParts() : List.of();
            if (parts.isEmpty() && file.ports.isMember()) {
                directory.displaceUnlistedParts().ifPresent(this::warnOfUnlistedParts);
            }
            if (parts.isEmpty() && !isOn()) {
                snapshot.begin(dropsExpired, loadListener);
                return;
            }
            directory.removeLeftovers();
            wasDamaged = directory.wasDamaged();
            file.writer.history(new AsLoaded());
            if (parts.isEmpty()) {
                snapshot.begin(dropsExpired, new BeforeFirstBase());
            } else {
                List<String> _ =
                        file.ports.disk().removeLeftovers(env.settings().get(Directives.DIR));
                load(parts);
            }
        });
    }

    private void warnOfUnlistedParts(DisplacedFiles.Copy copy) {
        env.log()
                .warning("The append-only files have no manifest, so they are not loaded. Kept them in " + copy.name());
    }

    private boolean isOn() {
        return env.settings().isOn(Directives.APPEND_ONLY);
    }

    private void run(Step work) {
        try {
            work.run();
        } catch (IOException refused) {
            giveUp("Can't start with the append-only file: " + refused.getMessage());
        }
    }

    private void giveUp(String why) {
        step = null;
        dataset.state().beginLoading();
        env.log().warning(why + ". Exiting.");
        exit.exit(1);
    }

    // ---- Loading the data set from the AOF

    private void load(List<AofPart> parts) {
        AofReplay begun = new AofReplay(env, stats, dataset, aofBuffer, memoryLimits, file, parts, peak);
        replay = begun;
        step = () -> {
            try {
                if (begun.runSlice()) {
                    close(begun);
                    if (begun.isOfSet()) {
                        // The base may predate a promotion, so its copy may lack the writes of the increments.
                        dataset.runtimeState().setKeptAside(false);
                    }
                    begun.unprovenBase().ifPresent(this::handleUnprovenBase);
                    loaded(begun.commitRecord());
                }
            } catch (AofReplay.Failure failure) {
                close(begun);
                begun.dropData();
                failed(failure);
            }
        };
    }

    /// A full sync keeps only files that have a position, so a member keeps these before it serves.
    private void handleUnprovenBase(String name) {
        env.log()
                .warning(name + " has no replication offset, unlike the next append-only file, and may be another"
                        + " server's. Keys may be missing, and replication needs a full sync");
        if (!file.ports.isMember() || !dataset.holdsData()) {
            return;
        }
        List<DisplacedFiles.Copy> kept = new ArrayList<>();
        AofDirectory directory = file.writer.directory();
        try {
            file.ports.worker().await(() -> kept.add(directory.keepWithoutPosition()));
            dataset.runtimeState().setKeptAside(true);
            env.log().warning("Kept the files in " + kept.getFirst().name());
        } catch (IOException refused) {
            env.log().warning("The files cannot be kept: " + DiskErrorText.of(refused));
        }
    }

    private void close(AofReplay over) {
        over.close();
        dataset.state().beginLoading();
        replay = null;
        step = null;
    }

    private void failed(AofReplay.Failure failure) throws IOException {
        String why = String.valueOf(failure.getMessage());
        if (!failure.lacksMemory) {
            giveUp(why);
            if (file.ports.isMember()) {
                file.ports.worker().await(file.writer.directory()::markDamaged);
            }
            return;
        }
        Duration pause = backoff.next();
        long dueNanos = env.clock().nanos() + pause.toNanos();
        dataset.loadProgress().blockedBy(why);
        env.log().warning(why + ". Retrying the load in " + pause.toSeconds() + " s");
        step = () -> {
            if (env.clock().nanos() - dueNanos >= 0) {
                load(AofReplay.listParts(file));
            }
        };
    }

    private void loaded(Optional<AofCommitRecord> lastCommit) throws IOException {
        dataset.loadProgress().unblock();
        double seconds = (env.clock().nanos() - beganNanos) / 1e9;
        env.log().notice(String.format(Locale.ROOT, "DB loaded from append only file: %.3f seconds", seconds));
        boolean claimsComplete =
                lastCommit.filter(AofCommitRecord::holdsAllAcks).isPresent();
        isKnownComplete = claimsComplete && !wasDamaged;
        metadata = RdbMetadata.NONE.at(
                lastCommit.map(at ->
                        new ReplicationPosition(new ReplicationId(at.replicationId()), at.offset(), at.database())),
                lastCommit.map(AofCommitRecord::marker).filter(marker -> !marker.isEmpty()));
        listener.began(metadata);
        if (!isOn()) {
            file.ports.snapshotScheduler().register(new ReplacementRdb());
            file.ports.snapshotScheduler().begin(file.writer.history());
            return;
        }
        file.ports.worker().await(file.writer.directory()::resume);
        file.writer.resume();
        file.rewrites.resumed();
        // The AOF ends with a flag saying that it holds every acknowledged write. If this process will acknowledge
        // writes before fsync, clear that flag on disk first. Otherwise it would be wrongly trusted after a crash.
        if (claimsComplete && !file.writer.history().coversAllAcks() && !file.writer.flush()) {
            throw new IOException(
                    "failed to record that writes may now be acknowledged before fsync: " + aofBuffer.writeError());
        }
        file.rewrites.removeReplaced(() -> {});
        serve();
    }

    private void serve() throws IOException {
        if (wasDamaged) {
            file.ports.worker().await(file.writer.directory()::clearDamaged);
        }
        step = null;
        dataset.state().endLoading();
        listener.loaded(metadata);
        file.writer.history(history);
    }

    /// Gives the AOF writer the epoch that was loaded from disk. Used during startup, until the node has rejoined
    /// its replica set.
    private final class AsLoaded implements AofHistory {
        @Override
        public Optional<ReplicationPosition> position() {
            return history.position();
        }

        @Override
        public Optional<String> marker() {
            return file.ports.isMember() ? metadata.marker() : Optional.empty();
        }

        @Override
        public boolean coversAllAcks() {
            return isKnownComplete && history.coversAllAcks();
        }

        @Override
        public void stored(AofCommitRecord lastCommit) {
            // Nothing to do during startup. The fsynced offset is reported again once loading has finished.
        }
    }

    /// Saves an RDB to replace the AOF, when a node in a replica set restarts with `appendonly` turned off.
    private final class ReplacementRdb implements SnapshotScheduler.User {
        private boolean hasJoined;

        @Override
        public boolean joins(SharedSnapshotFile shared) {
            if (hasJoined) {
                return false;
            }
            hasJoined = true;
            shared.saveAs(env.settings().get(Directives.DB_FILENAME));
            return true;
        }

        @Override
        public void written() {
            step = () -> {
                file.ports.worker().await(file.writer.directory()::removeAll);
                env.log().notice("appendonly is off: replaced the AOF with an RDB snapshot");
                serve();
            };
        }

        @Override
        public void failed(SnapshotFailure why) {
            giveUp("Failed to save the RDB snapshot that replaces the AOF: " + why.what());
        }
    }

    // ---- Loading the data set from the RDB

    private final class BeforeFirstBase implements RdbStartupLoader.Listener {
        @Override
        public void began(RdbMetadata found) {
            listener.began(found);
        }

        @Override
        public void expired(int database, byte[] key) {
            listener.expired(database, key);
        }

        @Override
        public void loaded(RdbMetadata found) {
            metadata = found;
            dataset.state().beginLoading();
            file.writer.turnOn();
            file.rewrites.begin();
            if (!dataset.holdsData()) {
                file.rewrites.completeNow();
            }
            step = this::awaitBase;
            run(this::awaitBase);
        }

        private void awaitBase() throws IOException {
            switch (file.writer.stage()) {
                case UNLISTED -> {}
                case LISTED -> serve();
                case OFF, WITHOUT_BASE -> throw new IOException("the initial base file could not be written");
            }
        }
    }

    @Override
    public void endOfIteration(long nowNanos) {
        if (step != null) {
            run(step);
        }
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        return replay == null ? Long.MAX_VALUE : replay.nanosUntilNextRun(nowNanos);
    }
}
