package io.redisreplicaset.operator.cluster;

import org.jspecify.annotations.Nullable;

/// A polling condition that is met when two consecutive samples are equal.
final class SameTwice {
    private @Nullable Double last;

    boolean isMet(double figure) {
        boolean isSame = last != null && last == figure;
        last = figure;
        return isSame;
    }
}
