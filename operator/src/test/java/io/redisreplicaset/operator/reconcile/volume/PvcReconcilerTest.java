package io.redisreplicaset.operator.reconcile.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.NodeVolumes;
import org.junit.jupiter.api.Test;

final class PvcReconcilerTest {
    @Test
    void a_claim_as_it_should_be_is_left_alone() {
        assertThat(PvcReconciler.difference(claim("size: 1Gi"), claim("size: 1024Mi")))
                .isEmpty();
    }

    @Test
    void a_claim_that_is_to_go_with_the_set_gets_its_owner() {
        assertThat(PvcReconciler.difference(claim("size: 1Gi, reclaimPolicy: Delete"), claim("size: 1Gi")))
                .containsOnlyKeys("metadata");
    }

    private static PersistentVolumeClaim claim(String persistence) {
        return NodeVolumes.pvc(SpecYaml.set("cache", "persistence: {enabled: true, " + persistence + "}"), 0)
                .orElseThrow();
    }
}
