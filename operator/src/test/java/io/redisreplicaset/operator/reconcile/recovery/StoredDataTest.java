package io.redisreplicaset.operator.reconcile.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.DesiredObjects;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodePods;
import io.redisreplicaset.operator.desired.SetIdentity;
import io.redisreplicaset.operator.desired.TlsSetup;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// How a set derives its identity and retained data from the PVCs and pods that carry its name.
final class StoredDataTest {
    private static final String VOLUMES = "persistence: {enabled: true, size: 1Gi}";
    private static final String BACKUP = "bootstrap: {fromBackup: {name: before}}";

    private final RedisReplicaSet vault = set(VOLUMES);

    @Test
    void a_running_set_that_lost_its_id_annotation_recovers_it_from_the_masters_pvc() {
        vault.setStatus(
                RedisReplicaSetStatus.empty().toBuilder().epoch(4).master("s-1").build());
        String uid = vault.getMetadata().getUid();

        assertThat(new StoredData(vault, List.of(pvc(uid, 0), pvc("old", 1)), List.of()).identity())
                .isEqualTo("old");
        assertThat(new StoredData(vault, List.of(pvc("old", 0), pvc(uid, 1)), List.of()).identity())
                .isEqualTo(uid);
    }

    @Test
    void without_a_known_master_a_set_id_is_recovered_only_if_pvcs_and_pods_agree() {
        String uid = vault.getMetadata().getUid();

        assertThat(new StoredData(vault, List.of(pvc("old", 0)), List.of(orphan("old", 2))).identity())
                .isEqualTo("old");
        assertThat(new StoredData(vault, List.of(pvc("old", 0)), List.of(orphan("other", 2))).identity())
                .isEqualTo(uid);
        assertThat(new StoredData(vault, List.of(pvc("old", 3)), List.of()).identity())
                .isEqualTo(uid);
    }

    @Test
    void only_pods_with_matching_labels_and_name_and_no_controller_are_orphans() {
        Pod ofDeletedSet = pod("old", 0);
        Pod unmanaged = orphan("old", 1);
        unmanaged.getMetadata().getLabels().remove(Labels.MANAGED_BY);
        Pod debugCopy = orphan("old", 2);
        debugCopy.getMetadata().setName("s-2-debug");
        Pod orphan = orphan("old", 2);

        assertThat(new StoredData(vault, List.of(), List.of(ofDeletedSet, unmanaged, debugCopy, orphan)).orphanedPods())
                .containsExactly(orphan);
    }

    @Test
    void a_set_without_persistence_inherits_the_set_id_of_orphaned_pods() {
        assertThat(inheritance(set("replicas: 3"), List.of(), orphan("old", 0)))
                .isEqualTo(new RetainedVolumes.Pods("old"));
        assertThat(inheritance(set("replicas: 3"), List.of(), orphan("old", 0), orphan("older", 1)))
                .isEqualTo(new RetainedVolumes.Mixed(Set.of("old", "older")));
    }

    @Test
    void the_set_id_is_read_from_pods_if_the_pvcs_lost_their_annotation() {
        PersistentVolumeClaim bare = pvc("old", 0);
        bare.getMetadata().setAnnotations(Map.of());

        assertThat(inheritance(vault, List.of(bare), orphan("old", 0))).isEqualTo(new RetainedVolumes.Volumes("old"));
    }

    @Test
    void a_pvc_with_an_ordinal_beyond_the_replica_count_blocks_startup_and_is_reported() {
        assertThat(why(inheritance(vault, List.of(pvc("old", 3))))).contains("data-s-3", "raise spec.replicas");
    }

    @Test
    void retained_pvcs_take_precedence_over_spec_bootstrap_only_if_they_include_ordinal_0() {
        RedisReplicaSet restored = set(VOLUMES + ", " + BACKUP);

        assertThat(why(inheritance(restored, List.of(pvc("old", 2))))).contains("data-s-2", "remove spec.bootstrap");
        assertThat(inheritance(restored, List.of(pvc("old", 0)))).isEqualTo(new RetainedVolumes.Volumes("old"));
    }

    @Test
    void a_restored_set_without_pvcs_needs_approval_or_a_backup() {
        vault.getMetadata().setAnnotations(Map.of(SetIdentity.ANNOTATION, "old"));
        assertThat(why(inheritance(vault, List.of()))).contains("allow-data-loss=0");

        vault.setSpec(set(VOLUMES + ", " + BACKUP).getSpec());
        assertThat(inheritance(vault, List.of())).isEqualTo(new RetainedVolumes.StaleIdentity());

        vault.setSpec(set(VOLUMES).getSpec());
        vault.getMetadata()
                .setAnnotations(Map.of(SetIdentity.ANNOTATION, "old", "redisreplicaset.io/allow-data-loss", "0"));
        assertThat(inheritance(vault, List.of())).isEqualTo(new RetainedVolumes.StaleIdentity());
    }

    @Test
    void orphaned_secrets_without_pvcs_block_startup_unless_a_bootstrap_backup_is_set() {
        assertThat(why(RetainedVolumes.of(new StoredData(vault, List.of(), List.of()), true)))
                .contains("none of its PVCs");
        assertThat(RetainedVolumes.of(new StoredData(set(VOLUMES + ", " + BACKUP), List.of(), List.of()), true))
                .isEqualTo(new RetainedVolumes.Nothing());
    }

    @Test
    void pvcs_that_are_deleted_with_their_set_are_not_inherited() {
        RedisReplicaSet deleted = set("persistence: {enabled: true, size: 1Gi, reclaimPolicy: Delete}");
        deleted.getMetadata().setUid("old");

        assertThat(inheritance(vault, List.of(DesiredObjects.pvc(deleted, 0).orElseThrow())))
                .isEqualTo(new RetainedVolumes.Garbage(List.of("data-s-0")));
    }

    @Test
    void a_pod_is_being_restored_until_veleros_init_container_has_ended() {
        Pod restoring = orphan("old", 0)
                .edit()
                .editSpec()
                .addNewInitContainer()
                .withName("restore-wait")
                .endInitContainer()
                .endSpec()
                .build();
        Pod restored = restoring
                .edit()
                .withNewStatus()
                .addNewInitContainerStatus()
                .withName("restore-wait")
                .withReady(true)
                .endInitContainerStatus()
                .endStatus()
                .build();

        assertThat(List.of(orphan("old", 0), restoring, restored))
                .filteredOn(SetRecovery::isBeingRestored)
                .containsExactly(restoring);
    }

    private static String why(RetainedVolumes inheritance) {
        assertThat(inheritance).isInstanceOf(RetainedVolumes.Blocked.class);
        return ((RetainedVolumes.Blocked) inheritance).why();
    }

    private static RetainedVolumes inheritance(RedisReplicaSet set, List<PersistentVolumeClaim> pvcs, Pod... pods) {
        return RetainedVolumes.of(new StoredData(set, pvcs, List.of(pods)), false);
    }

    private static RedisReplicaSet set(String fields) {
        return SpecYaml.set("s", "{" + fields + "}");
    }

    private static RedisReplicaSet earlier(String uid) {
        RedisReplicaSet earlier = set(VOLUMES);
        earlier.getMetadata().setUid(uid);
        return earlier;
    }

    private static PersistentVolumeClaim pvc(String setId, int ordinal) {
        return DesiredObjects.pvc(earlier(setId), ordinal).orElseThrow();
    }

    private static Pod pod(String setId, int ordinal) {
        return NodePods.pod(earlier(setId), ordinal, NodeRole.REPLICA, "node:1", TlsSetup.PLAIN);
    }

    private static Pod orphan(String setId, int ordinal) {
        Pod pod = pod(setId, ordinal);
        pod.getMetadata().setOwnerReferences(List.of());
        return pod;
    }
}
