package io.redisreplicaset.operator.topology;

import java.util.Map;
import java.util.Optional;

/// What is known of the machines under the nodes. Nothing of it changes who may be elected.
///
/// @param zones by the name of a node, where its zone is known
/// @param leaving by the name of a node whose machine is about to go: what says so, such as `host-1 is cordoned`
/// @param names the Kubernetes node of each data node whose pod is scheduled
public record Hosts(Map<String, String> zones, Map<String, String> leaving, Map<String, String> names) {
    public static final Hosts UNKNOWN = new Hosts(Map.of(), Map.of());

    public Hosts {
        zones = Map.copyOf(zones);
        leaving = Map.copyOf(leaving);
        names = Map.copyOf(names);
    }

    public Hosts(Map<String, String> zones, Map<String, String> leaving) {
        this(zones, leaving, Map.of());
    }

    Optional<String> zoneOf(String node) {
        return Optional.ofNullable(zones.get(node));
    }

    boolean isLeaving(String node) {
        return leaving.containsKey(node);
    }
}
