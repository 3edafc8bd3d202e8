package io.redisreplicaset.operator.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Checks the Events that a real API server stores, queried the way `kubectl describe` does.
final class EventRecorderIT {
    private static final String NAMESPACE = "told";
    private static final Instant NOON = Instant.parse("2026-11-25T12:00:00Z");

    /// Longer than the operator's flush timeout: these tests check the content of Events, not their latency.
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(30);

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final AtomicReference<Instant> now = new AtomicReference<>(NOON);
    private final OperatorMetrics metrics = new OperatorMetrics(new SimpleMeterRegistry());

    @BeforeAll
    static void makeNamespace() {
        client().resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
    }

    @Test
    void an_event_names_the_set_and_the_reporting_controller() {
        SetReference set = new SetReference(NAMESPACE, "cache", "uid-1", "RedisReplicaSet");

        try (EventRecorder recorder = recorder()) {
            recorder.record(set, Reason.MASTER_SUSPECTED, "cache-0: it is not ready", Optional.of("cache-0"));

            Event event = await().until(() -> eventsAbout(set), list -> !list.isEmpty())
                    .getFirst();
            assertThat(event.getType()).isEqualTo("Warning");
            assertThat(event.getReason()).isEqualTo("MasterSuspected");
            assertThat(event.getMessage()).isEqualTo("cache-0: it is not ready");
            assertThat(event.getInvolvedObject().getKind()).isEqualTo("RedisReplicaSet");
            assertThat(event.getSource().getComponent()).isEqualTo("redisreplicaset-operator");
            assertThat(event.getReportingComponent()).isEqualTo("redisreplicaset-operator");
            assertThat(event.getReportingInstance()).isEqualTo("pod-1");
            assertThat(event.getLastTimestamp()).isEqualTo("2026-11-25T12:00:00Z");
        }
    }

    @Test
    void a_repeated_event_updates_its_count_and_timestamp() {
        SetReference set = new SetReference(NAMESPACE, "orders", "uid-2", "RedisReplicaSet");

        try (EventRecorder recorder = recorder()) {
            for (int i = 0; i < 3; i++) {
                now.set(NOON.plusSeconds(60L * i));
                recorder.record(set, Reason.RECONCILE_FAILED, "no answer", Optional.empty());
            }

            await().untilAsserted(() -> assertThat(eventsAbout(set))
                    .singleElement()
                    .satisfies(event -> {
                        assertThat(event.getCount()).isEqualTo(3);
                        assertThat(event.getFirstTimestamp()).isEqualTo("2026-11-25T12:00:00Z");
                        assertThat(event.getLastTimestamp()).isEqualTo("2026-11-25T12:02:00Z");
                    }));
        }
    }

    @Test
    void a_deleted_event_is_created_again() {
        SetReference set = new SetReference(NAMESPACE, "feed", "uid-3", "RedisReplicaSet");

        try (EventRecorder recorder = recorder()) {
            recorder.record(set, Reason.PAUSED, "as asked", Optional.empty());
            Event first = await().until(() -> eventsAbout(set), list -> !list.isEmpty())
                    .getFirst();
            client().resource(first).delete();

            recorder.record(set, Reason.PAUSED, "as asked", Optional.empty());

            await().untilAsserted(() -> assertThat(eventsAbout(set))
                    .singleElement()
                    .satisfies(event -> assertThat(event.getMetadata().getUid())
                            .isNotEqualTo(first.getMetadata().getUid())));
        }
    }

    @Test
    void queued_events_are_flushed_on_close() {
        SetReference set = new SetReference(NAMESPACE, "last", "uid-4", "RedisReplicaSet");

        try (EventRecorder recorder = recorder()) {
            recorder.record(set, Reason.MASTER_ELECTED, "last-0 is master of epoch 1", Optional.of("last-0"));
        }

        assertThat(eventsAbout(set)).hasSize(1);
    }

    @Test
    void a_missing_namespace_does_not_fail_the_caller() {
        SetReference set = new SetReference("nowhere", "cache", "uid-5", "RedisReplicaSet");

        try (EventRecorder recorder = recorder()) {
            recorder.record(set, Reason.PAUSED, "as asked", Optional.empty());
        }

        assertThat(eventsAbout(set)).isEmpty();
    }

    @Test
    void the_warnings_of_a_shard_are_repeated_on_its_sharded_set() {
        SetReference parent = new SetReference(NAMESPACE, "shop", "uid-shop", RedisShardedSet.KIND);
        SetReference shard = new SetReference(NAMESPACE, "shop-s1", "uid-shop-s1", "RedisReplicaSet");
        try (EventRecorder recorder = recorder()) {
            recorder.setParent(shard, Optional.of(parent));
            for (Reason reason : List.of(Reason.MEMORY_FULL, Reason.NODE_CREATED, Reason.DATA_LOST)) {
                recorder.record(shard, reason, "why", Optional.empty());
            }
        }

        assertThat(eventsAbout(shard)).hasSize(3);
        assertThat(eventsAbout(parent))
                .singleElement()
                .returns("MemoryFull", Event::getReason)
                .returns("shop-s1: why", Event::getMessage);
    }

    private EventRecorder recorder() {
        return new EventRecorder(client(), "pod-1", metrics, now::get, FLUSH_TIMEOUT);
    }

    private static List<Event> eventsAbout(SetReference set) {
        return client().v1()
                .events()
                .inNamespace(set.namespace())
                .withField("involvedObject.uid", set.uid())
                .list()
                .getItems();
    }

    private static KubernetesClient client() {
        return SERVER.client();
    }
}
