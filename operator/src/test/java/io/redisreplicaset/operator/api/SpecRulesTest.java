package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import io.redisreplicaset.operator.api.SpecReader.UnknownField;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SpecRulesTest {
    @TestFactory
    Stream<DynamicTest> a_valid_spec_is_accepted() {
        return SpecCases.valid().stream()
                .map(c -> dynamicTest(c.title(), () -> assertThat(problems(c)).isEmpty()));
    }

    @TestFactory
    Stream<DynamicTest> an_invalid_spec_is_rejected() {
        return SpecCases.invalid().stream()
                .map(c -> dynamicTest(c.title(), () -> {
                    List<Problem> problems = problems(c);
                    assertThat(problems).hasSize(1);
                    Problem problem = problems.getFirst();
                    assertThat(problem.field()).startsWith(c.field());
                    assertThat(problem.wanted()).isNotBlank();
                    assertThat(problem.got()).isNotBlank();
                }));
    }

    @TestFactory
    Stream<DynamicTest> a_spec_update_is_rejected_only_if_it_breaks_a_transition_rule() {
        return SpecCases.changes().stream()
                .map(c -> dynamicTest(c.title(), () -> {
                    List<Problem> problems = SpecRules.problems(spec(c.to()), spec(c.from()));
                    if (c.field() == null) {
                        assertThat(problems).isEmpty();
                    } else {
                        assertThat(problems).extracting(Problem::field).containsExactly(c.field());
                    }
                }));
    }

    @Test
    void linearizable_reads_are_rejected_with_async_durability() {
        String config = "config: {linearizable-reads: 'yes'}";

        assertThat(SpecRules.problems(spec(SpecYaml.tree(config + "\ndurability: Quorum")), null))
                .isEmpty();
        assertThat(SpecRules.problems(spec(SpecYaml.tree(config)), null))
                .extracting(Problem::sentence)
                .containsExactly("spec.config[linearizable-reads]: expected no, or spec.durability Quorum or"
                        + " QuorumFsync, got yes with Async");
    }

    @Test
    void reports_all_problems_and_not_only_the_first() {
        RedisReplicaSetSpec spec = spec(SpecYaml.tree("""
                replicas: 12
                durability: Quorum
                failover: {detectionTimeoutMillis: 1, isolationTimeoutMillis: 2}
                persistence: {enabled: true}
                config: {port: "1", dir: /x}
                """));

        assertThat(SpecRules.problems(spec, null))
                .extracting(Problem::sentence)
                .containsExactly(
                        "spec.replicas: expected 1 to 9, got 12",
                        "spec.failover.detectionTimeoutMillis: expected 200 to 60000, got 1",
                        "spec.failover.isolationTimeoutMillis: expected 200 to 60000, got 2",
                        "spec.persistence.size: expected a size, for example 10Gi, got nothing",
                        "spec.config[port]: expected a key that the operator does not own, got 'port'",
                        "spec.config[dir]: expected a key that the operator does not own, got 'dir'");
    }

    /// The API server cannot iterate over `spec.config`, so only the operator refuses these.
    @ParameterizedTest
    @ValueSource(strings = {"PORT", "--port", "tls-of-tomorrow"})
    void refuses_a_malformed_or_reserved_config_key(String key) {
        assertThat(SpecRules.problems(SpecYaml.spec("config: {'" + key + "': 7000}"), null))
                .extracting(Problem::field)
                .containsExactly("spec.config[" + key + "]");
    }

    @Test
    void refuses_the_label_that_makes_kube_proxy_ignore_a_service() {
        RedisReplicaSetSpec spec = SpecYaml.spec("""
                inheritedMetadata: {labels: {service.kubernetes.io/headless: ""}}
                services: {replicas: {labels: {service.kubernetes.io/headless: "true"}}}
                podLabels: {service.kubernetes.io/headless: ""}
                """);

        assertThat(SpecRules.problems(spec, null))
                .extracting(Problem::field)
                .containsExactlyInAnyOrder(
                        "spec.inheritedMetadata.labels[service.kubernetes.io/headless]",
                        "spec.services.replicas.labels[service.kubernetes.io/headless]");
    }

    @Test
    void transition_rules_are_skipped_if_the_old_spec_is_unparsable() {
        RedisReplicaSetSpec unreadable = spec(SpecYaml.tree("durability: Tomorrow"));
        RedisReplicaSetSpec now = spec(SpecYaml.tree("persistence: {enabled: true, size: 1Gi}"));

        assertThat(SpecRules.problems(now, unreadable)).isEmpty();
    }

    private static List<Problem> problems(SpecCases.Case c) {
        List<Problem> all = new ArrayList<>(SpecRules.nameProblems(c.setName()));
        all.addAll(SpecRules.problems(spec(c.spec()), null));
        return all;
    }

    private static RedisReplicaSetSpec spec(JsonNode written) {
        return SpecReader.read(written, UnknownField.REFUSE);
    }
}
