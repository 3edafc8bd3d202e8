package io.redisreplicaset.datanode.engine.member;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.BusyLimits;
import io.redisreplicaset.datanode.engine.port.ScriptMember;
import io.redisreplicaset.datanode.engine.propagation.ReplyGate;
import io.redisreplicaset.datanode.engine.state.BusyClock;
import io.redisreplicaset.datanode.membership.NodeMembership;

/// Keeps a member from blaming its peers for delays caused by its own long commands, and supplies the membership state
/// for supervising long scripts.
final class MemberBusy implements ScriptMember, BusyClock.Listener {
    /// The status snapshot is refreshed at this interval even without an event.
    private static final long SNAPSHOT_NANOS = MILLISECONDS.toNanos(100);

    private final Settings settings;
    private final BusyClock busy;
    private final ReplyGate replyGate;
    private final MemberMachine machine;
    private final BusyLimits limits;
    private long nextSnapshotNanos;

    /// True if status watchers may have seen a nonzero `busyMs` and still need the update that clears it.
    private boolean wasBusy;

    MemberBusy(Settings settings, BusyClock busy, ReplyGate replyGate, MemberMachine machine) {
        this.settings = settings;
        this.busy = busy;
        this.replyGate = replyGate;
        this.machine = machine;
        this.limits = BusyLimits.of(settings);
    }

    /// Extends peer, replication and quorum timeouts after the main thread was blocked. Must not send anything,
    /// because it may be called while a reply is being written.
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

    /// Gives replies that wait for a quorum up to twice the busy timeout longer: a slow command runs once on the
    /// master, then again on the replicas.
    void extendReplyTimeouts(long nowNanos) {
        replyGate.extendTimeouts(MILLISECONDS.toNanos(2 * limits.busyMillis()), nowNanos);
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
    public void resign(long nowNanos) {
        machine.applyEffects(machine.membership().resign(nowNanos));
    }
}
