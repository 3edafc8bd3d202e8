package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Reads and installs the CRDs that are committed in this repository.
final class CommittedCrd {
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
        client.resource(new ObjectMapper().convertValue(crd, CustomResourceDefinition.class))
                .forceConflicts()
                .serverSideApply();
        await().atMost(OperatedSet.TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(client.resources(kind)
                                .inNamespace("default")
                                .list()
                                .getItems())
                        .isNotNull());
    }
}
