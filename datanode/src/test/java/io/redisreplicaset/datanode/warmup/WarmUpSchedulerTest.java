package io.redisreplicaset.datanode.warmup;

import static io.redisreplicaset.datanode.warmup.WarmUpScheduler.AUTO_DELAY_NANOS;
import static io.redisreplicaset.datanode.warmup.WarmUpScheduler.MAX_STARTS;
import static io.redisreplicaset.datanode.warmup.WarmUpScheduler.MIN_FREE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

final class WarmUpSchedulerTest {
    private final Settings settings = new Settings();
    private final List<String> log = new ArrayList<>();
    private final List<CompletableFuture<Boolean>> runs = new ArrayList<>();
    private boolean isReplica = true;
    private boolean suitsJvm = true;
    private long freeBytes = MIN_FREE_BYTES;
    private long nowNanos;
    private final WarmUpScheduler scheduler = new WarmUpScheduler(
            settings,
            (_, line) -> log.add(line),
            new WarmUpScheduler.Ports(() -> isReplica, () -> freeBytes, () -> suitsJvm, _ -> newRun()),
            0);

    @Test
    void a_replica_warms_up_once_after_the_delay() {
        advance(AUTO_DELAY_NANOS - 1);
        assertThat(runs).isEmpty();
        advance(1);
        runs.getFirst().complete(true);
        advance(1);
        advance(AUTO_DELAY_NANOS);
        assertThat(runs).hasSize(1);
        assertThat(log).endsWith("JIT warm-up finished");
    }

    @Test
    void a_promotion_cancels_the_warm_up_and_the_delay_restarts_at_the_demotion() {
        advance(AUTO_DELAY_NANOS);
        isReplica = false;
        advance(1);
        assertThat(runs.getFirst()).isCancelled();
        assertThat(log.getLast()).contains("is a master");
        advance(AUTO_DELAY_NANOS);
        isReplica = true;
        advance(AUTO_DELAY_NANOS - 1);
        assertThat(runs).hasSize(1);
        advance(1);
        assertThat(runs).hasSize(2);
    }

    @Test
    void setting_jit_warm_up_to_yes_forces_a_warm_up_even_on_a_master_or_unsuitable_jvm() {
        suitsJvm = false;
        advance(AUTO_DELAY_NANOS);
        assertThat(runs).isEmpty();
        isReplica = false;
        settings.set(Directives.JIT_WARM_UP, "yes");
        advance(1);
        assertThat(runs).hasSize(1);
    }

    @Test
    void setting_jit_warm_up_to_no_cancels_and_prevents_the_warm_up() {
        advance(AUTO_DELAY_NANOS);
        settings.set(Directives.JIT_WARM_UP, "no");
        advance(1);
        advance(AUTO_DELAY_NANOS);
        assertThat(runs).hasSize(1).allMatch(Future::isCancelled);
        assertThat(log.getLast()).contains("jit-warm-up is no");
    }

    @Test
    void low_memory_prevents_or_cancels_the_warm_up_and_retries_are_bounded() {
        freeBytes = MIN_FREE_BYTES - 1;
        advance(AUTO_DELAY_NANOS);
        assertThat(runs).isEmpty();
        for (int i = 0; i <= MAX_STARTS; i++) {
            freeBytes = MIN_FREE_BYTES;
            advance(AUTO_DELAY_NANOS);
            freeBytes = MIN_FREE_BYTES / 2 - 1;
            advance(1);
        }
        assertThat(runs).hasSize(MAX_STARTS).allMatch(Future::isCancelled);
        assertThat(log.getLast()).contains("memory is short", "until a restart");
    }

    @Test
    void a_failure_is_logged_and_not_retried() {
        advance(AUTO_DELAY_NANOS);
        runs.getFirst().completeExceptionally(new IOException("no loopback interface"));
        advance(1);
        advance(AUTO_DELAY_NANOS);
        assertThat(log.getLast()).contains("failed", "no loopback interface");
    }

    private Future<?> newRun() {
        runs.add(new CompletableFuture<>());
        return runs.getLast();
    }

    private void advance(long nanos) {
        nowNanos += nanos;
        scheduler.tick(nowNanos);
    }
}
