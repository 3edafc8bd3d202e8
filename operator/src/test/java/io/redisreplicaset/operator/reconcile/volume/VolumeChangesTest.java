package io.redisreplicaset.operator.reconcile.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodePods;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PvcName;
import io.redisreplicaset.operator.desired.PvcRequest;
import io.redisreplicaset.operator.desired.TlsSetup;
import io.redisreplicaset.operator.topology.model.MemberChanges;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VolumeChangesTest {
    private static final String FAST = "size: 10Gi, storageClassName: fast";

    private static RedisReplicaSet set(String persistence) {
        RedisReplicaSet set = SpecYaml.set("cache", "{replicas: 1, persistence: {enabled: true, " + persistence + "}}");
        set.getMetadata().setGeneration(2L);
        set.setStatus(RedisReplicaSetStatus.empty().toBuilder()
                .phase(Phase.RUNNING)
                .observedGeneration(2)
                .build());
        return set;
    }

    /// A bound PVC with the size and class of `actual`, which the operator last accepted for the spec `accepted`.
    private static PersistentVolumeClaim pvc(PvcName name, String actual, String accepted) {
        PersistentVolumeClaim pvc = NodeVolumes.pvc(set(actual), name).orElseThrow();
        pvc.getMetadata().getAnnotations().put(PvcRequest.ACCEPTED_FOR, PvcRequest.of(set(accepted)));
        return pvc.edit()
                .withNewStatus()
                .withPhase("Bound")
                .withCapacity(pvc.getSpec().getResources().getRequests())
                .endStatus()
                .build();
    }

    private static Pod pod(RedisReplicaSet set) {
        return NodePods.pod(set, 0, NodeRole.MASTER, "image", TlsSetup.wantedBy(set.getSpec()))
                .edit()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();
    }

    private static VolumeChanges changes(RedisReplicaSet set, Pod pod, PersistentVolumeClaim... pvcs) {
        return new VolumeChanges(set, new MemberPvcs("cache", List.of(pvcs)), List.of(pod));
    }

    private static boolean isReplaced(String actual, String accepted, String wanted) {
        return changes(set(wanted), pod(set(actual)), pvc(PvcName.first("cache", 0), actual, accepted))
                .pending()
                .needsNewVolume("cache-0");
    }

    @Test
    void a_lower_size_or_another_class_replaces_a_volume() {
        assertThat(isReplaced(FAST, FAST, "size: 5Gi, storageClassName: fast")).isTrue();
        assertThat(isReplaced(FAST, FAST, "size: 20Gi, storageClassName: slow")).isTrue();
        assertThat(isReplaced(FAST, "size: 10Gi", "size: 10Gi, storageClassName: slow"))
                .isTrue();
    }

    @Test
    void an_edit_that_the_volume_already_meets_replaces_nothing() {
        assertThat(isReplaced(FAST, FAST, "size: 10240Mi")).isFalse();
        assertThat(isReplaced(FAST, "size: 10Gi", FAST)).isFalse();
        assertThat(isReplaced(FAST, "size: 20Gi, storageClassName: fast", FAST)).isFalse();
    }

    @Test
    void a_volume_that_grew_or_that_admission_changed_is_replaced_only_for_a_later_edit() {
        String small = "size: 2Gi, storageClassName: slow";

        assertThat(isReplaced(FAST, small, small)).isFalse();
        assertThat(isReplaced(FAST, small, "size: 3Gi, storageClassName: slow")).isFalse();
        assertThat(isReplaced(FAST, small, "size: 1Gi, storageClassName: slow")).isTrue();
    }

    @Test
    void a_mismatch_that_an_earlier_release_or_set_left_replaces_nothing() {
        RedisReplicaSet set = set("size: 1Gi, storageClassName: slow");
        PersistentVolumeClaim pvc = pvc(PvcName.first("cache", 0), FAST, FAST);

        for (String annotation : List.of("other-uid 10737418240 fast", "edited by hand")) {
            pvc.getMetadata().getAnnotations().put(PvcRequest.ACCEPTED_FOR, annotation);
            assertThat(changes(set, pod(set), pvc).pending()).isEqualTo(MemberChanges.NONE);
        }
        pvc.getMetadata().getAnnotations().remove(PvcRequest.ACCEPTED_FOR);
        assertThat(changes(set, pod(set), pvc).pending()).isEqualTo(MemberChanges.NONE);
    }

    @Test
    void adding_a_volume_to_a_set_of_one_needs_two_pvcs_that_can_save_the_data() {
        VolumeChanges changes = changes(set(FAST), pod(SpecYaml.set("cache", "replicas: 1")));

        assertThat(changes.nextPvcs()).containsExactly(PvcName.first("cache", 0), PvcName.first("cache", 1));
        assertThat(changes.pending().smallerVolume()).contains(new MemberChanges.VolumeLimit("10Gi", 5L << 30));
    }

    @Test
    void a_pvc_is_left_over_once_persistence_has_been_switched_off_again() {
        RedisReplicaSet set = set(FAST).withSpec(SpecYaml.spec("replicas: 1"), 2);
        PersistentVolumeClaim pvc = pvc(PvcName.first("cache", 0), FAST, FAST);

        assertThat(changes(set, pod(set(FAST)), pvc).abandoned()).isEmpty();
        assertThat(changes(set, pod(set), pvc).abandoned()).containsExactly(pvc);

        pvc.getMetadata().getAnnotations().remove(PvcRequest.ACCEPTED_FOR);
        assertThat(changes(set, pod(set), pvc).abandoned()).isEmpty();
    }

    @Test
    void an_old_pvc_is_deleted_only_on_request_and_after_the_change() {
        RedisReplicaSet set = set(FAST + ", replacedVolumePolicy: Delete");
        PvcName name = PvcName.first("cache", 0);
        PersistentVolumeClaim old = pvc(name, FAST, FAST);
        old.getMetadata().getLabels().put(Labels.REPLACED, MemberPvcs.SPEC_CHANGED);
        PersistentVolumeClaim next = pvc(name.next(), FAST, FAST);
        Pod moved = NodeVolumes.mount(pod(set), name.next());

        assertThat(changes(set, moved, old, next).deletable()).containsExactly(old);
        assertThat(changes(set(FAST), moved, old, next).deletable()).isEmpty();
        assertThat(changes(set, pod(set), old, next).deletable()).isEmpty();

        old.getMetadata().getLabels().put(Labels.REPLACED, MemberPvcs.NODE_LOST);
        assertThat(changes(set, moved, old, next).deletable()).isEmpty();

        old.getMetadata().getLabels().put(Labels.REPLACED, MemberPvcs.SPEC_CHANGED);
        set.setStatus(set.getStatus().toBuilder().phase(Phase.UPDATING).build());
        assertThat(changes(set, moved, old, next).deletable()).isEmpty();
    }
}
