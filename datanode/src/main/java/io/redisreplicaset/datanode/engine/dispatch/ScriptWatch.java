package io.redisreplicaset.datanode.engine.dispatch;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.port.BusyLimits;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.ProcessControl;
import io.redisreplicaset.datanode.engine.port.ScriptMember;
import io.redisreplicaset.datanode.engine.state.BusyClock;
import io.redisreplicaset.datanode.script.ScriptKilledException;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Supervises the running script. During a long one, it lets the event loop serve other connections, and kills the
/// script if necessary.
///
/// ```
///   UNDISTURBED       at first: nothing else runs
///   HOLDS_CLIENTS     in a replica set, after half the failure detection timeout:
///                     the operator and other nodes are served, and clients wait
///   REFUSES_CLIENTS   after busy-reply-threshold: clients get -BUSY
/// ```
/// SIGTERM ends a script on any node. In a replica set, so do `SHUTDOWN NOSAVE` and the limits in [BusyLimits].
public final class ScriptWatch {
    private static final long SERVE_EVERY_NANOS = 1_000_000;

    /// SIGTERM does not kill a script until it has run this long.
    private static final long SHORT_SCRIPT_MILLIS = 1000;

    private static final long NOT_SIGNALLED = Long.MIN_VALUE;

    enum Phase {
        UNDISTURBED,
        HOLDS_CLIENTS,
        REFUSES_CLIENTS
    }

    private final Environment env;
    private final NodeStats stats;
    private final BusyClock busy;
    private final ScriptYield scriptYield;
    private final ProcessControl process;
    private final @Nullable ScriptMember member;
    private final BusyLimits limits;
    private final Runnable serveOthers;

    private Phase phase = Phase.UNDISTURBED;
    private long beganNanos;

    /// When the request's first script began. All scripts in a transaction share the time limits.
    private long requestBeganNanos;

    private long servedNanos;
    private long signalledNanos = NOT_SIGNALLED;
    private boolean isKilledByUser;
    private BusyLimits.@Nullable Kill kill;

    /// @param member null on a standalone data node
    /// @param serveOthers runs the event loop once
    public ScriptWatch(
            Environment env,
            NodeStats stats,
            BusyClock busy,
            ScriptYield scriptYield,
            ProcessControl process,
            @Nullable ScriptMember member,
            Runnable serveOthers) {
        this.env = env;
        this.stats = stats;
        this.busy = busy;
        this.scriptYield = scriptYield;
        this.process = process;
        this.member = member;
        this.limits = BusyLimits.of(env.settings());
        this.serveOthers = serveOthers;
    }

    void begin(long nowNanos) {
        beganNanos = nowNanos;
        servedNanos = nowNanos;
        requestBeganNanos = scriptYield.progress().scriptBegins(nowNanos);
        isKilledByUser = false;
        kill = null;
        busy.work(BusyClock.Work.SCRIPT);
    }

    /// Stops supervising a script that has ended.
    ///
    /// @return the script's running time in nanoseconds if it was killed for running too long; otherwise 0
    long end(ScriptRun run) {
        busy.work(BusyClock.Work.COMMAND);
        if (phase == Phase.UNDISTURBED && kill == null) {
            return 0;
        }
        long nowNanos = env.clock().nanos();
        if (phase != Phase.UNDISTURBED) {
            phase = Phase.UNDISTURBED;
            busy.countFrom(nowNanos);
            run.caller().connection().readMore(true, StopReason.LONG_SCRIPT);
        }
        long ranNanos = nowNanos - beganNanos;
        return kill != null && limits.causedTimeout(kill, NANOSECONDS.toMillis(ranNanos)) ? ranNanos : 0;
    }

    /// Whether the last script was killed because another data node became master.
    boolean causedFailover() {
        return kill == BusyLimits.Kill.REPLACED;
    }

    /// The total running time of the current request's scripts (a transaction can have several), if the last one
    /// was killed for a timeout. Otherwise 0.
    long excessiveRequestNanos() {
        if (kill == null) {
            return 0;
        }
        long ranNanos = env.clock().nanos() - requestBeganNanos;
        return limits.causedTimeout(kill, NANOSECONDS.toMillis(ranNanos)) ? ranNanos : 0;
    }

    Phase phase() {
        return phase;
    }

    long beganNanos() {
        return beganNanos;
    }

    void killByUser() {
        isKilledByUser = true;
    }

    /// Called every few thousand instructions, and before each command of the script.
    ///
    /// @throws ScriptKilledException the script must end
    void check(ScriptRun run, long nowNanos) {
        if (!scriptYield.isPossible()) {
            return;
        }
        long ranMillis = NANOSECONDS.toMillis(nowNanos - requestBeganNanos);
        if (nowNanos - servedNanos >= SERVE_EVERY_NANOS) {
            long thresholdMillis = env.settings().getLong(Directives.BUSY_REPLY_MILLIS);
            if (thresholdMillis > 0 && nowNanos - beganNanos >= MILLISECONDS.toNanos(thresholdMillis)) {
                serve(run, Phase.REFUSES_CLIENTS, nowNanos);
            } else if (member != null && ranMillis >= limits.yieldAfterMillis()) {
                serve(run, Phase.HOLDS_CLIENTS, nowNanos);
            }
            // A script from the replication stream must run to completion.
            if (!isKilledByUser && !run.caller().isUpstream()) {
                decideKill(run, ranMillis, nowNanos).ifPresent(reason -> kill(run, reason, ranMillis));
            }
        }
        if (isKilledByUser) {
            throw new ScriptKilledException();
        }
    }

    /// Before a script's first write, waits until heartbeats have renewed this master's lease (its time-limited
    /// right to accept writes). A plain write would be queued instead, but a running script cannot be.
    ///
    /// @return the time after the wait
    long awaitLease(ScriptRun run) {
        long nowNanos = env.clock().nanos();
        while (member != null && scriptYield.isPossible() && member.awaitsLease(nowNanos)) {
            serve(run, phase == Phase.UNDISTURBED ? Phase.HOLDS_CLIENTS : phase, nowNanos);
            nowNanos = servedNanos;
        }
        return nowNanos;
    }

    /// Has the set discard the unpropagated writes of the client's request, as it does those of a script that never
    /// ends. The master reports that it has reached the busy timeout, and serves only the set until it is replaced.
    /// It does not step down by itself, because the set may be unable to fail over.
    ///
    /// @param offset the end of the replication stream, which the successor must have
    /// @param onFenced runs when the failover has begun, before it closes the client's connection
    /// @return false if no other data node took over, so that the writes stay
    public boolean awaitRollback(Client client, long offset, Runnable onFenced) {
        if (member == null || !scriptYield.isPossible()) {
            return false;
        }
        ScriptMember master = member;

        phase = Phase.HOLDS_CLIENTS;
        client.connection().readMore(false, StopReason.LONG_SCRIPT);
        busy.work(BusyClock.Work.ROLLBACK);
        // With `Async`, a successor that lags would lose acknowledged writes too.
        boolean hasSuccessor = master.hasReplicaAt(0) && serveUntil(_ -> master.hasReplicaAt(offset));
        if (hasSuccessor) {
            busy.countFrom(env.clock().nanos() - MILLISECONDS.toNanos(limits.busyMillis()));
        }
        boolean isFenced = hasSuccessor
                && serveUntil(nowNanos -> master.memberState(nowNanos).isFenced());
        if (isFenced) {
            onFenced.run();
        }
        boolean isReplaced =
                isFenced && serveUntil(nowNanos -> master.memberState(nowNanos).isReplaced());
        phase = Phase.UNDISTURBED;
        busy.work(BusyClock.Work.COMMAND);
        busy.countFrom(env.clock().nanos());
        client.connection().readMore(true, StopReason.LONG_SCRIPT);
        return isReplaced;
    }

    private boolean serveUntil(LongPredicate condition) {
        long deadlineNanos = env.clock().nanos() + MILLISECONDS.toNanos(limits.failoverMillis());
        while (!condition.test(env.clock().nanos())) {
            if (env.clock().nanos() - deadlineNanos >= 0) {
                return false;
            }
            serveOthers.run();
            LockSupport.parkNanos(SERVE_EVERY_NANOS);
        }
        return true;
    }

    private void serve(ScriptRun run, Phase next, long nowNanos) {
        if (phase == Phase.UNDISTURBED) {
            // Stop reading from the script's client, so that its pipelined requests run only after the script.
            run.caller().connection().readMore(false, StopReason.LONG_SCRIPT);
            busy.countFrom(requestBeganNanos);
        }
        if (next == Phase.REFUSES_CLIENTS && phase != next) {
            env.log()
                    .warning("Slow script detected: still in execution after "
                            + NANOSECONDS.toMillis(nowNanos - beganNanos) + " milliseconds, for client id="
                            + run.caller().id() + ". " + run.killCommand() + " ends it. Script name is: "
                            + run.code().name());
        }
        phase = next;
        serveOthers.run();
        servedNanos = env.clock().nanos();
    }

    private Optional<BusyLimits.Kill> decideKill(ScriptRun run, long ranMillis, long nowNanos) {
        if (isEndedBySignal(run, ranMillis, nowNanos)) {
            return Optional.of(BusyLimits.Kill.SHUTDOWN);
        }
        return member == null || ranMillis < limits.yieldAfterMillis()
                ? Optional.empty()
                : limits.killReason(ranMillis, run.hasWritten(), member.memberState(nowNanos));
    }

    /// Whether the script must be killed because the server is shutting down. A script that has written data gets
    /// `shutdown-timeout` to finish. Halfway through that time the master steps down, so that a failover discards
    /// the script's partial writes.
    private boolean isEndedBySignal(ScriptRun run, long ranMillis, long nowNanos) {
        if (ranMillis < SHORT_SCRIPT_MILLIS || !process.isShutdownPending()) {
            signalledNanos = NOT_SIGNALLED;
            return false;
        }
        if (signalledNanos == NOT_SIGNALLED) {
            signalledNanos = nowNanos;
        }
        long waitedMillis = NANOSECONDS.toMillis(nowNanos - signalledNanos);
        long timeoutMillis = env.settings().getLong(Directives.SHUTDOWN_TIMEOUT_SECONDS) * 1000;
        if (!run.hasWritten() || waitedMillis >= timeoutMillis) {
            return true;
        }
        if (member != null && phase != Phase.UNDISTURBED && waitedMillis >= timeoutMillis / 2) {
            ScriptMember master = member;
            scriptYield.serve(() -> master.resign(nowNanos));
        }
        return false;
    }

    private void kill(ScriptRun run, BusyLimits.Kill reason, long ranMillis) {
        kill = reason;
        stats.scriptsKilled++;
        String error = reason.error(run.hasWritten());
        env.log()
                .warning("Script " + run.code().name() + " of client id="
                        + run.caller().id() + " ends after " + ranMillis + " milliseconds: " + error);
        throw new ScriptKilledException(error);
    }
}
