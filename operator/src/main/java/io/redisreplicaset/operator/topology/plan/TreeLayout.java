package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;

/// Lays out the replication tree for a healthy replica set, so that the replication stream enters each zone only once.
///
/// ```
///   one zone:  0 ─► 1 ─► 3, 4        zones a, b, c:  0a ─► 3a ─► 6a
///              └──► 2 ─► 5, 6                        │      └──► 2c ─► 5c
///                                                    └───► 1b ─► 4b
/// ```
///
/// The tree is filled breadth-first. Each node takes children in this order:
///
/// - one node from its own zone, so that the rest of that zone always has a parent available;
/// - one node from each zone that is not in the tree yet;
/// - more nodes from its own zone;
/// - nodes with an unknown zone, last so that an unscheduled pod displaces no other node.
final class TreeLayout {
    private final KubernetesNodes hosts;
    private final List<String> unplaced;
    private final Set<Optional<String>> reachedZones = new HashSet<>();
    private final Map<String, String> parents = new HashMap<>();

    /// Assigns each replica its upstream, breadth-first from the master.
    ///
    /// @param replicas in the order of their ordinals
    TreeLayout(String master, List<String> replicas, int fanOut, KubernetesNodes hosts) {
        this.hosts = hosts;
        this.unplaced = new ArrayList<>(replicas);
        reachedZones.add(hosts.zoneOf(master));
        Queue<String> waiting = new ArrayDeque<>(List.of(master));
        while (!waiting.isEmpty()) {
            String parent = waiting.remove();
            for (int place = 0; place < fanOut && !unplaced.isEmpty(); place++) {
                nextBelow(parent, place).ifPresent(child -> {
                    unplaced.remove(child);
                    reachedZones.add(hosts.zoneOf(child));
                    parents.put(child, parent);
                    waiting.add(child);
                });
            }
        }
    }

    /// Returns the node's parent in the replication tree; empty for the master.
    Optional<String> above(String node) {
        return Optional.ofNullable(parents.get(node));
    }

    private Optional<String> nextBelow(String parent, int place) {
        Optional<String> zone = hosts.zoneOf(parent);
        Optional<String> neighbour = first(other -> other.isPresent() && other.equals(zone));
        Optional<String> firstOfAZone = first(other -> other.isPresent() && !reachedZones.contains(other));
        return (place == 0 ? neighbour : firstOfAZone)
                .or(() -> firstOfAZone)
                .or(() -> neighbour)
                .or(() -> first(Optional::isEmpty));
    }

    private Optional<String> first(Predicate<Optional<String>> hasZone) {
        for (String node : unplaced) {
            if (hasZone.test(hosts.zoneOf(node))) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }
}
