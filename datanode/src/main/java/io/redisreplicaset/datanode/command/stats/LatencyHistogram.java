package io.redisreplicaset.datanode.command.stats;

import org.jspecify.annotations.Nullable;

/// A command's latency histogram, with two significant digits from 1 ns to 1 s.
///
/// The buckets match Redis's, so that monitoring can aggregate across servers: 256 buckets of 1 ns, then 128 per power
/// of two. Blocks of 128 buckets are allocated lazily, because most commands need only a few.
///
/// @see <a href="https://hdrhistogram.github.io/HdrHistogram/">HdrHistogram</a>
public final class LatencyHistogram {
    private static final long LONGEST_NANOS = 1_000_000_000;
    private static final int BLOCK = 128;

    /// Latencies below 2^8 = 256 ns are recorded exactly, with one bucket per nanosecond.
    private static final int PLAIN_BITS = 8;

    private static final int BLOCKS = 24;
    private static final int LAST_BUCKET = BLOCKS * BLOCK - 1;

    /// The upper bound of the first bucket in LATENCY HISTOGRAM. The bound doubles with each further bucket.
    private static final long FIRST_LEVEL_NANOS = 1024;

    private static final int NANOS_A_MICRO = 1000;

    private final long[] @Nullable [] blocks = new long[BLOCKS][];
    private long count;

    void add(long nanos) {
        int bucket = bucketOf(Math.clamp(nanos, 1, LONGEST_NANOS));
        long[] block = blocks[bucket / BLOCK];
        if (block == null) {
            block = new long[BLOCK];
            blocks[bucket / BLOCK] = block;
        }
        block[bucket % BLOCK]++;
        count++;
    }

    private static int bucketOf(long nanos) {
        int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(nanos) - PLAIN_BITS);
        return shift * BLOCK + (int) (nanos >>> shift);
    }

    private static int shiftOf(int bucket) {
        return Math.max(0, bucket / BLOCK - 1);
    }

    private static long lowest(int bucket) {
        int shift = shiftOf(bucket);
        return (long) (bucket - shift * BLOCK) << shift;
    }

    private static long highest(int bucket) {
        return lowest(bucket) + (1L << shiftOf(bucket)) - 1;
    }

    private long inBucket(int bucket) {
        long[] block = blocks[bucket / BLOCK];
        return block == null ? 0 : block[bucket % BLOCK];
    }

    /// The number of recorded samples.
    public long count() {
        return count;
    }

    /// The latency at a percentile, in nanoseconds.
    ///
    /// @param percent from 0 to 100
    public long nanosAt(double percent) {
        long wanted = Math.max(1, (long) (percent / 100 * count + 0.5));
        long passed = 0;
        for (int bucket = 0; bucket <= LAST_BUCKET; bucket++) {
            passed += inBucket(bucket);
            if (passed >= wanted) {
                return percent == 0 ? lowest(bucket) : highest(bucket);
            }
        }
        return 0;
    }

    /// Receives one bucket of the cumulative distribution.
    @FunctionalInterface
    public interface BucketConsumer {
        /// @param calls the number of calls that took at most `micros`
        void accept(long micros, long calls);
    }

    /// Reports the cumulative distribution in power-of-two buckets, omitting empty ones.
    public void distribution(BucketConsumer reader) {
        long reported = 0;
        long passed = 0;
        int next = 0;
        for (long level = FIRST_LEVEL_NANOS; reported < count; level *= 2) {
            int last = Math.min(bucketOf(level), LAST_BUCKET);
            for (; next <= last; next++) {
                passed += inBucket(next);
            }
            if (passed > reported) {
                reader.accept(highest(last) / NANOS_A_MICRO, passed);
                reported = passed;
            }
        }
    }
}
