package io.redisreplicaset.datanode.engine.member;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.BusyLimits;
import io.redisreplicaset.datanode.engine.port.ScriptMember;
import io.redisreplicaset.datanode.engine.propagation.ReplyGate;
import io.redisreplicaset.datanode.engine.state.BusyClock;
import io.redisreplicaset.datanode.membership.NodeMembership;

/// Extends timeouts after a long command, so that this node does not mistake its own delay for a failure of other
/// nodes. Also supplies the failover state that decides whether a long script is killed.
final class MemberBusy implements ScriptMember, BusyClock.Listener {
    /// How often the cached copy of the node's status is refreshed when no change triggers a refresh.
    private static final long SNAPSHOT_NANOS = MILLISECONDS.toNanos(100);

    private final Settings settings;
    private final BusyClock busy;
    private final ReplyGate replyGate;
    private final MemberMachine machine;
    private final BusyLimits limits;
    private long nextSnapshotNanos;

    /// True if subscribers to this node's status may have seen it as busy, and have not yet been sent the update
    /// that it is responsive again.
    private boolean wasBusy;

    MemberBusy(Settings settings, BusyClock busy, ReplyGate replyGate, MemberMachine machine) {
        this.settings = settings;
        this.busy = busy;
        this.replyGate = replyGate;
        this.machine = machine;
        this.limits = BusyLimits.of(settings);
    }

    /// Called after the main thread was blocked. Extends the heartbeat, replication and ack timeouts, since no
    /// input was read meanwhile. Must not send anything, because a reply may be half written.
    @Override
    public void returned(long absentNanos, long nowNanos) {
        NodeMembership membership = machine.membershipIfLoaded();
        if (membership == null) {
            return;
        }
        wasBusy = true;
        membership.wasAbsent(absentNanos, nowNanos);
        if (absentNanos >= MILLISECONDS.toNanos(limits.yieldAfterMillis())) {
            machine.ports().replication().resetLinkTimeouts();
        }
        long quorumMillis = settings.getLong(Directives.REPLICASET_QUORUM_MILLIS);
        if (absentNanos >= MILLISECONDS.toNanos(Math.min(limits.yieldAfterMillis(), quorumMillis / 2))) {
            extendReplyTimeouts(nowNanos);
        }
    }

    void extendReplyTimeouts(long nowNanos) {
        replyGate.extendTimeouts(limits.maxAckDelayNanos(), nowNanos);
    }

    void duringScript(long nowNanos) {
        wasBusy = true;
        extendReplyTimeouts(nowNanos);
        machine.watchers().keepAlive(nowNanos);
        refreshSnapshot(nowNanos);
    }

    void endOfIteration(long nowNanos) {
        if (wasBusy && busy.busyMillis(nowNanos) == 0) {
            wasBusy = false;
            machine.watchers().push("busy");
        }
        refreshSnapshot(nowNanos);
    }

    boolean hasPendingPush() {
        return wasBusy;
    }

    private void refreshSnapshot(long nowNanos) {
        if (nowNanos >= nextSnapshotNanos) {
            nextSnapshotNanos = nowNanos + SNAPSHOT_NANOS;
            machine.publishStatus();
        }
    }

    @Override
    public BusyLimits.MemberState memberState(long nowNanos) {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership == null
                ? new BusyLimits.MemberState(false, false, 0)
                : new BusyLimits.MemberState(
                        membership.isFenced(),
                        membership.isReplaced(nowNanos),
                        machine.ports().replication().link().stalledMillis());
    }

    @Override
    public boolean awaitsLease(long nowNanos) {
        NodeMembership membership = machine.membershipIfLoaded();
        if (membership == null || nowNanos < membership.writesOpenUntilNanos()) {
            return false;
        }
        busy.markResponsive(nowNanos);
        return membership.awaitsLease(nowNanos);
    }

    @Override
    public boolean isOnlyPaused(long nowNanos) {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership != null && membership.isOnlyPaused(nowNanos);
    }

    @Override
    public boolean hasReplicaAt(long offset) {
        return machine.membership().hasReplicaAt(offset);
    }

    @Override
    public void resign(long nowNanos) {
        machine.applyEffects(machine.membership().resign(nowNanos));
    }
}
