package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.redisreplicaset.operator.api.IngressSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Builds the NetworkPolicy that restricts ingress to the data nodes. Egress is not restricted.
public final class SetNetworkPolicy {
    private static final String NAMESPACE_LABEL = "kubernetes.io/metadata.name";

    /// Selects the operator's pods, by the only label that no Helm value can change.
    private static final Map<String, String> OPERATOR = Map.of("app.kubernetes.io/component", "operator");

    private SetNetworkPolicy() {}

    /// Builds the policy that admits the set's own pods, its backup Jobs, the operator and the allowed clients.
    ///
    /// @param operatorNamespace the operator's namespace; if empty, operator pods in any namespace are allowed
    public static NetworkPolicy policy(RedisReplicaSet set, Optional<String> operatorNamespace) {
        String name = set.getMetadata().getName();
        List<NetworkPolicyPeer> peers = new ArrayList<>();
        peers.add(pods(Optional.of(set.getMetadata().getNamespace()), Labels.selector(name)));
        peers.add(pods(Optional.of(set.getMetadata().getNamespace()), Map.of(BackupJobs.SET_LABEL, name)));
        if (set.getSpec().shard() != null) {
            // The masters of a sharded set connect to each other to migrate slots and to broadcast messages.
            peers.add(pods(Optional.of(set.getMetadata().getNamespace()), Labels.ofShard(set)));
            peers.add(pods(
                    Optional.of(set.getMetadata().getNamespace()),
                    Map.of(BackupJobs.SET_LABEL, set.getSpec().shard().of())));
        }
        peers.add(pods(operatorNamespace, OPERATOR));
        peers.addAll(clients(set));
        return new NetworkPolicyBuilder()
                .withMetadata(Metadata.owned(set, name).build())
                .withNewSpec()
                .withPodSelector(selector(Labels.selector(name)))
                .withPolicyTypes("Ingress")
                .addNewIngress()
                .withFrom(peers)
                .withPorts(port(NodePorts.REDIS), port(NodePorts.MASTER), port(NodePorts.SENTINEL))
                .addAllToPorts(NodePorts.hasExternal(set.getSpec()) ? List.of(port(NodePorts.EXTERNAL)) : List.of())
                .endIngress()
                .addNewIngress()
                .withPorts(port(NodePorts.ADMIN))
                .endIngress()
                .endSpec()
                .build();
    }

    /// Builds the policy that lets the operator, and nothing else, poll an archiver. It is deleted with the pod.
    public static NetworkPolicy ofArchiver(Pod archiver, Optional<String> operatorNamespace) {
        ObjectMeta metadata = archiver.getMetadata();
        Map<String, String> own = new TreeMap<>(metadata.getLabels());
        own.keySet().retainAll(Set.of(BackupJobs.SET_LABEL, "app.kubernetes.io/component"));
        return new NetworkPolicyBuilder()
                .withNewMetadata()
                .withName(metadata.getName() + "-" + metadata.getUid().substring(0, 8))
                .withNamespace(metadata.getNamespace())
                .withLabels(own)
                .addNewOwnerReferenceLike(Metadata.owner(archiver))
                .withBlockOwnerDeletion(null)
                .endOwnerReference()
                .endMetadata()
                .withNewSpec()
                .withPodSelector(selector(own))
                .withPolicyTypes("Ingress")
                .addNewIngress()
                .withFrom(pods(operatorNamespace, OPERATOR))
                .withPorts(port(NodePorts.ADMIN))
                .endIngress()
                .endSpec()
                .build();
    }

    private static List<NetworkPolicyPeer> clients(RedisReplicaSet set) {
        IngressSpec spec = set.getSpec().networkPolicy();
        List<String> namespaces =
                spec.clientNamespaces().isEmpty() ? List.of(set.getMetadata().getNamespace()) : spec.clientNamespaces();
        return Stream.concat(
                        namespaces.stream().map(namespace -> pods(Optional.of(namespace), spec.clientPodLabels())),
                        spec.clientCidrs().stream().map(SetNetworkPolicy::range))
                .toList();
    }

    private static NetworkPolicyPeer pods(Optional<String> namespace, Map<String, String> labels) {
        Map<String, String> namespaceLabels =
                namespace.map(name -> Map.of(NAMESPACE_LABEL, name)).orElse(Map.of());
        return new NetworkPolicyPeerBuilder()
                .withNamespaceSelector(selector(namespaceLabels))
                .withPodSelector(selector(labels))
                .build();
    }

    private static NetworkPolicyPeer range(String cidr) {
        return new NetworkPolicyPeerBuilder()
                .withNewIpBlock()
                .withCidr(Cidr.canonical(cidr))
                .endIpBlock()
                .build();
    }

    private static LabelSelector selector(Map<String, String> labels) {
        return new LabelSelectorBuilder().withMatchLabels(labels).build();
    }

    private static NetworkPolicyPort port(int number) {
        return new NetworkPolicyPort(null, new IntOrString(number), "TCP");
    }
}
