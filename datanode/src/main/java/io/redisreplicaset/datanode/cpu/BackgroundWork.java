package io.redisreplicaset.datanode.cpu;

/// Work that no client waits for, with its shares of the CPU limit.
///
/// Work runs while the whole process uses less than its *ceiling*, so a higher ceiling is a higher priority. The rest
/// of the limit is for bursts of requests, and for quota that the kernel has handed to another CPU. Above its ceiling,
/// work still gets its *floor*, so that it finishes under any load. The floors are small, because they add up, and come
/// on top of a load that is close to the limit; see also [Overload].
public enum BackgroundWork {
    /// The quick JIT compiler, C1, comes first. It has little to do, and makes interpreted code several times cheaper.
    QUICK_COMPILER(0.82, 0.10),

    /// The optimizing JIT compiler, C2.
    OPTIMIZING_COMPILER(0.78, 0.10),

    /// Every snapshot job with its compression: saves, full syncs, AOF rewrites, digests and slot migrations.
    SNAPSHOT(0.72, 0.20),

    /// Lazy free, defragmentation and returning pages to the OS, on the main thread.
    RECLAIM(0.72, 0.05),

    WARM_UP(0.70, 0.05);

    private final double ceiling;
    private final double floor;

    BackgroundWork(double ceiling, double floor) {
        this.ceiling = ceiling;
        this.floor = floor;
    }

    double ceiling() {
        return ceiling;
    }

    double floor() {
        return floor;
    }
}
