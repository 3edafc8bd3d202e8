package io.redisreplicaset.datanode.warmup;

import static io.redisreplicaset.datanode.warmup.WarmUpScheduler.BUSY_COMMANDS;
import static io.redisreplicaset.datanode.warmup.WarmUpScheduler.DELAY_NANOS;
import static io.redisreplicaset.datanode.warmup.WarmUpScheduler.MIN_FREE_BYTES;
import static io.redisreplicaset.datanode.warmup.WarmUpScheduler.STANDALONE_DELAY_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.state.CpuState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

final class WarmUpSchedulerTest {
    private static final long SECOND = 1_000_000_000;

    private final Settings settings = new Settings();
    private final List<String> log = new ArrayList<>();
    private final List<CompletableFuture<Boolean>> runs = new ArrayList<>();
    private final CpuState report = new CpuState();
    private boolean isMaster;
    private boolean isSyncing;
    private boolean isPrimed;
    private boolean suitsJvm = true;
    private long commands;
    private long freeBytes = MIN_FREE_BYTES;
    private long nowNanos;
    private WarmUpScheduler scheduler = newScheduler();

    @Test
    void a_standalone_replica_warms_up_once_after_the_delay() {
        advance(STANDALONE_DELAY_NANOS - 1);
        assertThat(runs).isEmpty();
        advance(1);
        runs.getFirst().complete(true);
        advance(1);
        advance(STANDALONE_DELAY_NANOS);
        assertThat(runs).hasSize(1);
        assertThat(log).endsWith("JIT warm-up finished");
    }

    @Test
    void a_promotion_interrupts_a_standalone_warm_up_until_the_demotion() {
        advance(STANDALONE_DELAY_NANOS);
        isMaster = true;
        advance(1);
        assertThat(runs.getFirst()).isCancelled();
        assertThat(log.getLast()).contains("serves as the master");
        advance(STANDALONE_DELAY_NANOS);
        isMaster = false;
        advance(DELAY_NANOS - 1);
        assertThat(runs).hasSize(1);
        advance(1);
        assertThat(runs).hasSize(2);
    }

    @Test
    void a_member_warms_up_as_soon_as_its_data_is_loaded_and_reports_each_stage() {
        becomeMember();
        isSyncing = true;
        advance(SECOND);
        assertThat(runs).isEmpty();
        assertThat(report.warmUp()).isEqualTo(CpuState.WarmUp.PRIMING);

        isSyncing = false;
        advance(DELAY_NANOS);
        assertThat(runs).hasSize(1);
        isPrimed = true;
        advance(1);
        assertThat(report.warmUp()).isEqualTo(CpuState.WarmUp.OPTIMIZING);

        runs.getFirst().complete(true);
        advance(1);
        assertThat(report.warmUp()).isEqualTo(CpuState.WarmUp.NONE);
    }

    @Test
    void a_full_sync_interrupts_the_warm_up_which_is_still_expected() {
        becomeMember();
        advance(DELAY_NANOS);
        isSyncing = true;
        advance(1);
        assertThat(runs.getFirst()).isCancelled();
        assertThat(report.warmUp()).isEqualTo(CpuState.WarmUp.PRIMING);

        isSyncing = false;
        advance(DELAY_NANOS);
        assertThat(runs).hasSize(2);
    }

    @Test
    void each_interruption_doubles_the_delay_up_to_a_limit() {
        becomeMember();
        advance(DELAY_NANOS);
        for (int seconds : List.of(2, 4, 8, 16, 32, 60, 60)) {
            int started = runs.size();
            isSyncing = true;
            advance(1);
            isSyncing = false;

            advance(seconds * SECOND - 1);
            assertThat(runs).hasSize(started);
            advance(1);
            assertThat(runs).hasSize(started + 1);
        }
    }

    @Test
    void the_master_of_a_set_warms_up_only_while_it_has_few_requests() {
        becomeMember();
        isMaster = true;
        serve(BUSY_COMMANDS - 1, 5);
        assertThat(runs).singleElement().matches(run -> !run.isDone());

        serve(BUSY_COMMANDS, 60);
        assertThat(runs).singleElement().matches(Future::isCancelled);
        assertThat(report.warmUp()).isEqualTo(CpuState.WarmUp.NONE);

        serve(0, 3);
        assertThat(runs).hasSize(2);
    }

    @Test
    void a_replica_warms_up_however_many_commands_it_applies() {
        becomeMember();
        serve(100 * BUSY_COMMANDS, 5);
        assertThat(runs).singleElement().matches(run -> !run.isDone());
    }

    @Test
    void setting_jit_warm_up_to_yes_forces_a_warm_up_even_on_a_master_or_unsuitable_jvm() {
        suitsJvm = false;
        advance(STANDALONE_DELAY_NANOS);
        assertThat(runs).isEmpty();
        assertThat(report.warmUp()).isEqualTo(CpuState.WarmUp.NONE);
        isMaster = true;
        settings.set(Directives.JIT_WARM_UP, "yes");
        advance(1);
        assertThat(runs).hasSize(1);
    }

    @Test
    void setting_jit_warm_up_to_no_cancels_and_prevents_the_warm_up() {
        advance(STANDALONE_DELAY_NANOS);
        settings.set(Directives.JIT_WARM_UP, "no");
        advance(1);
        advance(STANDALONE_DELAY_NANOS);
        assertThat(runs).hasSize(1).allMatch(Future::isCancelled);
        assertThat(log.getLast()).contains("jit-warm-up is no");
        assertThat(report.warmUp()).isEqualTo(CpuState.WarmUp.NONE);
    }

    @Test
    void low_memory_prevents_or_interrupts_the_warm_up_and_no_update_waits_for_it() {
        becomeMember();
        freeBytes = MIN_FREE_BYTES - 1;
        advance(SECOND);
        assertThat(runs).isEmpty();
        assertThat(report.warmUp()).isEqualTo(CpuState.WarmUp.NONE);

        freeBytes = MIN_FREE_BYTES;
        advance(DELAY_NANOS);
        freeBytes = MIN_FREE_BYTES / 2 - 1;
        advance(1);
        assertThat(runs).singleElement().matches(Future::isCancelled);
        assertThat(log.getLast()).contains("memory is short");
        assertThat(report.warmUp()).isEqualTo(CpuState.WarmUp.NONE);
    }

    @Test
    void a_failure_is_logged_and_not_retried() {
        advance(STANDALONE_DELAY_NANOS);
        runs.getFirst().completeExceptionally(new IOException("no loopback interface"));
        advance(1);
        advance(STANDALONE_DELAY_NANOS);
        assertThat(runs).hasSize(1);
        assertThat(log.getLast()).contains("failed", "no loopback interface");
        assertThat(report.warmUp()).isEqualTo(CpuState.WarmUp.NONE);
    }

    private void becomeMember() {
        settings.set(Directives.REPLICASET_ID, "set");
        scheduler = newScheduler();
    }

    private WarmUpScheduler newScheduler() {
        WarmUp work = new WarmUp() {
            @Override
            public Future<?> start(double cores) {
                runs.add(new CompletableFuture<>());
                return runs.getLast();
            }

            @Override
            public boolean isPrimed() {
                return isPrimed;
            }
        };
        var ports = new WarmUpScheduler.Ports(
                () -> isMaster, () -> isSyncing, () -> commands, () -> freeBytes, () -> suitsJvm, work);
        return new WarmUpScheduler(settings, (_, line) -> log.add(line), report, ports, nowNanos);
    }

    private void serve(long commandsPerSecond, int seconds) {
        for (int second = 0; second < seconds; second++) {
            commands += commandsPerSecond;
            advance(SECOND);
        }
    }

    private void advance(long nanos) {
        nowNanos += nanos;
        scheduler.tick(nowNanos);
    }
}
