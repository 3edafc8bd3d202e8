package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Each test starts with a pod of a set of three.
final class LeftoverIsolationTest {
    private static final String IMAGE = "image";

    private final RedisReplicaSet three = SpecYaml.set("cache", "replicas: 3");
    private final Pod pod = NodePods.pod(three, 0, NodeRole.MASTER, IMAGE, TlsSetup.wantedBy(three.getSpec()));

    private Optional<String> revisionFor(String yaml) {
        RedisReplicaSetSpec spec = SpecYaml.spec(yaml);
        return LeftoverIsolation.revisionFor(pod, spec, IMAGE, TlsSetup.wantedBy(spec));
    }

    @Test
    void a_scale_down_to_one_keeps_the_pod_unless_another_setting_has_changed() {
        assertThat(revisionFor("replicas: 1")).contains(PodRevision.of(SpecYaml.spec("replicas: 1"), IMAGE));
        assertThat(revisionFor("{replicas: 1, nodeSelector: {disk: ssd}}")).isEmpty();
        assertThat(revisionFor("replicas: 3")).isEmpty();
    }

    @Test
    void a_kept_pod_is_replaced_once_its_setting_would_take_effect() {
        String kept = revisionFor("replicas: 1").orElseThrow();
        pod.getMetadata().getLabels().put(Labels.REVISION, kept);

        assertThat(revisionFor("replicas: 1")).isEmpty();
        assertThat(revisionFor("replicas: 2")).isEmpty();
        assertThat(revisionFor("{replicas: 3, failover: {isolation: KeepWriting}}"))
                .contains(PodRevision.of(three.getSpec(), IMAGE));
    }
}
