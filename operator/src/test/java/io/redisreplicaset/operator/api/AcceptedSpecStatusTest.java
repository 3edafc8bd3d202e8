package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AcceptedSpecStatusTest {
    private static RedisReplicaSet set(long generation, String spec) {
        return new KubernetesSerialization().unmarshal("""
                        apiVersion: redisreplicaset.io/v1alpha1
                        kind: RedisReplicaSet
                        metadata: {name: orders, generation: %d}
                        spec: %s
                        """.formatted(generation, spec), RedisReplicaSet.class);
    }

    @Test
    void the_last_accepted_spec_is_used_while_the_current_one_is_invalid() {
        RedisReplicaSet valid = set(4, """
                {replicas: 5, durability: Quorum, config: {timeout: "300"}, persistence: {enabled: true, size: 1Gi},
                 resources: {limits: {memory: 1Gi}}, tolerations: [{key: a, operator: Exists}], tls: {enabled: true},
                 podTemplate: {env: [{name: A, value: ""}]}}""");

        RedisReplicaSet recalled = AcceptedSpecStatus.of(valid)
                .orElseThrow()
                .applyTo(set(5, "{replicas: many}"))
                .orElseThrow();

        assertThat(recalled.getSpec()).isEqualTo(valid.getSpec());
        assertThat(recalled.getMetadata().getGeneration()).isEqualTo(4);
    }

    @Test
    void the_serialized_spec_does_not_depend_on_key_order() {
        assertThat(AcceptedSpecStatus.of(set(1, "{podLabels: {a: x, b: x, c: x}}")))
                .isEqualTo(AcceptedSpecStatus.of(set(1, "{podLabels: {c: x, a: x, b: x}}")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[]", "{\"replicas\": -1}", "{\"durability\": \"OfALaterRelease\"}"})
    void a_stored_spec_that_this_release_rejects_is_not_used(String json) {
        assertThat(new AcceptedSpecStatus(1, json).applyTo(set(2, "{}"))).isEmpty();
    }

    @Test
    void a_spec_above_the_size_limit_is_not_stored() {
        String large = "x".repeat(AcceptedSpecStatus.MAX_CHARS);

        assertThat(AcceptedSpecStatus.of(set(1, "{podAnnotations: {a: " + large + "}}")))
                .isEmpty();
    }
}
