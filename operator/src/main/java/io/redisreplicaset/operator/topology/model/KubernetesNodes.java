package io.redisreplicaset.operator.topology.model;

import java.util.Map;
import java.util.Optional;

/// Describes the Kubernetes node on which each data node runs. All maps are keyed by data node name. This information
/// never disqualifies a data node in an election.
///
/// @param zones the zone, if known
/// @param leaving why the Kubernetes node appears to be draining, such as `host-1 is cordoned`
/// @param names the Kubernetes node's name, if the pod is scheduled
public record KubernetesNodes(Map<String, String> zones, Map<String, String> leaving, Map<String, String> names) {
    public static final KubernetesNodes UNKNOWN = new KubernetesNodes(Map.of(), Map.of(), Map.of());

    public KubernetesNodes {
        zones = Map.copyOf(zones);
        leaving = Map.copyOf(leaving);
        names = Map.copyOf(names);
    }

    public Optional<String> zoneOf(String node) {
        return Optional.ofNullable(zones.get(node));
    }

    public boolean isLeaving(String node) {
        return leaving.containsKey(node);
    }
}
