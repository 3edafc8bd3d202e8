package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.desired.NodePorts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The replica set named on the command line, and the Kubernetes client for accessing it.
record NamedSet(KubernetesClient client, String namespace, String name) implements AutoCloseable {
    Resource<RedisReplicaSet> resource() {
        return client.resources(RedisReplicaSet.class).inNamespace(namespace).withName(name);
    }

    RedisReplicaSet read() throws PluginException {
        RedisReplicaSet set;
        try {
            set = resource().get();
        } catch (KubernetesClientException failed) {
            if (failed.getStatus() != null) {
                throw failed;
            }
            throw new PluginException("no answer from the cluster at " + client.getMasterUrl() + " ("
                    + PluginException.messageOf(failed) + "): does `kubectl get pods` work?");
        }
        if (set == null && sharded().isPresent()) {
            throw new PluginException(name + " is a RedisShardedSet: name one of the shards that `status` lists");
        }
        if (set == null) {
            throw new PluginException("there is no RedisReplicaSet " + name + " in the namespace " + namespace);
        }
        return set;
    }

    /// Returns the sharded set of this name, unless a replica set has the name. Empty after any error, which is
    /// either a missing permission for sharded sets or one that [#read] reports.
    Optional<RedisShardedSet> sharded() {
        try {
            var sets = client.resources(RedisShardedSet.class).inNamespace(namespace);
            return Optional.ofNullable(sets.withName(name).get())
                    .filter(_ -> resource().get() == null);
        } catch (KubernetesClientException _) {
            return Optional.empty();
        }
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

    /// Sets all the annotations in one patch. A null value removes the annotation.
    void annotate(Map<String, ? extends @Nullable String> annotations) {
        annotate(resource(), annotations);
    }

    void annotate(Resource<?> target, Map<String, ? extends @Nullable String> annotations) {
        var patch = Map.of("metadata", Map.of("annotations", annotations));
        target.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                client.getKubernetesSerialization().asJson(patch));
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
        return Optional.ofNullable(client.raw(
                "/api/v1/namespaces/" + namespace + "/pods/" + node + ":" + NodePorts.ADMIN + "/proxy/metrics"));
    }

    static void checkNode(RedisReplicaSet set, String what, String node) throws PluginException {
        List<String> nodes =
                set.getStatus().nodes().stream().map(DataNodeStatus::name).toList();
        if (!nodes.contains(node)) {
            throw new PluginException(what + ": expected one of " + nodes + ", got " + node);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
