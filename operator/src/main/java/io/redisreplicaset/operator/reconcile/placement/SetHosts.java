package io.redisreplicaset.operator.reconcile.placement;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.reconcile.informer.KubernetesNode;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The Kubernetes nodes and zones of one replica set's pods. Confined to the reconcile thread.
public final class SetHosts {
    private final Function<String, Optional<KubernetesNode>> hostNamed;

    /// The last known zone of each data node. Kept while its pod is being re-created, or each step of a rolling
    /// update would rearrange the zone-aware replication tree.
    private final Map<String, String> zones = new HashMap<>();

    public SetHosts(Function<String, Optional<KubernetesNode>> hostNamed) {
        this.hostNamed = hostNamed;
    }

    /// Returns the zone of the pod's Kubernetes node. If the operator cannot read that node, uses the zone label
    /// that some clusters put on pods.
    static Optional<String> zoneOf(Pod pod, Optional<KubernetesNode> host) {
        return host.flatMap(KubernetesNode::zone)
                .or(() -> Optional.ofNullable(pod.getMetadata().getLabels().get(KubernetesNode.ZONE_LABEL)));
    }

    public KubernetesNodes under(List<Pod> pods) {
        Map<String, String> leaving = new HashMap<>();
        Map<String, String> names = new HashMap<>();
        for (Pod pod : pods) {
            String node = pod.getMetadata().getName();
            Optional<String> scheduledOn = Optional.ofNullable(pod.getSpec().getNodeName());
            scheduledOn.ifPresent(name -> names.put(node, name));
            Optional<KubernetesNode> host = scheduledOn.flatMap(hostNamed);
            zoneOf(pod, host).ifPresent(zone -> zones.put(node, zone));
            host.flatMap(known -> known.whyLeaving(pod.getSpec().getTolerations()))
                    .ifPresent(why -> leaving.put(node, why));
        }
        return new KubernetesNodes(zones, leaving, names);
    }
}
