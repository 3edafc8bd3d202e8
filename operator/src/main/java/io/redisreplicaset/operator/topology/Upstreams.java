package io.redisreplicaset.operator.topology;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.TopologyType;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Whom each node should replicate from.
///
/// ```
///   Star:   0 ─► 1      Chain, master 0:  0 ─► 1 ─► 2        1 is down:  0 ─────► 2
///           └──► 2
///
///   Tree:   0 ─► 1 ─► 3, 4                1 is down:  0 ─► 3, 4
///           └──► 2 ─► 5, 6                            └──► 2 ─► 5, 6
/// ```
///
/// The master has place 0, and the others fill the levels in the order of their ordinals; a chain is a tree with a
/// fan-out of one. A node that cannot pass the stream on keeps its place and is left out: those below it follow the
/// nearest above it that can. That node holds all that they hold, so they resume; a sibling might be behind them.
///
/// To pass on, a node must be synced and stable; but whoever already follows a reachable replica stays with it while
/// that one is catching up, so a link that breaks high up moves one node, and not all below it twice.
final class Upstreams {
    private final ClusterView view;
    private final ObservedNode master;

    Upstreams(ClusterView view, ObservedNode master) {
        this.view = view;
        this.master = master;
    }

    /// Node name to the node that it should follow, for all but the master.
    Map<String, ObservedNode> byName() {
        Map<String, ObservedNode> upstreams = new LinkedHashMap<>();
        for (ObservedNode node : view.observed().nodes()) {
            if (!node.name().equals(master.name())) {
                upstreams.put(
                        node.name(),
                        switch (view.intent().topology()) {
                            case STAR -> master;
                            case CHAIN -> nearestThatPassesOn(node, 1);
                            case TREE ->
                                nearestThatPassesOn(node, view.intent().upkeep().maxFanOut());
                        });
            }
        }
        return upstreams;
    }

    /// A node becomes stable by the passing of time alone, of which no event tells.
    Optional<Action> nextLook() {
        if (view.intent().topology() == TopologyType.STAR) {
            return Optional.empty();
        }
        return view.wantedNodes().stream()
                .flatMap(node -> node.readySince().stream())
                .map(since -> since.plus(Deadlines.STABLE))
                .filter(view.now()::isBefore)
                .min(Comparator.naturalOrder())
                .map(at -> new Action.WaitUntil(at, "waiting for a node to be stable"));
    }

    private ObservedNode nearestThatPassesOn(ObservedNode node, int fanOut) {
        int masterOrdinal = SetIntent.ordinalOf(master.name());
        int ordinal = SetIntent.ordinalOf(node.name());
        int place = ordinal < masterOrdinal ? ordinal + 1 : ordinal;
        for (int above = (place - 1) / fanOut; above > 0; above = (above - 1) / fanOut) {
            String name = view.intent().name(above <= masterOrdinal ? above - 1 : above);
            Optional<ObservedNode> upstream = view.observed()
                    .node(name)
                    .filter(candidate -> isInService(candidate) && passesOnTo(candidate, node));
            if (upstream.isPresent()) {
                return upstream.get();
            }
        }
        return master;
    }

    private boolean isInService(ObservedNode node) {
        return view.intent().wants(node.name())
                && !node.deleting()
                && !view.intent().fences(node.name());
    }

    private boolean passesOnTo(ObservedNode candidate, ObservedNode node) {
        // One that can't apply what comes may be without a link for minutes, and so would be all behind it.
        Optional<NodeStatus> status =
                view.fresh(candidate).filter(known -> known.role() == NodeRole.REPLICA && !known.hasFailedToApply());
        if (status.isEmpty() || candidate.address().isEmpty()) {
            return false;
        }
        boolean isFollowedAlready = node.status()
                .known()
                .flatMap(known -> known.link().upstream())
                .equals(candidate.address().map(Address::toString));
        boolean isStable = candidate
                .readySince()
                .filter(since -> !since.plus(Deadlines.STABLE).isAfter(view.now()))
                .isPresent();
        return isFollowedAlready || (view.isSynced(status.get()) && isStable);
    }
}
