package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.EffectiveFlags;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.resp.Request;
import org.jspecify.annotations.Nullable;

/// Decides whether an admitted request runs now or waits.
final class Postponement {
    private final ServerContext node;
    private final PauseGate pause;
    private final ScriptYield scriptYield;
    private final Admission admission;
    private final MemoryLimits memoryLimits;

    Postponement(
            ServerContext node,
            PauseGate pause,
            ScriptYield scriptYield,
            Admission admission,
            MemoryLimits memoryLimits) {
        this.node = node;
        this.pause = pause;
        this.scriptYield = scriptYield;
        this.admission = admission;
        this.memoryLimits = memoryLimits;
    }

    /// Returns what the request must wait for, such as the end of a pause; null if it can run now.
    ///
    /// @throws ErrorReply -BUSY, if a long script is running
    BlockReason.@Nullable Until until(
            Client client, EffectiveFlags flags, Request request, long nowMillis, long nowNanos) {
        CommandSpec spec = flags.spec();
        boolean isPaused =
                pause.isPaused(nowMillis) && (pause.holds(flags, nowMillis) || admission.needsReadBarrier(spec));
        if (isPaused && mayWait(client, spec) && !client.isControl()) {
            return BlockReason.Until.END_OF_PAUSE;
        }
        if (scriptYield.holds(client, spec)) {
            return BlockReason.Until.END_OF_ITERATION;
        }
        if (scriptYield.isActive() && !spec.has(CommandFlag.ALLOW_BUSY)) {
            // EXEC also gets -BUSY, although its commands were queued before the script began.
            throw node.scripts().busy();
        }
        if (admission.isParked(client, flags, nowNanos)) {
            return BlockReason.Until.END_OF_PAUSE;
        }
        if (mayWait(client, spec)
                && !client.isRetrying()
                && memoryLimits.outputBudget().postpones(client, flags.isData())) {
            return BlockReason.Until.REPLIES_HAVE_LEFT;
        }
        if (mayWrite(flags)
                && mayWait(client, spec)
                && !client.isRetrying()
                && !client.isControl()
                && memoryLimits.writeThrottle().holds(client, request)) {
            return BlockReason.Until.MEMORY_IS_FREE;
        }
        return !scriptYield.isPossible() && runsScript(client, flags) ? BlockReason.Until.END_OF_ITERATION : null;
    }

    private static boolean mayWait(Client client, CommandSpec spec) {
        return !client.isReplica()
                && !client.isUpstream()
                && !spec.has(CommandFlag.NO_AUTH)
                && !spec.has(CommandFlag.RUNS_WHILE_PAUSED);
    }

    private static boolean mayWrite(EffectiveFlags flags) {
        return !flags.isQueued()
                && (flags.has(CommandFlag.WRITE)
                        || (flags.has(CommandFlag.RUNS_SCRIPT) && flags.has(CommandFlag.MAY_REPLICATE)));
    }

    private static boolean runsScript(Client client, EffectiveFlags flags) {
        return flags.has(CommandFlag.RUNS_SCRIPT) && !flags.isQueued() && !client.isUpstream();
    }
}
