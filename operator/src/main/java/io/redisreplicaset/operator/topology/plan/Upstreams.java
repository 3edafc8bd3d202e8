package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.PeerLinks;
import io.redisreplicaset.operator.topology.model.PeerReport;
import io.redisreplicaset.operator.topology.model.SetIntent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Chooses the upstream from which each data node replicates.
///
/// ```
///   Star:   0 ─► 1      Chain, master 0:  0 ─► 1 ─► 2        1 is down:  0 ─────► 2
///           └──► 2
///
///   Tree:   0 ─► 1 ─► 3, 4                1 is down:  0 ─► 3, 4
///           └──► 2 ─► 5, 6                            └──► 2 ─► 5, 6
/// ```
///
/// [TreeLayout] assigns each node a parent; a chain is a tree with a fan-out of one. If a parent is unavailable, or
/// a child cannot reach it, the child replicates from the nearest available ancestor. An ancestor has all its data, so
/// a partial sync works; a sibling might be behind it.
///
/// A replica gets new children only once it is synced and stable. If it loses its own link, it keeps its children for
/// the failure detection timeout, so that a short outage does not move a whole subtree twice. They cannot wait longer,
/// because they receive no writes meanwhile and may be needed for the quorum.
///
/// Children return to a recovered parent once that needs no full sync: see [ReattachCheck].
final class Upstreams {
    private final ClusterView view;
    private final ObservedNode master;
    private final TreeLayout layout;

    Upstreams(ClusterView view, ObservedNode master) {
        this.view = view;
        this.master = master;
        this.layout = layout(view, master);
    }

    /// Returns the desired upstream of each data node except the master, by node name.
    Map<String, ObservedNode> byName() {
        Map<String, ObservedNode> upstreams = new LinkedHashMap<>();

        for (ObservedNode node : view.observed().nodes()) {
            if (!node.name().equals(master.name())) {
                upstreams.put(node.name(), nearestRelay(node));
            }
        }
        return upstreams;
    }

    private static TreeLayout layout(ClusterView view, ObservedNode master) {
        int lastOrdinal = SetIntent.ordinalOf(view.observed().nodes().getLast().name());
        List<String> replicas = IntStream.range(0, Math.max(view.intent().replicas(), lastOrdinal + 1))
                .mapToObj(view.intent()::name)
                .filter(name -> !name.equals(master.name()))
                .toList();
        return switch (view.intent().topology()) {
            case STAR -> new TreeLayout(master.name(), replicas, replicas.size(), KubernetesNodes.UNKNOWN);
            case CHAIN -> new TreeLayout(master.name(), replicas, 1, KubernetesNodes.UNKNOWN);
            case TREE ->
                new TreeLayout(
                        master.name(),
                        replicas,
                        view.intent().maintenance().maxFanOut(),
                        view.observed().hosts());
        };
    }

    /// Schedules a wakeup for when a replica has been ready long enough to feed other replicas, or when its broken
    /// replication link times out. No event signals either moment.
    Optional<Action> nextCheck() {
        if (view.intent().topology() == TopologyType.STAR) {
            return Optional.empty();
        }
        Stream<Action.WaitUntil> stable = view.wantedNodes().stream()
                .flatMap(node -> node.readySince().stream())
                .map(since -> new Action.WaitUntil(since.plus(Deadlines.STABLE), "waiting for a node to be stable"));
        Stream<Action.WaitUntil> cutOff = view.wantedNodes().stream()
                .flatMap(node -> Stream.concat(cutOffAt(node).stream(), heartbeatTimeoutAt(node).stream()))
                .map(at -> new Action.WaitUntil(at, "waiting for a node to get its link back"));
        return Stream.concat(stable, cutOff)
                .filter(wait -> wait.at().isAfter(view.now()))
                .min(Comparator.comparing(Action.WaitUntil::at))
                .map(Action.class::cast);
    }

    /// Returns when the node will count as disconnected from its upstream; empty if the connection is healthy.
    /// Missed heartbeats are checked too, because a replication link that drops packets still appears up for a
    /// minute.
    private Optional<Instant> cutOffAt(ObservedNode node) {
        Optional<Instant> byLink =
                view.fresh(node).flatMap(status -> timeoutAt(node, status.link().downMillis()));
        return heartbeatTimeoutAt(node)
                .filter(at -> byLink.isEmpty() || at.isBefore(byLink.get()))
                .or(() -> byLink);
    }

    /// Returns when the heartbeats from the node's upstream time out; empty while they arrive normally.
    private Optional<Instant> heartbeatTimeoutAt(ObservedNode node) {
        long timeoutMillis = view.intent().detectionTimeout().toMillis();
        return view.fresh(node)
                .flatMap(status -> status.peers().stream()
                        .filter(peer -> status.link().upstream().equals(Optional.of(peer.address())))
                        .filter(peer -> !peer.isHeardWithin(timeoutMillis))
                        .map(PeerReport::heardMillis)
                        .max(Comparator.naturalOrder())
                        .flatMap(millis -> timeoutAt(node, millis)));
    }

    /// Returns when the node's upstream will have been silent for the failure detection timeout.
    ///
    /// @param silentMillis how long it had already been silent at the node's last status report; negative if it was
    ///     responding
    private Optional<Instant> timeoutAt(ObservedNode node, long silentMillis) {
        Instant at = node.status().at().plus(view.intent().detectionTimeout()).minusMillis(silentMillis);
        return silentMillis < 0 ? Optional.empty() : Optional.of(at);
    }

    /// Returns the polls and timers that detect when a replica may move back to its recovered parent in the
    /// replication tree.
    List<Action> reattachChecks() {
        if (view.intent().topology() == TopologyType.STAR) {
            return List.of();
        }

        Set<Action> checks = new LinkedHashSet<>();
        for (ObservedNode node : view.observed().nodes()) {
            for (ObservedNode relay : ancestors(node)) {
                if (canRelayTo(relay, node)) {
                    pendingReattach(node, relay).ifPresent(check -> checks.addAll(check.nextCheck()));
                }
            }
        }
        return List.copyOf(checks);
    }

    private ObservedNode nearestRelay(ObservedNode node) {
        for (ObservedNode relay : ancestors(node)) {
            if (canRelayTo(relay, node) && pendingReattach(node, relay).isEmpty()) {
                return relay;
            }
        }
        return master;
    }

    /// Returns the node's existing ancestors in the replication tree, nearest first.
    private List<ObservedNode> ancestors(ObservedNode node) {
        List<ObservedNode> ancestors = new ArrayList<>();
        for (Optional<String> name = layout.above(node.name()); name.isPresent(); name = layout.above(name.get())) {
            view.observed().node(name.get()).ifPresent(ancestors::add);
        }
        return ancestors;
    }

    /// Returns a check to repeat if the node must wait before it returns to `relay`, its recovered parent in the
    /// replication tree. Empty if it need not wait.
    private Optional<ReattachCheck> pendingReattach(ObservedNode node, ObservedNode relay) {
        // Check that the replica still receives data from its current upstream. During a full sync the link is reported
        // as down, so check heartbeats instead.
        boolean isServed = view.fresh(node)
                .filter(status -> status.link().status() == LinkStatus.SYNC
                        ? !missesHeartbeats(node)
                        : status.link().status() == LinkStatus.UP
                                && !view.busyNodes().isBusyOrStalled(status)
                                && !isCutOff(node))
                .isPresent();
        return isServed && ancestors(relay).stream().anyMatch(higher -> follows(node, higher))
                ? Optional.of(new ReattachCheck(view, node, relay)).filter(way -> !way.canReattach())
                : Optional.empty();
    }

    private boolean isCutOff(ObservedNode node) {
        return cutOffAt(node).filter(at -> !at.isAfter(view.now())).isPresent();
    }

    private boolean missesHeartbeats(ObservedNode node) {
        return heartbeatTimeoutAt(node).filter(at -> !at.isAfter(view.now())).isPresent();
    }

    private static boolean follows(ObservedNode node, ObservedNode upstream) {
        return node.status()
                .known()
                .flatMap(known -> known.link().upstream())
                .equals(upstream.address().map(Address::toString));
    }

    private boolean isInService(ObservedNode node) {
        return view.intent().isInService(node.name()) && !node.deleting();
    }

    private boolean canRelayTo(ObservedNode candidate, ObservedNode node) {
        // Do not use a replica as an upstream if it failed to apply the replication stream: it may be disconnected for
        // minutes, along with every replica below it.
        Optional<NodeStatus> status = view.fresh(candidate)
                .filter(known -> known.role() == NodeRole.REPLICA && !known.hasFailedToApply())
                .filter(known -> !view.busyNodes().isBusyOrStalled(known))
                // A full sync would spread mismatched data.
                .filter(_ -> !view.intent().isMismatched(candidate.name()));
        if (status.isEmpty() || !isInService(candidate) || candidate.address().isEmpty() || isCutOff(candidate)) {
            return false;
        }
        boolean isEstablished = view.isSynced(status.get()) && view.hasBeenReady(candidate, Deadlines.STABLE);
        return follows(node, candidate)
                ? !(isCutOff(node) && misses(node, candidate))
                : isEstablished && !misses(node, candidate);
    }

    private boolean misses(ObservedNode node, ObservedNode relay) {
        long timeoutMillis = view.intent().detectionTimeout().toMillis();
        return new PeerLinks(view).misses(node.name(), relay.name(), timeoutMillis);
    }
}
