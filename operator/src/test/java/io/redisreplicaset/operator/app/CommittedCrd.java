package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Reads and installs the CRDs that are committed in this repository.
final class CommittedCrd {
    /// The last apply of each CRD, by its UID. Repeating one would cost more than a second of CPU time.
    private static final Map<String, Applied> APPLIED = new ConcurrentHashMap<>();

    private record Applied(JsonNode crd, long generation) {}

    private CommittedCrd() {}

    static JsonNode read() {
        return read("redisreplicasets");
    }

    private static JsonNode read(String plural) {
        try {
            return new YAMLMapper().readTree(new CommittedFile("crds/" + plural + ".redisreplicaset.io.yaml").text());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the CRD without CEL rules, to simulate an old API server or rules that were added later.
    static JsonNode withoutRules() {
        JsonNode crd = read();
        for (JsonNode parent : crd.findParents("x-kubernetes-validations")) {
            ((ObjectNode) parent).remove("x-kubernetes-validations");
        }
        return crd;
    }

    /// Installs `crd` and the backup CRD, without which the operator does not start.
    static void apply(KubernetesClient client, JsonNode crd) {
        apply(client, crd, RedisReplicaSet.class);
        apply(client, read("redisreplicasetbackups"), RedisReplicaSetBackup.class);
    }

    static void applySharded(KubernetesClient client) {
        apply(client, read("redisshardedsets"), RedisShardedSet.class);
    }

    private static void apply(KubernetesClient client, JsonNode crd, Class<? extends HasMetadata> kind) {
        if (!isInstalled(client, crd)) {
            ObjectMeta result = client.resource(new ObjectMapper().convertValue(crd, CustomResourceDefinition.class))
                    .forceConflicts()
                    .serverSideApply()
                    .getMetadata();
            APPLIED.put(result.getUid(), new Applied(crd.deepCopy(), result.getGeneration()));
        }
        await().atMost(OperatedSet.TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(client.resources(kind)
                                .inNamespace("default")
                                .list()
                                .getItems())
                        .isNotNull());
    }

    private static boolean isInstalled(KubernetesClient client, JsonNode crd) {
        GenericKubernetesResource present = client.genericKubernetesResources(
                        ResourceDefinitionContext.fromResourceType(CustomResourceDefinition.class))
                .withName(crd.at("/metadata/name").asText())
                .get();
        return present != null
                && new Applied(crd, present.getMetadata().getGeneration())
                        .equals(APPLIED.get(present.getMetadata().getUid()));
    }
}
