package io.redisreplicaset.datanode.slots;

import java.util.Optional;

/// Decides when a replica announces the self-elected master of its shard. A winner cannot do so itself if it has no
/// routing map, or one that does not list it yet.
public final class UnannouncedMaster {
    /// Well below [Routes#TTL_NANOS], because two replicas may each stop for the other's announcement.
    static final long WAIT_NANOS = 3_000_000_000L;

    private Optional<ElectedMaster> master = Optional.empty();
    private long heardNanos;
    private long unannouncedSinceNanos;

    /// Call when the winner answers a heartbeat, once its marker is committed.
    public void heard(ElectedMaster winner, long nowNanos) {
        long knownEpoch = master.map(ElectedMaster::epoch).orElse(0L);
        if (winner.epoch() > knownEpoch) {
            unannouncedSinceNanos = nowNanos;
        }
        if (winner.epoch() >= knownEpoch) {
            master = Optional.of(winner);
            heardNanos = nowNanos;
        }
    }

    /// Call for each announcement from another data node.
    public void received(ElectedMaster announced, long nowNanos) {
        if (master.filter(known -> known.shard() == announced.shard() && known.epoch() <= announced.epoch())
                .isPresent()) {
            unannouncedSinceNanos = nowNanos;
        }
    }

    /// Returns the winner if it still answers, and no other data node announces it.
    public Optional<ElectedMaster> due(long nowNanos) {
        return master.filter(
                _ -> heardNanos - unannouncedSinceNanos >= WAIT_NANOS && nowNanos - heardNanos < WAIT_NANOS);
    }
}
