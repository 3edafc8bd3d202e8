package io.redisreplicaset.operator.reconcile.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.TypedLocalObjectReference;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.DesiredObjects;
import io.redisreplicaset.operator.desired.NodePods;
import io.redisreplicaset.operator.desired.PvcName;
import io.redisreplicaset.operator.desired.PvcRequest;
import io.redisreplicaset.operator.desired.TlsSetup;
import io.redisreplicaset.operator.reconcile.volume.PvcRepairs.Repair;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class PvcRepairsTest {
    private static final String TYPO = "enabled: true, size: 1Gi, storageClassName: fats";
    private static final String CORRECT = "enabled: true, size: 1Gi, storageClassName: fast";

    private static RedisReplicaSet set(String persistence) {
        return SpecYaml.set("cache", "persistence: {" + persistence + "}");
    }

    private static PersistentVolumeClaim pvc(String persistence, String phase) {
        RedisReplicaSet set = set(persistence);
        return DesiredObjects.pvc(set, 0)
                .orElseThrow()
                .edit()
                .editMetadata()
                .addToAnnotations(PvcRequest.ANNOTATION, PvcRequest.of(set))
                .endMetadata()
                .withNewStatus()
                .withPhase(phase)
                .endStatus()
                .build();
    }

    private static Pod pod(int ordinal, String phase) {
        RedisReplicaSet set = set(CORRECT);
        return NodePods.pod(set, ordinal, NodeRole.JOINING, "image", TlsSetup.wantedBy(set.getSpec()))
                .edit()
                .withNewStatus()
                .withPhase(phase)
                .endStatus()
                .build();
    }

    private static List<Repair> repairs(String persistence, PersistentVolumeClaim pvc, Pod... pods) {
        return PvcRepairs.of(set(persistence), new MemberPvcs("cache", List.of(pvc)), List.of(pods));
    }

    @Test
    void an_unbound_pvc_is_deleted_when_the_persistence_spec_changes() {
        PersistentVolumeClaim pending = pvc(TYPO, "Pending");

        for (String now : List.of(CORRECT, "enabled: true, size: 1Gi", TYPO.replace("1Gi", "1Mi"), "")) {
            assertThat(repairs(now, pending)).as(now).containsExactly(new Repair.DeletePvc(pending));
        }
        assertThat(repairs(TYPO.replace("1Gi", "1024Mi"), pending)).isEmpty();
    }

    @Test
    void a_pvc_that_is_bound_or_could_bind_to_existing_data_is_never_deleted() {
        List<Consumer<PersistentVolumeClaim>> signs = List.of(
                pvc -> pvc.getStatus().setPhase("Bound"),
                pvc -> pvc.getStatus().setPhase("Lost"),
                pvc -> pvc.getSpec().setVolumeName("pv-1"),
                pvc -> pvc.getSpec().setSelector(new LabelSelector()),
                pvc -> pvc.getSpec().setDataSource(new TypedLocalObjectReference()),
                pvc -> pvc.getMetadata().getAnnotations().put(PvcRequest.ANNOTATION, "uid-of-another-set 1 fats"),
                pvc -> pvc.getMetadata().getAnnotations().clear());

        assertThat(signs).allSatisfy(sign -> {
            PersistentVolumeClaim pvc = pvc(TYPO, "Pending");
            sign.accept(pvc);
            assertThat(repairs(CORRECT, pvc)).isEmpty();
        });
    }

    @Test
    void a_pvc_is_not_deleted_because_admission_changed_its_storage_class() {
        PersistentVolumeClaim mutated = pvc(CORRECT, "Pending");
        mutated.getSpec().setStorageClassName("encrypted");

        assertThat(repairs(CORRECT, mutated)).isEmpty();
    }

    @Test
    void an_unbound_pvc_of_an_earlier_release_is_deleted_only_if_it_differs_from_the_spec() {
        PersistentVolumeClaim old = pvc(TYPO, "Pending");
        old.getMetadata().getAnnotations().remove(PvcRequest.ANNOTATION);

        assertThat(repairs(TYPO, old)).isEmpty();
        assertThat(repairs(CORRECT, old)).containsExactly(new Repair.DeletePvc(old));
    }

    @Test
    void a_missing_pvc_is_recreated_only_for_a_pending_pod_that_is_still_desired() {
        assertThat(repairs(
                        CORRECT,
                        pvc(CORRECT, "Bound"),
                        pod(0, "Pending"),
                        pod(1, "Pending"),
                        pod(2, "Running"),
                        pod(3, "Pending")))
                .containsExactly(new Repair.CreatePvc(PvcName.first("cache", 1)));
    }

    @Test
    void a_pod_with_a_terminating_pvc_is_deleted_only_if_it_is_scheduled_and_pending() {
        PersistentVolumeClaim terminating = pvc(CORRECT, "Bound");
        terminating.getMetadata().setDeletionTimestamp("2026-01-01T00:00:00Z");
        Pod pod = pod(0, "Pending");
        assertThat(repairs(CORRECT, terminating, pod)).isEmpty();

        pod.getSpec().setNodeName("worker-1");
        assertThat(repairs(CORRECT, terminating, pod)).containsExactly(new Repair.DeletePod(pod, "data-cache-0"));

        pod.getStatus().setPhase("Running");
        assertThat(repairs(CORRECT, terminating, pod)).isEmpty();
    }

    @Test
    void a_pending_pod_that_has_mounted_its_terminating_pvc_is_not_deleted() {
        PersistentVolumeClaim terminating = pvc(CORRECT, "Bound");
        terminating.getMetadata().setDeletionTimestamp("2026-01-01T00:00:00Z");
        Pod pullingItsImage = pod(0, "Pending");
        pullingItsImage.getSpec().setNodeName("worker-1");
        pullingItsImage.getStatus().setPodIP("127.0.0.2");

        assertThat(repairs(CORRECT, terminating, pullingItsImage)).isEmpty();
    }
}
