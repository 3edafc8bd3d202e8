package io.redisreplicaset.operator.reconcile.informer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PodDeduplicatorTest {
    @Test
    void equal_parts_of_cached_pods_share_one_instance_without_changing_the_pods() {
        List<Pod> pods = List.of(pod("data"), pod("data"), pod("other"));

        pods.forEach(new PodDeduplicator()::deduplicate);

        assertThat(pods).containsExactly(pod("data"), pod("data"), pod("other"));
        assertThat(pods.get(1).getSpec().getVolumes())
                .isSameAs(pods.get(0).getSpec().getVolumes());
    }

    private static Pod pod(String volume) {
        return new PodBuilder()
                .withNewSpec()
                .addNewVolume()
                .withName(volume)
                .endVolume()
                .addNewContainer()
                .addNewVolumeMount()
                .withName(volume)
                .endVolumeMount()
                .endContainer()
                .endSpec()
                .build();
    }
}
