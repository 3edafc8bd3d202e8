package io.redisreplicaset.operator.topology.model;

/// What a data node reports about its CPU limit and its JIT warm-up. No failover decision depends on it.
///
/// @param limitMillicores 0 without a limit, and for a release that does not report it
/// @param isLimitTooLow whether the limit has throttled its requests for much of the last minute
public record CpuStatus(long limitMillicores, boolean isLimitTooLow, WarmUp warmUp) {
    public static final CpuStatus NONE = new CpuStatus(0, false, WarmUp.NONE);

    /// What is left of the JIT warm-up.
    public enum WarmUp {
        /// The code that every request runs is not compiled yet.
        PRIMING,
        /// Scripts and the commands' own code are not compiled yet.
        OPTIMIZING,
        /// The warm-up has ended, or is not going to run.
        NONE
    }

    public boolean hasLimit() {
        return limitMillicores > 0;
    }

    public boolean isWarmingUp() {
        return warmUp != WarmUp.NONE;
    }
}
