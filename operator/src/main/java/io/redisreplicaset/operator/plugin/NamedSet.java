package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.desired.NodePorts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The name of a set of either kind, and API access to its namespace.
record NamedSet(KubernetesClient client, String namespace, String name) {
    NamedSet sibling(String other) {
        return new NamedSet(client, namespace, other);
    }

    <T extends HasMetadata> Optional<T> find(Class<T> kind) {
        return Optional.ofNullable(
                client.resources(kind).inNamespace(namespace).withName(name).get());
    }

    <T extends HasMetadata> T require(Class<T> kind) throws PluginException {
        return find(kind).orElseThrow(() -> new PluginException(absence(kind)));
    }

    String absence(Class<? extends HasMetadata> kind) {
        return "there is no " + HasMetadata.getKind(kind) + " " + name + " in the namespace " + namespace;
    }

    /// Lists the set's Events by UID, which excludes those of a deleted set with the same name.
    List<Event> events(HasMetadata set) {
        return client.v1()
                .events()
                .inNamespace(namespace)
                .withField("involvedObject.uid", set.getMetadata().getUid())
                .list()
                .getItems();
    }

    /// Explains why an annotation request failed, using the latest Event with the given reason.
    String lastFailure(HasMetadata set, Reason reason) {
        return events(set).stream()
                .filter(event -> reason.word().equals(event.getReason()))
                .max(Comparator.comparing((Event event) -> Objects.requireNonNullElse(event.getLastTimestamp(), "")))
                .map(event -> event.getMessage() + " (" + event.getLastTimestamp() + ")")
                .orElse("the request was cancelled or replaced");
    }

    <T extends HasMetadata> List<T> labelled(Class<T> kind, Map<String, String> labels) {
        return client.resources(kind)
                .inNamespace(namespace)
                .withLabels(labels)
                .list()
                .getItems();
    }

    PodResource pod(String node) {
        return client.pods().inNamespace(namespace).withName(node);
    }

    /// Fetches a data node's metrics through the API server's pod proxy, which needs no Redis password.
    ///
    /// @throws KubernetesClientException if the data node does not respond, or the user lacks permission
    Optional<String> metrics(String node) {
        try {
            return Optional.ofNullable(client.raw(
                    "/api/v1/namespaces/" + namespace + "/pods/" + node + ":" + NodePorts.ADMIN + "/proxy/metrics"));
        } catch (KubernetesClientException failed) {
            // For a pod without an IP address, the API server's error is "address not allowed".
            throw phase(node)
                    .filter(phase -> !phase.equals("Running"))
                    .map(phase -> new KubernetesClientException("its pod is " + phase))
                    .orElse(failed);
        }
    }

    /// Empty if the pod cannot be read.
    private Optional<String> phase(String node) {
        try {
            return Optional.ofNullable(pod(node).get()).map(Pod::getStatus).map(PodStatus::getPhase);
        } catch (KubernetesClientException _) {
            return Optional.empty();
        }
    }
}
