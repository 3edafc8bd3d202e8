package io.redisreplicaset.operator.topology.model;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/// A replica set's maintenance settings. They never disqualify a data node in an election.
///
/// @param maxFanOut the maximum number of direct replicas per data node in a replication tree
/// @param fencedNodes data nodes that the user has taken out of service; they still replicate and vote
/// @param hibernated whether all data nodes should be stopped
/// @param mismatchedNodes data nodes whose data a verification found to differ
public record MaintenanceIntent(
        int maxFanOut,
        RolloutGates rolloutGates,
        Set<String> fencedNodes,
        boolean hibernated,
        Optional<SpreadRequest> spread,
        RestartLimits restartLimits,
        Set<String> mismatchedNodes) {
    public static final MaintenanceIntent DEFAULT = new MaintenanceIntent(2, RolloutGates.DEFAULT, Set.of(), false);

    public MaintenanceIntent {
        if (maxFanOut < 1) {
            throw new IllegalArgumentException("maxFanOut: expected 1 or more, got " + maxFanOut);
        }
        fencedNodes = Set.copyOf(fencedNodes);
        mismatchedNodes = Set.copyOf(mismatchedNodes);
    }

    public MaintenanceIntent(
            int maxFanOut,
            RolloutGates rolloutGates,
            Set<String> fencedNodes,
            boolean hibernated,
            Optional<SpreadRequest> spread,
            RestartLimits restartLimits) {
        this(maxFanOut, rolloutGates, fencedNodes, hibernated, spread, restartLimits, Set.of());
    }

    public MaintenanceIntent(int maxFanOut, RolloutGates rolloutGates, Set<String> fencedNodes, boolean hibernated) {
        this(maxFanOut, rolloutGates, fencedNodes, hibernated, Optional.empty(), RestartLimits.DEFAULT);
    }

    public MaintenanceIntent withUpdateHeld(RolloutGates.Hold why) {
        RolloutGates held = new RolloutGates(
                rolloutGates.masterIsApproved(),
                rolloutGates.stabilization(),
                rolloutGates.maxLagBytes(),
                Optional.of(why));
        return new MaintenanceIntent(maxFanOut, held, fencedNodes, hibernated, spread, restartLimits, mismatchedNodes);
    }

    public MaintenanceIntent withNextPodMemory(Optional<RestartLimits.Memory> memory) {
        RestartLimits limits = new RestartLimits(restartLimits.gracePeriod(), restartLimits.databases(), memory);
        return new MaintenanceIntent(maxFanOut, rolloutGates, fencedNodes, hibernated, spread, limits, mismatchedNodes);
    }

    public MaintenanceIntent withMismatchedNodes(Collection<String> nodes) {
        return new MaintenanceIntent(
                maxFanOut, rolloutGates, fencedNodes, hibernated, spread, restartLimits, Set.copyOf(nodes));
    }
}
