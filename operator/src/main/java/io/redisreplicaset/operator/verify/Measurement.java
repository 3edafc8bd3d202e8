package io.redisreplicaset.operator.verify;

import java.util.List;
import java.util.Map;

/// What the members reported in one verification.
public sealed interface Measurement {
    /// @param offset the replication offset of every digest
    /// @param digests by data node name, for every member
    record Taken(String master, long offset, Map<String, NodeDigest> digests) implements Measurement {
        public Taken {
            digests = Map.copyOf(digests);
        }
    }

    /// Nothing can be compared, usually because the master has no digest.
    record Failed(String why, boolean isTransient) implements Measurement {
        public static Failed lasting(String why) {
            return new Failed(why, false);
        }
    }

    /// Whether this attempt should replace an earlier one: it has as many digests, and loses no evidence of a mismatch.
    default boolean improvesOn(Measurement earlier) {
        return computed().size() >= earlier.computed().size() && (differs() || !earlier.differs());
    }

    private boolean differs() {
        return computed().stream()
                        .map(digest -> List.of(digest.data(), digest.expiries()))
                        .distinct()
                        .count()
                > 1;
    }

    private List<NodeDigest.Computed> computed() {
        return this instanceof Taken taken
                ? taken.digests().values().stream()
                        .filter(NodeDigest.Computed.class::isInstance)
                        .map(NodeDigest.Computed.class::cast)
                        .toList()
                : List.of();
    }

    /// Whether another attempt may soon get a digest that this one lacks.
    default boolean mayImprove() {
        return switch (this) {
            case Failed failed -> failed.isTransient();
            case Taken taken ->
                taken.digests().values().stream()
                        .anyMatch(digest -> digest instanceof NodeDigest.Missing missing && missing.isTransient());
        };
    }
}
