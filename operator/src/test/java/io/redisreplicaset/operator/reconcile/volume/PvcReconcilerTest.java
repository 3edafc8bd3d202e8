package io.redisreplicaset.operator.reconcile.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.DesiredObjects;
import io.redisreplicaset.operator.desired.Labels;
import java.util.Map;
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

    @Test
    void the_pvc_of_an_adopted_set_gets_the_label_of_its_sharded_set() {
        var shard = SpecYaml.set("cache", "{persistence: {enabled: true, size: 1Gi}, shard: {of: orders, index: 0}}");

        assertThat(PvcReconciler.difference(DesiredObjects.pvc(shard, 0).orElseThrow(), pvcWith("size: 1Gi")))
                .containsEntry("metadata", Map.of("labels", Map.of(Labels.SHARDED_SET, "orders")));
    }

    @Test
    void the_unfinished_restore_annotation_stays_on_a_shard_pvc_until_spec_bootstrap_is_removed() {
        String spec = "persistence: {enabled: true, size: 1Gi}, shard: {of: orders, index: 0}";
        var restoring = SpecYaml.set("cache", "{" + spec + ", bootstrap: {fromBackup: {name: b}}}");
        var restored = SpecYaml.set("cache", "{" + spec + "}");
        PersistentVolumeClaim marked = DesiredObjects.pvc(restoring, 0).orElseThrow();

        assertThat(PvcReconciler.difference(marked, marked)).isEmpty();
        assertThat(PvcReconciler.difference(DesiredObjects.pvc(restored, 0).orElseThrow(), marked))
                .hasToString("{metadata={annotations={redisreplicaset.io/unfinished-restore=null}}}");
    }

    private static PersistentVolumeClaim pvcWith(String persistence) {
        return DesiredObjects.pvc(SpecYaml.set("cache", "persistence: {enabled: true, " + persistence + "}"), 0)
                .orElseThrow();
    }
}
