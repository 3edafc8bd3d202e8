package io.redisreplicaset.datanode.command.stats;

import org.jspecify.annotations.Nullable;

/// The `INFO commandstats` counters of one command. Main thread only.
public final class CommandStats {
    private long calls;
    private long nanos;
    private long rejected;
    private long failed;
    private @Nullable LatencyHistogram latencies;

    /// Records one call of the command and its duration.
    ///
    /// @param isTracked whether to also record the duration in [#latencies]
    public void called(long tookNanos, boolean isTracked) {
        calls++;
        nanos += tookNanos;
        if (isTracked) {
            LatencyHistogram present = latencies;
            if (present == null) {
                present = new LatencyHistogram();
                latencies = present;
            }
            present.add(tookNanos);
        }
    }

    /// The latency histogram; null if no call has been tracked.
    public @Nullable LatencyHistogram latencies() {
        return latencies;
    }

    public void rejected() {
        rejected++;
    }

    public void failed() {
        failed++;
    }

    public void reset() {
        calls = 0;
        nanos = 0;
        rejected = 0;
        failed = 0;
        latencies = null;
    }

    public long calls() {
        return calls;
    }

    public long micros() {
        return nanos / 1000;
    }

    public long rejectedCalls() {
        return rejected;
    }

    public long failedCalls() {
        return failed;
    }
}
