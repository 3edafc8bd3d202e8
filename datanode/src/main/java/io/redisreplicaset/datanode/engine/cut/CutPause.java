package io.redisreplicaset.datanode.engine.cut;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.membership.LatencyAllowance;
import io.redisreplicaset.datanode.slots.SlotRecord;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A master's pause of writes for one backup Job. A refusal is an [ErrorReply], which begins with `TRYAGAIN` if the
/// Job may succeed later with the same master.
final class CutPause {
    static final long MAX_NANOS = 1_000_000_000L;

    /// From the hold to the release: two polls of the replica, the start of its snapshot, and the release itself.
    private static final int ROUND_TRIPS = 4;

    /// Backups pause writes for at most 1/10 of the time.
    private static final int REST_FACTOR = 9;

    /// The data node whose writes are paused.
    interface Master {
        /// The epoch in which it is master; 0 if it is not.
        long epoch();

        /// Whether it would accept writes if it were not paused for a backup.
        boolean acceptsWrites();

        SlotRecord record();

        boolean hasHiddenKeys();

        /// Whether a majority of the voters has answered a heartbeat that was sent after that time.
        boolean hasReachedMajoritySince(long nanos);

        void holdWrites(boolean enabled);
    }

    /// The epoch and slot record of the master. A change of either invalidates the write pause.
    record State(long epoch, SlotRecord record) {}

    private record Release(long epoch, long atNanos) {}

    private final Master master;
    private final RationedLease lease;
    private @Nullable State held;

    /// The last complete pause of each connected client, by client id.
    private final Map<Long, Release> releases = new HashMap<>();

    CutPause(Master master, LatencyAllowance latency, long nowNanos) {
        this.master = master;
        this.lease = new RationedLease(latency.extendNanos(MAX_NANOS, ROUND_TRIPS), REST_FACTOR, nowNanos);
    }

    /// Throws unless [#hold] would succeed.
    State check(long nowNanos) {
        State state = state();
        SlotRecord record = state.record;
        if (state.epoch == 0) {
            throw notMaster();
        }
        if (!master.acceptsWrites()) {
            throw new ErrorReply("TRYAGAIN The master is isolated, switching over or importing");
        }
        if (record.isAbsent() || !record.isConfirmed() || record.isFrozen()) {
            throw new ErrorReply("TRYAGAIN The owners of the slots are not confirmed");
        }
        if (record.isMigrating() || master.hasHiddenKeys()) {
            throw new ErrorReply("TRYAGAIN A slot migration or its cleanup is running");
        }
        if (!lease.isAvailable(nowNanos)) {
            throw new ErrorReply("TRYAGAIN Writes were paused for a backup too recently");
        }
        return state;
    }

    State hold(long clientId, long nowNanos) {
        State state = check(nowNanos);
        held = state;
        releases.remove(clientId);
        lease.acquire(clientId, nowNanos);
        master.holdWrites(true);
        return state;
    }

    /// Resumes writes. Throws unless they were paused without interruption since this client's [#hold].
    void release(long clientId, long nowNanos) {
        endIfVoid(nowNanos);
        if (!lease.isHeldBy(clientId)) {
            throw new ErrorReply("TRYAGAIN The pause of writes ran out, or a failover or slot migration ended it");
        }
        end(nowNanos);
        releases.put(clientId, new Release(master.epoch(), nowNanos));
    }

    /// Throws unless this data node is known to have been the shard's latest master at the [#release]. A successor
    /// could have accepted writes that the snapshot lacks.
    void confirm(long clientId) {
        Release release = releases.get(clientId);
        if (release == null) {
            throw new ErrorReply("ERR CONFIRM needs a successful RELEASE on this connection");
        }
        if (master.epoch() != release.epoch) {
            throw notMaster();
        }
        if (!master.hasReachedMajoritySince(release.atNanos)) {
            throw new ErrorReply("TRYAGAIN The master has not reached a majority of its voters since the cut");
        }
    }

    /// Call it in every event-loop iteration, so that a change that is later undone voids the pause too.
    void endIfVoid(long nowNanos) {
        if (lease.isHeld() && (lease.remainingNanos(nowNanos) == 0 || !state().equals(held))) {
            end(nowNanos);
        }
    }

    void disconnected(long clientId, long nowNanos) {
        releases.remove(clientId);
        if (lease.isHeldBy(clientId)) {
            end(nowNanos);
        }
    }

    long remainingNanos(long nowNanos) {
        return lease.remainingNanos(nowNanos);
    }

    private void end(long nowNanos) {
        lease.release(nowNanos);
        master.holdWrites(false);
    }

    private State state() {
        return new State(master.epoch(), master.record());
    }

    private static ErrorReply notMaster() {
        return new ErrorReply("NOTMASTER The shard has changed its master");
    }
}
