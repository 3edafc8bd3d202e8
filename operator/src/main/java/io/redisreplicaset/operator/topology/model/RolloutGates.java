package io.redisreplicaset.operator.topology.model;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The conditions that gate each step of a rolling update.
///
/// @param masterIsApproved whether the master may be updated to the desired revision
/// @param stabilization how long the other data nodes must have been ready
/// @param maxLagBytes the maximum replication lag of the other data nodes
/// @param hold if present, the reason why no data node may be replaced
public record RolloutGates(boolean masterIsApproved, Duration stabilization, long maxLagBytes, Optional<Hold> hold) {
    public static final RolloutGates DEFAULT =
            new RolloutGates(true, Deadlines.STABLE, Long.MAX_VALUE, Optional.empty());

    /// The reason why a rolling update is waiting: the next replacement pod has not passed its server-side dry run.
    public sealed interface Hold {
        /// The next PVC would be rejected. A data node that keeps its volume can still get a new pod.
        record VolumeRefused(String why) implements Hold {}

        /// The replacement pod would be rejected.
        record Refused(String why) implements Hold {}

        /// The dry run of the replacement pod has no result yet. This is usually brief, so no Event is emitted.
        record Undecided() implements Hold {}

        /// Returns why a new pod on a new volume would be rejected.
        default Optional<String> refusal() {
            return switch (this) {
                case Refused(String why) -> Optional.of(why);
                case VolumeRefused(String why) -> Optional.of(why);
                case Undecided() -> Optional.empty();
            };
        }
    }

    public Optional<String> refusal() {
        return hold.flatMap(Hold::refusal);
    }

    public boolean lags(ClusterView view, NodeStatus replica) {
        return view.servingMaster()
                .filter(master -> master.history().offset() - replica.history().offset() > maxLagBytes)
                .isPresent();
    }

    /// Polls a lagging replica again if its offset was read before the master's. The apparent lag may only be the
    /// writes made between the two reads.
    public List<Action> repollLagging(ClusterView view) {
        Optional<Instant> masterAskedAt = view.record()
                .master()
                .flatMap(master -> view.observed().disk(master.node()))
                .map(master -> master.status().at());
        return view.wantedNodes().stream()
                .filter(node ->
                        view.fresh(node).filter(status -> lags(view, status)).isPresent())
                .filter(node ->
                        masterAskedAt.filter(node.status().at()::isBefore).isPresent())
                .<Action>map(node -> new Action.PollStatus(node.name()))
                .toList();
    }
}
