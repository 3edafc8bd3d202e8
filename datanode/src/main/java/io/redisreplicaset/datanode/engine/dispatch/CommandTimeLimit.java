package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.port.BusyLimits;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.state.BusyClock;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Kills a slow command just before it has blocked the node long enough to cause a failover.
///
/// A node that is stuck in a command (scripts aside) cannot vote. If the client retried the command on the new master,
/// the replica set would lose its majority.
///
/// Commands that can be very slow even on little data call [Invocation#spend] before they change anything, and are
/// killed in that call.
public final class CommandTimeLimit {
    /// The clock is read once per this many steps of work.
    private static final int STEPS_PER_CHECK = 4096;

    /// After a command was killed for running too long, further calls of that command get this shorter time limit
    /// for a while.
    private static final long RETRY_MILLIS = 100;

    private record Culprit(String command, boolean isFromScript) {}

    private final Clock clock;
    private final NodeLog log;
    private final BusyClock busy;
    private final boolean isMember;
    private final long limitMillis;

    /// A command that was killed for running too long gets a shorter time limit for a while. This maps each such
    /// command to the end of that period, so the number of commands bounds its size.
    private final Map<Culprit, Long> restrictedUntilNanos = new HashMap<>();

    private long steps;

    public CommandTimeLimit(Environment env, BusyClock busy, boolean isMember) {
        this.clock = env.clock();
        this.log = env.log();
        this.busy = busy;
        this.isMember = isMember;
        this.limitMillis = BusyLimits.of(env.settings()).commandMillis();
    }

    /// Counts the running command's work, and periodically checks the time limit.
    ///
    /// @throws ErrorReply the command must end
    void spend(Invocation in, long moreSteps) {
        steps += moreSteps;
        if (steps >= STEPS_PER_CHECK) {
            steps = 0;
            if (appliesTo(in)) {
                check(in, clock.nanos());
            }
        }
    }

    /// Fails the remaining reads of a transaction that has used up the time limit. Its writes still run.
    ///
    /// @throws ErrorReply the read must not run
    void beforeQueuedRead(Invocation exec, Invocation in) {
        boolean isAtFault = TimeUnit.NANOSECONDS.toMillis(in.nowNanos() - exec.nowNanos()) >= limitMillis / 2;
        if (isAtFault && appliesTo(in) && busy.absentMillis(in.nowNanos()) >= limitMillis) {
            throw killed("its transaction reached replicaset-busy-timeout");
        }
    }

    /// Commands from the replication stream or the AOF must run to completion. So must a write in a transaction or
    /// script, because the commands after it rely on its result.
    private boolean appliesTo(Invocation in) {
        return isMember
                && !in.client().isUpstream()
                && !(in.isInTransaction() && in.spec().has(CommandFlag.WRITE));
    }

    private void check(Invocation in, long nowNanos) {
        long ranNanos = nowNanos - in.nowNanos();
        if (ranNanos < TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS)) {
            return;
        }
        Culprit culprit = new Culprit(in.spec().name(), in.isFromScript());
        long restrictedNanos = restrictedUntilNanos.getOrDefault(culprit, nowNanos) - nowNanos;
        if (restrictedNanos > 0) {
            throw killed("an earlier '" + culprit.command() + "' reached replicaset-busy-timeout, which limits it to "
                    + RETRY_MILLIS + " ms for another " + (TimeUnit.NANOSECONDS.toSeconds(restrictedNanos) + 1)
                    + " seconds");
        }
        if (busy.absentMillis(nowNanos) >= limitMillis) {
            restrictedUntilNanos.put(culprit, nowNanos + ScriptQuarantine.FACTOR * ranNanos);
            log.warning("Killed '" + culprit.command() + "' of client id="
                    + in.client().id() + " after " + TimeUnit.NANOSECONDS.toMillis(ranNanos)
                    + " ms, because it reached replicaset-busy-timeout");
            throw killed("it reached replicaset-busy-timeout");
        }
    }

    private static ErrorReply killed(String reason) {
        return new ErrorReply("ERR Command killed because " + reason + ". It changed nothing.");
    }
}
