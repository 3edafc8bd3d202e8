package io.redisreplicaset.operator.cluster;

import org.jspecify.annotations.Nullable;

/// A polling condition that is met when two consecutive samples are equal.
final class SteadyValue {
    private @Nullable Double last;

    boolean isMet(double sample) {
        boolean isSame = last != null && last == sample;
        last = sample;
        return isSame;
    }
}
