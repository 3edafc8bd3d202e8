package io.redisreplicaset.datanode.engine.slots;

/// Decides when the source may begin to hold writes. Pure.
///
/// A hold lasts until a majority of the target's data nodes has applied all that was sent, and they may lag behind
/// their master. So the source first sends a *probe*, which waits for the same without holding writes. After a slow
/// probe it sends the changes that have accumulated, and probes again.
final class CatchUp {
    static final long FAST_PROBE_NANOS = 5_000_000;

    /// A distant or busy target never answers fast, and must still get the slots.
    static final int MAX_PROBES = 8;

    private int probes;
    private long probedAtNanos;
    private boolean isProbing;
    private boolean isComplete;

    boolean hasBegun() {
        return probes > 0;
    }

    boolean isProbing() {
        return isProbing;
    }

    boolean isComplete() {
        return isComplete;
    }

    void onProbeSent(long nowNanos) {
        probes++;
        probedAtNanos = nowNanos;
        isProbing = true;
    }

    /// @param changeBytes the writes to the slots since the probe was sent
    void onProbeAnswered(long changeBytes, long nowNanos) {
        boolean isFast = nowNanos - probedAtNanos <= FAST_PROBE_NANOS;
        // At this write rate, ChangeThrottle would hold the writes during each further probe.
        boolean isFutile = changeBytes > SlotExport.CAUGHT_UP_BYTES;
        isProbing = false;
        isComplete = isFast || isFutile || changeBytes == 0 || probes == MAX_PROBES;
    }
}
