package io.redisreplicaset.operator.reconcile.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.failure.Obstacle;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class BackgroundApiWriteTest {
    private static final Instant NEVER = Instant.MAX;

    private final List<String> reported = new CopyOnWriteArrayList<>();
    private final AtomicInteger wakes = new AtomicInteger();
    private final AtomicInteger tries = new AtomicInteger();
    private volatile Instant now = Instant.EPOCH;
    private final BackgroundApiWrite apiWrite = new BackgroundApiWrite(
            () -> now, new Obstacles(() -> now, reported::add, () -> {}).source("work"), wakes::incrementAndGet);

    @Test
    void a_hanging_write_runs_once_in_the_background_and_then_requests_a_reconcile() throws InterruptedException {
        CompletableFuture<List<Obstacle>> answer = new CompletableFuture<>();

        apiWrite.run(set(1), answer::join);
        apiWrite.run(set(2), this::refused);

        assertThat(apiWrite.hasTried(set(1))).isFalse();
        answer.complete(List.of());
        await().until(() -> wakes.get() == 1);
        assertThat(tries).hasValue(0);
        assertThat(apiWrite.hasTried(set(1))).isTrue();
        assertThat(apiWrite.hasTried(set(2))).isFalse();
        assertThat(apiWrite.nextReconcileAt(NEVER)).isEqualTo(NEVER);
    }

    @Test
    void a_refused_write_is_retried_after_a_backoff_and_reported_each_time() throws InterruptedException {
        runAfter(Duration.ZERO, set(1));
        runAfter(BackgroundApiWrite.RETRY.minusSeconds(1), set(1));
        assertThat(tries).hasValue(1);

        runAfter(Duration.ofSeconds(1), set(1));
        assertThat(tries).hasValue(2);
        assertThat(reported).hasSize(2).allMatch(message -> message.startsWith("denied. "));
    }

    @Test
    void a_new_set_generation_retries_a_rejected_write_without_waiting_for_the_backoff() throws InterruptedException {
        runAfter(Duration.ZERO, set(1));

        runAfter(Duration.ZERO, set(2));

        assertThat(tries).hasValue(2);
    }

    @Test
    void a_write_for_an_older_generation_does_not_mark_the_new_generation_as_tried() throws InterruptedException {
        runAfter(Duration.ZERO, set(1));
        now = now.plus(BackgroundApiWrite.RETRY);
        CompletableFuture<List<Obstacle>> answer = new CompletableFuture<>();
        apiWrite.run(set(1), answer::join);
        assertThat(apiWrite.hasTried(set(1))).isTrue();

        apiWrite.run(set(2), this::refused);
        assertThat(apiWrite.hasTried(set(2))).isFalse();

        int wakesBefore = wakes.get();
        answer.complete(List.of(Obstacle.of("denied")));
        await().until(() ->
                wakes.get() > wakesBefore && !apiWrite.nextReconcileAt(NEVER).equals(NEVER));
        assertThat(apiWrite.hasTried(set(2))).isFalse();

        runAfter(Duration.ZERO, set(2));
        assertThat(apiWrite.hasTried(set(2))).isTrue();
    }

    @Test
    void a_generation_stays_marked_as_tried_while_its_write_runs_again() throws InterruptedException {
        apiWrite.run(set(1), List::of);
        await().until(() -> apiWrite.hasTried(set(1)));
        CompletableFuture<List<Obstacle>> answer = new CompletableFuture<>();

        apiWrite.run(set(1), answer::join);

        assertThat(apiWrite.hasTried(set(1))).isTrue();
        answer.complete(List.of());
    }

    private void runAfter(Duration wait, RedisReplicaSet set) throws InterruptedException {
        now = now.plus(wait);
        apiWrite.run(set, this::refused);
        await().until(() -> !apiWrite.nextReconcileAt(NEVER).equals(NEVER));
    }

    private List<Obstacle> refused() {
        tries.incrementAndGet();
        throw new IllegalStateException("denied");
    }

    private static RedisReplicaSet set(long generation) {
        RedisReplicaSet set = new RedisReplicaSet();
        set.getMetadata().setGeneration(generation);
        return set;
    }
}
