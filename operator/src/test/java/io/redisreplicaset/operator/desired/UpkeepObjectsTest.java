package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class UpkeepObjectsTest {
    private static String revision(String spec) {
        return PodRevision.of(SpecYaml.spec(spec), "node:1");
    }

    @Test
    void only_what_stands_in_a_pod_makes_another_revision() {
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
                                "podTemplate: {imagePullSecrets: [a]}")
                        .map(UpkeepObjectsTest::revision))
                .doesNotHaveDuplicates();
    }

    @Test
    void overrides_reach_the_pod() {
        RedisReplicaSet set = SpecYaml.set(
                "cache",
                "podTemplate: {priorityClassName: a, runtimeClassName: b, schedulerName: c, imagePullSecrets: [d]}");

        PodSpec pod = NodePods.pod(set, 0, NodeRole.REPLICA, "node:1").getSpec();

        assertThat(List.of(
                        pod.getPriorityClassName(),
                        pod.getRuntimeClassName(),
                        pod.getSchedulerName(),
                        pod.getImagePullSecrets().getFirst().getName()))
                .containsExactly("a", "b", "c", "d");
    }

    @Test
    void a_grace_period_that_is_too_short_for_the_last_save_is_told() {
        String large = "persistence: {enabled: true, size: 20Gi}\nresources: {limits: {memory: 8Gi}}\n";

        assertThat(GracePeriod.warning(SpecYaml.spec(large)).orElseThrow()).contains("wanted 91 ", "got 30");
        assertThat(GracePeriod.warning(SpecYaml.spec(large + "terminationGracePeriodSeconds: 91")))
                .isEmpty();
    }
}
