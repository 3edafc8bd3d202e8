package io.redisreplicaset.operator.topology;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What each step of a rolling update waits for.
///
/// @param masterIsApproved the master's node may be replaced by the wanted revision
/// @param stabilization how long the other nodes must have been ready
/// @param maxLagBytes how far the other nodes may be behind the master
/// @param hold why no node may be replaced at all
public record UpdatePace(boolean masterIsApproved, Duration stabilization, long maxLagBytes, Optional<Hold> hold) {
    public static final UpdatePace DEFAULT = new UpdatePace(true, Deadlines.STABLE, Long.MAX_VALUE, Optional.empty());

    /// What is known of the node that would come in the place of the next one.
    public sealed interface Hold {
        /// It could not be made.
        record Refused(String why) implements Hold {}

        /// Nothing yet. That takes a moment as a rule, and nobody is told.
        record Undecided() implements Hold {}
    }

    boolean lags(ClusterView view, NodeStatus replica) {
        return view.servingMaster()
                .filter(master -> master.history().offset() - replica.history().offset() > maxLagBytes)
                .isPresent();
    }

    /// A replica that was asked before the master seems to lag by all that was written in between. It is asked again.
    List<Action> secondLooks(ClusterView view) {
        Optional<Instant> masterAskedAt = view.record()
                .master()
                .flatMap(master -> view.observed().disk(master.node()))
                .map(master -> master.status().at());
        return view.wantedNodes().stream()
                .filter(node ->
                        view.fresh(node).filter(status -> lags(view, status)).isPresent())
                .filter(node ->
                        masterAskedAt.filter(node.status().at()::isBefore).isPresent())
                .<Action>map(node -> new Action.Ask(node.name()))
                .toList();
    }
}
