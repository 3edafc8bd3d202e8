package io.redisreplicaset.datanode.cpu;

/// What INFO, the metrics and `REPLICASET STATUS` report about the CPU limit.
///
/// @param throttledPeriods the periods in which the kernel stopped the process, since it started
/// @param throttledNanos for how long it did, summed over the CPUs
/// @param isLimitTooLow see [ThrottleHistory]
public record CpuReport(CpuLimit limit, long throttledPeriods, long throttledNanos, boolean isLimitTooLow) {
    public static final CpuReport NONE = new CpuReport(CpuLimit.NONE, 0, 0, false);
}
