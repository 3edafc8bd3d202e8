package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.redisreplicaset.operator.api.SpecYaml;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

final class PodRevisionTest {
    private static final String FULL = """
            image: mine
            durability: Quorum
            failover: {detectionTimeoutMillis: 700, isolation: CloseWrites, isolationTimeoutMillis: 500}
            persistence: {enabled: true, size: 1Gi}
            config: {maxmemory: 1gb, transport: nio}
            auth: {secretRef: {name: mine}}
            resources: {requests: {cpu: 500m}, limits: {memory: 1Gi}}
            nodeSelector: {disk: ssd}
            tolerations: [{key: dedicated, operator: Exists, tolerationSeconds: 5}]
            affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}}
            terminationGracePeriodSeconds: 60
            """;

    /// These hashes are pinned because the pods of running sets carry them. Changing one restarts every data node
    /// of every set, so it must be deliberate.
    @Test
    void an_upgrade_of_the_operator_restarts_no_pod() {
        assertThat(PodRevision.of(SpecYaml.spec("{}"), "image")).isEqualTo("55415f69c7");
        assertThat(PodRevision.of(SpecYaml.spec(FULL), "image")).isEqualTo("219462506a");
    }

    @TestFactory
    Stream<DynamicTest> a_spec_change_that_needs_a_restart_changes_the_revision() {
        return Stream.of(
                        "durability: Quorum",
                        "failover: {detectionTimeoutMillis: 700}",
                        "failover: {isolation: KeepWriting}",
                        "failover: {isolationTimeoutMillis: 500}",
                        "failover: {busyTimeoutMillis: 60000}",
                        "config: {transport: nio}",
                        "auth: {secretRef: {name: mine}}",
                        "resources: {limits: {memory: 1Gi}}",
                        "resources: {requests: {memory: 1Gi}}",
                        "nodeSelector: {disk: ssd}",
                        "tolerations: [{key: dedicated}]",
                        "affinity: {nodeAffinity: {}}",
                        "terminationGracePeriodSeconds: 60")
                .map(spec -> dynamicTest(
                        spec,
                        () -> assertThat(PodRevision.of(SpecYaml.spec(spec), "image"))
                                .isNotEqualTo(PodRevision.of(SpecYaml.spec("{}"), "image"))));
    }

    @Test
    void a_different_image_changes_the_revision() {
        assertThat(PodRevision.of(SpecYaml.spec("{}"), "node:2"))
                .isNotEqualTo(PodRevision.of(SpecYaml.spec("{}"), "node:1"));
    }

    @TestFactory
    Stream<DynamicTest> a_spec_change_that_needs_no_restart_keeps_the_revision() {
        return Map.of(
                        "replicas: 5", "{}",
                        "topology: {type: Chain}", "{}",
                        "failover: {enabled: false}", "{}",
                        "imagePullPolicy: Always", "{}",
                        "podLabels: {team: a}", "{}",
                        "podAnnotations: {note: a}", "{}",
                        "paused: true", "{}",
                        "resources: {limits: {memory: 1Gi}}", "resources: {limits: {memory: 1024Mi}}",
                        "persistence: {enabled: true, size: 1Gi}", "persistence: {enabled: true, size: 2Gi}",
                        "config: {databases: x, transport: z, hz: a}", "config: {transport: z, databases: x}")
                .entrySet()
                .stream()
                .map(pair -> dynamicTest(
                        pair.getKey(),
                        () -> assertThat(PodRevision.of(SpecYaml.spec(pair.getKey()), "image"))
                                .isEqualTo(PodRevision.of(SpecYaml.spec(pair.getValue()), "image"))));
    }

    @Test
    void scaling_changes_the_revision_if_it_changes_the_default_isolation_mode() {
        // The default isolation differs below three nodes, so scaling across that limit must replace the pods.
        assertThat(PodRevision.of(SpecYaml.spec("replicas: 2"), "image"))
                .isNotEqualTo(PodRevision.of(SpecYaml.spec("replicas: 3"), "image"));
        assertThat(PodRevision.of(SpecYaml.spec("{replicas: 2, failover: {isolation: KeepWriting}}"), "image"))
                .isEqualTo(PodRevision.of(SpecYaml.spec("{replicas: 3, failover: {isolation: KeepWriting}}"), "image"));
    }

    @Test
    void a_config_value_containing_separators_does_not_collide_with_the_revision_of_two_entries() {
        assertThat(PodRevision.of(SpecYaml.spec("config: {databases: \"1 config/transport 1 2\"}"), "image"))
                .isNotEqualTo(PodRevision.of(SpecYaml.spec("config: {databases: \"1\", transport: \"2\"}"), "image"));
    }
}
