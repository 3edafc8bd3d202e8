package io.redisreplicaset.datanode.command.family.hyperloglog;

/// Estimates the cardinality of a HyperLogLog from its registers.
///
/// Source: Otmar Ertl, "New cardinality estimation algorithms for HyperLogLog sketches", arXiv:1702.01284, algorithm 6,
/// which Redis also uses. Sums follow the paper's order, because rounding affects the result.
final class Cardinality {
    /// The HyperLogLog bias correction constant, 1 / (2 ln 2).
    private static final double ALPHA = 0.7213475204444817;

    private Cardinality() {}

    /// Estimates the number of distinct elements in a HyperLogLog.
    ///
    /// @param registersOfValue a histogram: entry i is the number of registers whose value is i (0 to 51)
    static long estimate(int[] registersOfValue) {
        int bits = HyperLogLog.MAX_VALUE - 1;
        double registers = HyperLogLog.REGISTERS;
        double sum = registers * tau((registers - registersOfValue[bits + 1]) / registers);
        for (int value = bits; value >= 1; value--) {
            sum = (sum + registersOfValue[value]) * 0.5;
        }
        sum += registers * sigma(registersOfValue[0] / registers);
        return Math.round(ALPHA * registers * registers / sum);
    }

    /// The estimator's correction term for HyperLogLog registers that are still 0. `share` is their fraction of all
    /// registers.
    private static double sigma(double share) {
        if (share == 1) {
            return Double.POSITIVE_INFINITY;
        }
        double power = share;
        double weight = 1;
        double sum = share;
        double before;
        do {
            power *= power;
            before = sum;
            sum += power * weight;
            weight += weight;
        } while (sum != before);
        return sum;
    }

    /// The estimator's correction term for HyperLogLog registers that have reached the maximum value. `share` is
    /// the fraction of registers below the maximum.
    private static double tau(double share) {
        if (share == 0 || share == 1) {
            return 0;
        }
        double root = share;
        double weight = 1;
        double sum = 1 - share;
        double before;
        do {
            root = Math.sqrt(root);
            before = sum;
            weight *= 0.5;
            sum -= (1 - root) * (1 - root) * weight;
        } while (sum != before);
        return sum / 3;
    }
}
