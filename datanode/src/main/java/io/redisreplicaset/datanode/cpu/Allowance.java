package io.redisreplicaset.datanode.cpu;

/// A token bucket of CPU time, which fills at a share of the CPU limit.
final class Allowance {
    /// The bucket holds this share of one period's quota. A period can thus use that much more than the rate.
    private static final double BURST_SHARE = 0.05;

    private final double share;
    private long balanceNanos;

    Allowance(double share) {
        this.share = share;
    }

    /// Debt beyond one period's quota is forgiven, so that work resumes soon after an overload.
    void update(CpuLimit limit, long elapsedNanos, long usedNanos) {
        long earnedNanos = (long) (elapsedNanos * limit.cores() * share);
        balanceNanos = Math.clamp(
                balanceNanos + earnedNanos - usedNanos, -limit.quotaNanos(), (long) (limit.quotaNanos() * BURST_SHARE));
    }

    /// The CPU time that may be used at once; negative in debt.
    long balanceNanos() {
        return balanceNanos;
    }

    /// How long it takes to repay the debt if nothing is used meanwhile.
    long nanosUntilRepaid(CpuLimit limit) {
        return balanceNanos >= 0 ? 0 : (long) Math.ceil(-balanceNanos / (limit.cores() * share));
    }
}
