package io.redisreplicaset.operator.topology;

import java.util.Optional;
import java.util.Set;

/// What the user wants of a set from day to day. Nothing of it changes who may be elected.
///
/// @param maxFanOut how many replicas a node of a tree feeds
/// @param fencedNodes they go on replicating and voting, and are given no other work
/// @param hibernated no node is to run
public record Upkeep(int maxFanOut, UpdatePace pace, Set<String> fencedNodes, boolean hibernated) {
    public static final Upkeep DEFAULT = new Upkeep(2, UpdatePace.DEFAULT, Set.of(), false);

    public Upkeep {
        if (maxFanOut < 1) {
            throw new IllegalArgumentException("maxFanOut: wanted 1 or more, got " + maxFanOut);
        }
        fencedNodes = Set.copyOf(fencedNodes);
    }

    public Upkeep withUpdateHeld(UpdatePace.Hold why) {
        UpdatePace held =
                new UpdatePace(pace.masterIsApproved(), pace.stabilization(), pace.maxLagBytes(), Optional.of(why));
        return new Upkeep(maxFanOut, held, fencedNodes, hibernated);
    }
}
