package io.redisreplicaset.operator.reconcile.informer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.redisreplicaset.operator.reconcile.TestPods;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class PodWriteCacheTest {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final PodWriteCache overlay = new PodWriteCache(now::get);
    private final Pod pod = TestPods.atVersion(TestPods.running("cache-1"), 100);

    @Test
    void a_created_pod_is_visible_before_the_informer_reports_it() {
        overlay.wrote(pod);

        assertThat(over()).containsExactly(pod);
    }

    @Test
    void a_written_pod_overrides_an_older_informer_version() {
        Pod written = TestPods.atVersion(pod, 105);
        overlay.wrote(written);

        assertThat(over(pod)).containsExactly(written);
    }

    @Test
    void a_newer_informer_version_overrides_the_written_pod() {
        overlay.wrote(TestPods.atVersion(pod, 105));
        Pod read = TestPods.atVersion(pod, 106);

        assertThat(over(read)).containsExactly(read);
        assertThat(over()).isEmpty();
    }

    @Test
    void a_delete_event_removes_the_cached_pod() {
        overlay.wrote(pod);

        overlay.gone(TestPods.atVersion(pod, 110));

        assertThat(over()).isEmpty();
    }

    @Test
    void a_pod_whose_delete_event_precedes_a_write_response_stays_deleted() {
        overlay.gone(TestPods.atVersion(pod, 110));

        overlay.wrote(TestPods.atVersion(pod, 109));

        assertThat(over()).isEmpty();
    }

    @Test
    void a_delete_event_for_an_old_pod_does_not_hide_its_replacement() {
        Pod successor = new PodBuilder(TestPods.atVersion(pod, 120))
                .editMetadata()
                .withUid("another")
                .endMetadata()
                .build();
        overlay.wrote(successor);

        overlay.gone(TestPods.atVersion(pod, 119));

        assertThat(over()).containsExactly(successor);
    }

    @Test
    void cached_writes_expire() {
        overlay.wrote(pod);

        now.set(Instant.EPOCH.plus(PodWriteCache.LIFETIME).plusMillis(1));

        assertThat(over()).isEmpty();
    }

    @Test
    void cached_pods_of_another_namespace_or_set_are_not_returned() {
        overlay.wrote(pod);

        assertThat(overlay.over(List.of(), "bank", "cache")).isEmpty();
        assertThat(overlay.over(List.of(), "shop", "orders")).isEmpty();
    }

    private List<Pod> over(Pod... cached) {
        return overlay.over(List.of(cached), "shop", "cache");
    }
}
