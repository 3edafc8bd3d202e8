package io.redisreplicaset.operator.reconcile.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.NodeVolumes;
import org.junit.jupiter.api.Test;

final class PvcReconcilerTest {
    @Test
    void an_up_to_date_pvc_is_left_alone() {
        assertThat(PvcReconciler.difference(pvcWith("size: 1Gi"), pvcWith("size: 1024Mi")))
                .isEmpty();
    }

    @Test
    void a_pvc_with_reclaim_policy_delete_gets_an_owner_reference() {
        assertThat(PvcReconciler.difference(pvcWith("size: 1Gi, reclaimPolicy: Delete"), pvcWith("size: 1Gi")))
                .containsOnlyKeys("metadata");
    }

    private static PersistentVolumeClaim pvcWith(String persistence) {
        return NodeVolumes.pvc(SpecYaml.set("cache", "persistence: {enabled: true, " + persistence + "}"), 0)
                .orElseThrow();
    }
}
