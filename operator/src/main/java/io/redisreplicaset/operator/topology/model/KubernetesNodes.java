package io.redisreplicaset.operator.topology.model;

import java.util.Map;
import java.util.Optional;

/// The Kubernetes nodes that run the data nodes, keyed by data node name. Never affects eligibility in elections.
///
/// @param zones each data node's zone, if known
/// @param leaving for data nodes whose Kubernetes node is being drained, the evidence, such as `host-1 is cordoned`
/// @param names the Kubernetes node of each data node whose pod is scheduled
public record KubernetesNodes(Map<String, String> zones, Map<String, String> leaving, Map<String, String> names) {
    public static final KubernetesNodes UNKNOWN = new KubernetesNodes(Map.of(), Map.of());

    public KubernetesNodes {
        zones = Map.copyOf(zones);
        leaving = Map.copyOf(leaving);
        names = Map.copyOf(names);
    }

    public KubernetesNodes(Map<String, String> zones, Map<String, String> leaving) {
        this(zones, leaving, Map.of());
    }

    public Optional<String> zoneOf(String node) {
        return Optional.ofNullable(zones.get(node));
    }

    public boolean isLeaving(String node) {
        return leaving.containsKey(node);
    }
}
