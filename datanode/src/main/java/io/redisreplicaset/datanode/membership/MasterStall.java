package io.redisreplicaset.datanode.membership;

/// A voter's record of the master's current [WriteStall]: the master's offset when the voter first heard of it.
final class MasterStall {
    private final long limitNanos;
    private long epoch;
    private long offset;
    private long lastShownNanos = PeerTable.NEVER;

    /// @param limitNanos how long a master makes no progress before it shows a stall
    MasterStall(long limitNanos) {
        this.limitNanos = limitNanos;
    }

    void observe(HeartbeatAnswer answer, long nowNanos) {
        boolean showsStall = answer.ballot()
                .filter(ballot -> ballot.stance() == Ballot.Stance.STALLED)
                .isPresent();
        if (!showsStall || answer.epoch() < epoch) {
            return;
        }
        // Two stalls of one master are at least the limit apart, whether or not this voter heard it in between.
        if (answer.epoch() > epoch || lastShownNanos <= nowNanos - limitNanos) {
            epoch = answer.epoch();
            offset = answer.offset();
        }
        lastShownNanos = nowNanos;
    }

    /// Returns the offset that includes the writes on which `master` has stalled.
    long offsetOf(HeartbeatAnswer master) {
        return master.epoch() == epoch ? offset : master.offset();
    }
}
