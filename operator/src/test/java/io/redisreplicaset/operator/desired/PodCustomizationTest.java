package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecRules;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PodCustomizationTest {
    private static String revision(String spec) {
        return PodRevision.of(SpecYaml.spec(spec), "node:1");
    }

    @Test
    void only_fields_that_affect_the_pod_change_the_revision() {
        assertThat(List.of(
                        "topology: {type: Tree, maxFanOut: 3}",
                        "update: {master: Supervised}",
                        "services: {type: NodePort}",
                        "networkPolicy: {enabled: true}",
                        "hibernated: true",
                        "podTemplate: {}"))
                .allMatch(spec -> revision(spec).equals(revision("{}")));
        assertThat(Stream.of(
                                "{}",
                                "topology: {zoneSpread: Preferred}",
                                "topology: {zoneSpread: Required}",
                                "podTemplate: {priorityClassName: a}",
                                "podTemplate: {containers: [{name: a, image: b}]}",
                                "podTemplate: {containers: [{name: a, image: b, args: [c]}]}",
                                "podTemplate: {env: [{name: a, value: b}]}",
                                "podTemplate: {imagePullSecrets: [a]}")
                        .map(PodCustomizationTest::revision))
                .doesNotHaveDuplicates();
    }

    @Test
    void overrides_reach_the_pod() {
        RedisReplicaSet set = SpecYaml.set(
                "cache",
                "podTemplate: {priorityClassName: a, runtimeClassName: b, schedulerName: c, imagePullSecrets: [d]}");

        PodSpec pod = SampleObjectsTest.pod(set, 0, NodeRole.REPLICA, "node:1").getSpec();

        assertThat(List.of(
                        pod.getPriorityClassName(),
                        pod.getRuntimeClassName(),
                        pod.getSchedulerName(),
                        pod.getImagePullSecrets().getFirst().getName()))
                .containsExactly("a", "b", "c", "d");
    }

    @Test
    void a_sidecar_that_sets_run_as_user_keeps_the_restricted_security_context() {
        RedisReplicaSet set = SpecYaml.set(
                "cache", "podTemplate: {containers: [{name: a, image: a, securityContext: {runAsUser: 1000}}]}");

        var rights = SampleObjectsTest.pod(set, 0, NodeRole.REPLICA, "node:1")
                .getSpec()
                .getContainers()
                .getLast()
                .getSecurityContext();

        assertThat(rights.getRunAsUser()).isEqualTo(1000);
        assertThat(rights.getAllowPrivilegeEscalation()).isFalse();
        assertThat(rights.getCapabilities().getDrop()).containsExactly("ALL");
    }

    @Test
    void a_privileged_setting_is_rejected_with_the_field_name() {
        String spec = "podTemplate: {containers: [{name: a, image: a, securityContext: {runAsUser: 0}}]}";

        assertThat(SpecRules.problems(SpecYaml.spec(spec), null))
                .extracting(problem -> problem.sentence())
                .containsExactly("spec.podTemplate.containers[a].securityContext.runAsUser: expected a non-root "
                        + "user, got 0");
    }

    @Test
    void a_grace_period_that_is_too_short_for_the_final_save_causes_a_warning() {
        String large = "persistence: {enabled: true, size: 20Gi}\nresources: {limits: {memory: 8Gi}}\n";

        assertThat(GracePeriod.warning(SpecYaml.spec(large)).orElseThrow()).contains("expected 144 ", "got 30");
        assertThat(GracePeriod.warning(SpecYaml.spec(large + "terminationGracePeriodSeconds: 144")))
                .isEmpty();
        assertThat(GracePeriod.warning(SpecYaml.spec(large + "config: {maxmemory: 6GB}"))
                        .orElseThrow())
                .contains("expected 132 ", "6144 MiB");
        assertThat(GracePeriod.warning(SpecYaml.spec(large + "config: {maxmemory: 20GB}"))
                        .orElseThrow())
                .contains("6743 MiB");
    }

    /// The validation rules cannot see the pod builder, so each volume, port or variable that is added to the pod
    /// must also be added to the rules.
    @Test
    void a_pod_template_may_not_reuse_names_or_paths_that_the_operator_sets() {
        RedisReplicaSet set = SpecYaml.set("cache", "{tls: {}, resources: {limits: {memory: 1Gi}}}");
        PodSpec pod = SampleObjectsTest.pod(set, 0, NodeRole.REPLICA, "node:1").getSpec();
        Container node = pod.getContainers().getFirst();

        assertThat(Stream.of(
                                Stream.of("containers: [{name: " + node.getName() + ", image: a}]"),
                                pod.getVolumes().stream().map(volume -> "volumes: [{name: " + volume.getName() + "}]"),
                                node.getEnv().stream().map(variable -> "env: [{name: " + variable.getName() + "}]"),
                                node.getPorts().stream()
                                        .map(port -> "containers: [{name: a, image: a, ports: [{containerPort: "
                                                + port.getContainerPort() + "}]}]"),
                                node.getVolumeMounts().stream()
                                        .map(mount -> "volumes: [{name: a}], volumeMounts: [{name: a, mountPath: "
                                                + mount.getMountPath() + "}]"))
                        .flatMap(templates -> templates))
                .allSatisfy(template -> assertThat(
                                SpecRules.problems(SpecYaml.spec("podTemplate: {" + template + "}"), null))
                        .as(template)
                        .hasSize(1));
    }
}
