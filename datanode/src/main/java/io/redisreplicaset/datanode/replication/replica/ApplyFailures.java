package io.redisreplicaset.datanode.replication.replica;

/// Tracks failures to apply the upstream's data, and the backoff before reconnecting.
///
/// Each failure requires an expensive full sync and is likely to recur, because a setting or version differs and an
/// administrator has to fix it. The backoff therefore grows until replication has run for a while without a failure.
final class ApplyFailures {
    /// The initial reconnect backoff when applying replicated data keeps failing. It starts with the second
    /// failure; after the first, the replica reconnects immediately.
    static final long INITIAL_BACKOFF_NANOS = 1_000_000_000L;

    static final long MAX_BACKOFF_NANOS = 300 * INITIAL_BACKOFF_NANOS;

    /// A failure to apply replicated data is forgotten after the replication link has been up for this long.
    static final long RESET_AFTER_NANOS = 600 * INITIAL_BACKOFF_NANOS;

    private String upstream = "";
    private String last = "";
    private long backoffNanos;
    private long upSinceNanos;

    /// Sets the upstream's address. A change resets the backoff, since the new upstream's data may apply cleanly.
    void follows(String address) {
        if (!address.equals(upstream)) {
            upstream = address;
            reset();
        }
    }

    void reset() {
        last = "";
        backoffNanos = 0;
    }

    /// Forgets the last failure once replication has worked for ten minutes.
    ///
    /// @param wasUp whether the replication link has been up since the last call; a full sync does not count as up
    void tick(boolean wasUp, long nowNanos) {
        if (!wasUp) {
            upSinceNanos = nowNanos;
        } else if (nowNanos - upSinceNanos >= RESET_AFTER_NANOS) {
            reset();
        }
    }

    /// Records a failure, and returns the backoff before reconnecting, in nanoseconds.
    long failed(String what) {
        backoffNanos = last.isEmpty() ? 0 : Math.clamp(backoffNanos * 2, INITIAL_BACKOFF_NANOS, MAX_BACKOFF_NANOS);
        last = what;
        return backoffNanos;
    }

    /// Why replicated data last failed to apply; empty if there was no failure. Callers prefix the text with "This
    /// node".
    String last() {
        return last;
    }
}
