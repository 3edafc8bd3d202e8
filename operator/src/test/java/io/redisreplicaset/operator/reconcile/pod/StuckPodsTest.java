package io.redisreplicaset.operator.reconcile.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.TestPods;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class StuckPodsTest {
    private static final Instant CREATED = Instant.parse("2026-11-25T12:00:00Z");

    private final Map<String, List<Event>> warnings = new HashMap<>();
    private Instant now = CREATED.plus(StuckPods.INTERVAL);
    private int reads;
    private final StuckPods stuck = new StuckPods(
            (kind, name) -> {
                reads++;
                return warnings.getOrDefault(kind + "/" + name, List.of());
            },
            () -> now);

    @Test
    void an_unattached_volume_is_reported_with_the_latest_warning_event_of_its_pod() {
        warnings.put(
                "Pod/cache-1",
                List.of(
                        warning("uid-cache-1", "FailedMount", 1),
                        warning("uid-cache-1", "FailedAttachVolume", 2),
                        warning("its-predecessor", "Unhealthy", 3)));

        assertThat(stuck.find(List.of(pending("worker"))))
                .containsExactly(new Obstacle(
                        Obstacle.Cause.VOLUME_UNAVAILABLE, "Pod cache-1 does not start: FailedAttachVolume: why"));
    }

    @Test
    void a_failed_probe_of_a_pod_whose_status_is_still_pending_is_no_obstacle() {
        warnings.put("Pod/cache-1", List.of(warning("uid-cache-1", "Unhealthy", 1)));

        assertThat(stuck.find(List.of(pending("worker")))).isEmpty();
    }

    @Test
    void a_volume_that_is_not_provisioned_is_reported_with_the_warning_of_the_pvc() {
        warnings.put("PersistentVolumeClaim/data-cache-1", List.of(warning("pvc", "ProvisioningFailed", 1)));

        assertThat(stuck.find(List.of(pending(null))))
                .containsExactly(new Obstacle(
                        Obstacle.Cause.VOLUME_UNAVAILABLE, "Pod cache-1 does not start: ProvisioningFailed: why"));
    }

    @Test
    void a_pending_pod_without_warning_events_is_polled_at_intervals_and_reported_after_2_minutes() {
        assertThat(stuck.find(List.of(pending("worker")))).isEmpty();
        assertThat(stuck.find(List.of(pending("worker")))).isEmpty();
        assertThat(reads).isEqualTo(1);
        assertThat(stuck.nextReconcileAt(now, Instant.MAX)).isEqualTo(now.plus(StuckPods.INTERVAL));

        now = CREATED.plus(StuckPods.START_TIMEOUT);

        assertThat(stuck.find(List.of(pending("worker"))))
                .containsExactly(new Obstacle(
                        Obstacle.Cause.POD_STUCK,
                        "Pod cache-1 does not start: no container has started after 2 minutes"));
    }

    @Test
    void running_pods_cause_no_api_request() {
        assertThat(stuck.find(List.of(TestPods.running("cache-1")))).isEmpty();
        assertThat(reads).isZero();
        assertThat(stuck.nextReconcileAt(now, Instant.MAX)).isEqualTo(Instant.MAX);
    }

    @Test
    void a_finalizer_that_holds_a_pod_is_named() {
        Pod pod = TestPods.deleting(TestPods.running("cache-1"), CREATED.toString());
        pod.getMetadata().setFinalizers(List.of("example.com/hold"));

        assertThat(stuck.find(List.of(pod)))
                .containsExactly(new Obstacle(
                        Obstacle.Cause.POD_STUCK,
                        "Pod cache-1 is not deleted: it waits for the finalizers example.com/hold"));
    }

    private static Pod pending(@Nullable String kubernetesNode) {
        return TestPods.created("cache-1")
                .edit()
                .editMetadata()
                .withCreationTimestamp(CREATED.toString())
                .endMetadata()
                .withNewSpec()
                .withNodeName(kubernetesNode)
                .addNewVolume()
                .withName("data")
                .withNewPersistentVolumeClaim("data-cache-1", false)
                .endVolume()
                .endSpec()
                .build();
    }

    private static Event warning(String uid, String reason, int second) {
        return new EventBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewInvolvedObject()
                .withUid(uid)
                .endInvolvedObject()
                .withReason(reason)
                .withMessage("why")
                .withLastTimestamp(CREATED.plusSeconds(second).toString())
                .build();
    }
}
