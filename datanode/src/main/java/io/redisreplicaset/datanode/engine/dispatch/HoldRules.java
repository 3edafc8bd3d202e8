package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.client.EffectiveFlags;
import io.redisreplicaset.datanode.command.client.HoldReason;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.limits.WriteThrottle;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.propagation.BackPressure;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.membership.WriteVerdict;
import io.redisreplicaset.datanode.resp.Request;
import org.jspecify.annotations.Nullable;

/// The condition for each [HoldReason] of an admitted request. One function decides both to hold a request and to
/// release it, so a held request waits exactly as long as a new one would.
///
/// The rules are plain branches instead of objects, because every request passes all of them.
public final class HoldRules {
    private final Clock clock;
    private final PauseGate pause;
    private final ScriptYield scriptYield;
    private final Admission admission;
    private final WritePath writePath;
    private final MemoryLimits memoryLimits;
    private final ClientRegistry clients;

    HoldRules(
            Clock clock,
            PauseGate pause,
            ScriptYield scriptYield,
            Admission admission,
            WritePath writePath,
            MemoryLimits memoryLimits,
            ClientRegistry clients) {
        this.clock = clock;
        this.pause = pause;
        this.scriptYield = scriptYield;
        this.admission = admission;
        this.writePath = writePath;
        this.memoryLimits = memoryLimits;
        this.clients = clients;
    }

    /// Returns why a held request must still wait; null if it is released.
    public @Nullable HoldReason recheck(Client client, BlockReason.Postponed held) {
        long nowMillis = clock.unixMillis();
        pause.endIfOver(nowMillis);
        return reasonToHold(client, held.flags(), held.request(), nowMillis, clock.nanos());
    }

    /// Returns the first reason for which the request must wait; null if it is to be run or refused now.
    @Nullable
    HoldReason reasonToHold(Client client, EffectiveFlags flags, Request request, long nowMillis, long nowNanos) {
        CommandSpec spec = flags.spec();
        if (pause.isPaused(nowMillis)
                && (pause.holds(flags, nowMillis) || admission.needsReadBarrier(spec))
                && mayWait(client, spec)
                && !client.isControl()) {
            return pause.holdsAll(nowMillis) ? HoldReason.PAUSE_ALL : HoldReason.PAUSE_WRITE;
        }
        if (scriptYield.holds(client, spec)) {
            return HoldReason.BUSY_SCRIPT;
        }
        return scriptYield.refuses(spec) ? null : forNodeState(client, flags, request, nowNanos);
    }

    private @Nullable HoldReason forNodeState(Client client, EffectiveFlags flags, Request request, long nowNanos) {
        if (admission.waitsThroughLoad(client) && admission.needsEndOfLoad(flags)) {
            return HoldReason.LOADING;
        }
        if (writePath.aofBuffer().isCongested() && isNewWriteOrScript(client, flags)) {
            return HoldReason.AOF;
        }
        if (admission.awaitsReplicas(nowNanos) && isNewWriteOrScript(client, flags)) {
            return HoldReason.MIN_REPLICAS;
        }
        if (runsScript(client, flags) && awaitsFirstCommit(nowNanos)) {
            return HoldReason.FIRST_COMMIT;
        }
        if (admission.exceedsLagLimit(client, flags, nowNanos)) {
            return writePath.backPressure().holdsWrites() ? HoldReason.REPLICA_LAG : null;
        }
        if (admission.isGated(client, nowNanos)) {
            if (admission.awaitsOpenWrites(flags, nowNanos)) {
                return HoldReason.WRITES_CLOSED;
            }
            WriteVerdict verdict = admission.verdictOn(flags, nowNanos);
            if (verdict instanceof WriteVerdict.Park) {
                return HoldReason.READS_CLOSED;
            }
            if (verdict instanceof WriteVerdict.Refuse) {
                return null;
            }
        }
        return forResources(client, flags, request);
    }

    private @Nullable HoldReason forResources(Client client, EffectiveFlags flags, Request request) {
        boolean mayThrottle = mayWait(client, flags.spec()) && !client.isRetrying();
        if (mayThrottle && memoryLimits.outputBudget().postpones(client, flags.isData())) {
            return HoldReason.OUTPUT;
        }
        if (mayThrottle && !client.isControl() && waitsForMemory(client, flags, request)) {
            return HoldReason.MEMORY;
        }
        BackPressure backPressure = writePath.backPressure();
        if (mayThrottle
                && backPressure.limitsLarge()
                && !flags.isQueued()
                && !client.isControl()
                && admission.waitsForReplicas(client, flags)
                && backPressure.holdsLarge(bytesToReplicate(client, request))) {
            return HoldReason.LARGE_WRITE;
        }
        if (mayThrottle && clients.needsCloseCheck(client) && mayWrite(flags)) {
            return HoldReason.CLOSE_CHECK;
        }
        return !scriptYield.isPossible() && mayYield(client, flags) && !flags.isQueued()
                ? HoldReason.SCRIPT_START
                : null;
    }

    private boolean waitsForMemory(Client client, EffectiveFlags flags, Request request) {
        WriteThrottle throttle = memoryLimits.writeThrottle();
        if (mayWrite(flags)
                && (throttle.holds(client, request) || throttle.holdsGrowth(client, flags.spec(), request))) {
            return true;
        }
        return flags.spec().has(CommandFlag.DENYOOM) && throttle.holdsForEviction(client, flags.spec(), request);
    }

    /// Whether the request may have to serve other connections while it runs: during a long script, or a rollback.
    private boolean mayYield(Client client, EffectiveFlags flags) {
        Transaction executed = flags.executed();
        return runsScript(client, flags)
                || (executed != null
                        && executed.has(CommandFlag.WRITE)
                        && executed.mayNeedMuchMemory()
                        && !client.isUpstream()
                        && admission.canRollBack());
    }

    /// Whether this newly promoted master still awaits its first acknowledgement from a quorum. Scripts are delayed
    /// until then, because an endless script could block the master before any replica has synced. The delay costs
    /// nothing, since their replies would wait for the quorum anyway.
    private boolean awaitsFirstCommit(long nowNanos) {
        return writePath.mastership().isNew(nowNanos) && writePath.replyGate().hasCommittedNothing();
    }

    /// Whether a write that lacks memory while it runs may be held for [HoldReason#MEMORY], and run again.
    static boolean mayPostpone(Client client, CommandSpec spec) {
        return mayWait(client, spec) && !client.isRetrying() && !client.isControl();
    }

    private static boolean mayWait(Client client, CommandSpec spec) {
        return !client.isReplica()
                && !client.isUpstream()
                && !spec.has(CommandFlag.NO_AUTH)
                && !spec.has(CommandFlag.RUNS_WHILE_PAUSED);
    }

    static boolean mayWrite(EffectiveFlags flags) {
        return !flags.isQueued()
                && (flags.has(CommandFlag.WRITE)
                        || (flags.has(CommandFlag.RUNS_SCRIPT) && flags.has(CommandFlag.MAY_REPLICATE)));
    }

    private static boolean isNewWriteOrScript(Client client, EffectiveFlags flags) {
        return Admission.isFirstAttempt(client) && (flags.has(CommandFlag.WRITE) || flags.has(CommandFlag.RUNS_SCRIPT));
    }

    private static boolean runsScript(Client client, EffectiveFlags flags) {
        return flags.has(CommandFlag.RUNS_SCRIPT) && !client.isUpstream();
    }

    private static long bytesToReplicate(Client client, Request request) {
        Transaction transaction = client.transaction();
        return transaction == null ? request.argumentBytes() : transaction.argumentBytes();
    }
}
