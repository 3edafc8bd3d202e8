package io.redisreplicaset.datanode.cpu;

/// A cgroup's CPU limit: the process may use `quotaNanos` of CPU time in each period.
public record CpuLimit(long quotaNanos, long periodNanos) {
    public static final CpuLimit NONE = new CpuLimit(0, 1);

    /// A limit with the period that Kubernetes uses.
    public static CpuLimit ofMillicores(long millicores) {
        return new CpuLimit(millicores * 100_000, 100_000_000);
    }

    public boolean isNone() {
        return quotaNanos == 0;
    }

    public double cores() {
        return (double) quotaNanos / periodNanos;
    }

    public long millicores() {
        return Math.round(cores() * 1000);
    }
}
