package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.SpecReader.UnknownField;
import org.junit.jupiter.api.Test;

final class SpecReaderTest {
    private final KubernetesSerialization serialization = new KubernetesSerialization();

    @Test
    void omitted_fields_get_the_schema_defaults() {
        RedisReplicaSetSpec spec = RedisReplicaSetSpec.defaults();

        assertThat(spec.replicas()).isEqualTo(3);
        assertThat(spec.durability()).isEqualTo(Durability.ASYNC);
        assertThat(spec.topology().type()).isEqualTo(TopologyType.STAR);
        assertThat(spec.failover().enabled()).isTrue();
        assertThat(spec.failover().detectionTimeoutMillis()).isEqualTo(2000);
        assertThat(spec.persistence().enabled()).isFalse();
        assertThat(spec.persistence().reclaimPolicy()).isEqualTo(ReclaimPolicy.RETAIN);
        assertThat(spec.terminationGracePeriodSeconds()).isEqualTo(30);
        assertThat(spec.unreadable()).isEmpty();
    }

    @Test
    void setting_one_nested_field_keeps_the_defaults_of_its_siblings() {
        RedisReplicaSetSpec spec = SpecYaml.spec("failover: {isolation: KeepWriting}");

        assertThat(spec.failover().enabled()).isTrue();
        assertThat(spec.failover().detectionTimeoutMillis()).isEqualTo(2000);
    }

    @Test
    void isolation_defaults_to_close_writes_with_three_or_more_replicas() {
        assertThat(SpecYaml.spec("replicas: 2").isolation()).isEqualTo(Isolation.KEEP_WRITING);
        assertThat(SpecYaml.spec("replicas: 3").isolation()).isEqualTo(Isolation.CLOSE_WRITES);
        assertThat(SpecYaml.spec("{replicas: 2, failover: {isolation: CloseWrites}}")
                        .isolation())
                .isEqualTo(Isolation.CLOSE_WRITES);
        assertThat(SpecYaml.spec("{replicas: 5, failover: {isolation: KeepWriting}}")
                        .isolation())
                .isEqualTo(Isolation.KEEP_WRITING);
    }

    @Test
    void the_isolation_timeout_defaults_to_the_detection_timeout() {
        assertThat(SpecYaml.spec("failover: {detectionTimeoutMillis: 700}").isolationTimeoutMillis())
                .isEqualTo(700);
        assertThat(SpecYaml.spec("failover: {detectionTimeoutMillis: 700, isolationTimeoutMillis: 300}")
                        .isolationTimeoutMillis())
                .isEqualTo(300);
    }

    @Test
    void the_key_of_a_secret_ref_defaults_to_password() {
        assertThat(SpecYaml.spec("auth: {secretRef: {name: mine}}").passwordSecret())
                .isEqualTo(new AuthSpec.SecretRef("mine", "password"));
    }

    @Test
    void an_unknown_enum_value_is_reported_without_an_exception() {
        RedisReplicaSet set = serialization.unmarshal("""
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisReplicaSet
                metadata: {name: cache}
                spec: {replicas: 5, durability: Everywhere}
                """, RedisReplicaSet.class);

        assertThat(set.getMetadata().getName()).isEqualTo("cache");
        assertThat(SpecRules.problems(set, null))
                .extracting(Problem::sentence)
                .containsExactly("spec.durability: expected one of Async, Quorum, QuorumFsync, got \"Everywhere\"");
    }

    @Test
    void an_unparsable_spec_keeps_its_paused_field() {
        JsonNode paused = SpecYaml.tree("{paused: true, durability: Everywhere}");
        JsonNode notPaused = SpecYaml.tree("{durability: Everywhere}");

        assertThat(SpecReader.read(paused, UnknownField.IGNORE).paused()).isTrue();
        assertThat(SpecReader.read(notPaused, UnknownField.IGNORE).paused()).isFalse();
    }

    @Test
    void an_unknown_field_from_another_release_is_ignored() {
        RedisReplicaSet set = serialization.unmarshal("""
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisReplicaSet
                metadata: {name: cache}
                spec: {replicas: 5, tomorrow: 1, failover: {tomorrow: [2]}}
                tomorrow: 3
                """, RedisReplicaSet.class);

        assertThat(set.getSpec().replicas()).isEqualTo(5);
        assertThat(SpecRules.problems(set, null)).isEmpty();
    }

    @Test
    void a_set_without_a_spec_has_the_defaults() {
        String set = "apiVersion: redisreplicaset.io/v1alpha1\nkind: RedisReplicaSet\n";

        assertThat(serialization.unmarshal(set, RedisReplicaSet.class).getSpec())
                .isEqualTo(RedisReplicaSetSpec.defaults());
        assertThat(serialization
                        .unmarshal(set + "spec: null\n", RedisReplicaSet.class)
                        .getSpec())
                .isEqualTo(RedisReplicaSetSpec.defaults());
    }

    @Test
    void a_spec_round_trips() {
        for (SpecCases.Case c : SpecCases.valid()) {
            RedisReplicaSetSpec spec = SpecReader.read(c.spec(), UnknownField.REFUSE);
            String json = serialization.asJson(spec);

            assertThat(serialization.unmarshal(json, RedisReplicaSetSpec.class))
                    .as(c.title())
                    .isEqualTo(spec);
            assertThat(json).as(c.title()).doesNotContain("unreadable", "null");
        }
    }

    @Test
    void a_spec_that_is_not_a_map_is_reported() {
        JsonNode list = SpecYaml.tree("[1, 2]");

        assertThat(SpecReader.read(list, UnknownField.IGNORE).unreadable())
                .containsExactly(new Problem("spec", "a map", "[1,2]"));
    }
}
