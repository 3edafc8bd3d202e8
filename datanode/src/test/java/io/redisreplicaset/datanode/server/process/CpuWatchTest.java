package io.redisreplicaset.datanode.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.cpu.CpuBudget;
import io.redisreplicaset.datanode.cpu.CpuLimit;
import io.redisreplicaset.datanode.cpu.CpuReport;
import io.redisreplicaset.datanode.engine.VirtualClock;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.state.CpuState;
import io.redisreplicaset.datanode.linux.CpuController.Bandwidth;
import io.redisreplicaset.datanode.linux.ThreadScheduling;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CpuWatchTest {
    private static final CpuLimit HALF_CORE = CpuLimit.ofMillicores(500);
    private static final CpuLimit ONE_CORE = CpuLimit.ofMillicores(1000);
    private static final long NANOS_PER_THROTTLED_PERIOD = 30_000_000;

    private final Settings settings = new Settings();
    private final VirtualClock clock = new VirtualClock();
    private final List<String> logged = new ArrayList<>();
    private final List<ThreadScheduling> mainThread = new ArrayList<>();
    private final CpuBudget budget = new CpuBudget();
    private final CpuState state = new CpuState();
    private CpuLimit cgroupLimit = HALF_CORE;
    private long cgroupThrottledPeriods;
    private double mainThreadCores;
    private long mainThreadNanos;
    private boolean isServing = true;
    private final CpuWatch watch = new CpuWatch(
            new Environment(settings, clock, (level, line) -> logged.add(level + " " + line), new Random(1)),
            budget,
            state,
            new CpuWatch.Ports(
                    this::bandwidth, Optional.empty(), mainThread::add, () -> mainThreadNanos, () -> isServing));

    private Optional<Bandwidth> bandwidth() {
        if (cgroupLimit.isNone()) {
            return Optional.empty();
        }
        return Optional.of(new Bandwidth(
                cgroupLimit.quotaNanos(),
                cgroupLimit.periodNanos(),
                cgroupThrottledPeriods,
                cgroupThrottledPeriods * NANOS_PER_THROTTLED_PERIOD));
    }

    private void tickAfter(long millis) {
        clock.advanceMillis(millis);
        mainThreadNanos += (long) (mainThreadCores * millis * 1e6);
        watch.tick(clock.nanos());
    }

    private void throttleFor(int seconds) {
        for (int i = 0; i < seconds; i++) {
            cgroupThrottledPeriods++;
            tickAfter(1000);
        }
    }

    @Test
    void the_first_tick_reads_the_limit_and_a_resize_is_followed_within_a_second() {
        tickAfter(0);
        assertThat(budget.limit()).isEqualTo(HALF_CORE);

        cgroupLimit = ONE_CORE;
        tickAfter(900);
        assertThat(budget.limit()).isEqualTo(HALF_CORE);
        tickAfter(100);
        assertThat(budget.limit()).isEqualTo(ONE_CORE);
        assertThat(state.report().limit()).isEqualTo(ONE_CORE);

        cgroupLimit = CpuLimit.NONE;
        tickAfter(1000);
        assertThat(budget.limit()).isEqualTo(CpuLimit.NONE);
    }

    @Test
    void without_a_limit_nothing_is_reported_or_logged() {
        cgroupLimit = CpuLimit.NONE;
        tickAfter(0);
        tickAfter(1000);

        assertThat(state.report()).isEqualTo(CpuReport.NONE);
        assertThat(logged).isEmpty();
    }

    @Test
    void throttling_before_the_process_started_is_not_counted() {
        cgroupThrottledPeriods = 1000;
        tickAfter(0);
        throttleFor(3);

        assertThat(state.report()).isEqualTo(new CpuReport(HALF_CORE, 3, 3 * NANOS_PER_THROTTLED_PERIOD, false));
    }

    @Test
    void the_counters_never_decrease() {
        tickAfter(0);
        throttleFor(3);

        cgroupThrottledPeriods = 0;
        tickAfter(1000);
        cgroupLimit = CpuLimit.NONE;
        tickAfter(1000);

        assertThat(state.report()).isEqualTo(new CpuReport(CpuLimit.NONE, 3, 3 * NANOS_PER_THROTTLED_PERIOD, false));
    }

    @Test
    void lasting_throttling_means_that_the_limit_is_too_low_until_it_is_resized() {
        tickAfter(0);
        throttleFor(60);
        assertThat(state.report().isLimitTooLow()).isTrue();

        cgroupLimit = ONE_CORE;
        tickAfter(1000);
        assertThat(state.report().isLimitTooLow()).isFalse();
    }

    @Test
    void a_data_node_that_is_not_serving_has_no_budget_and_its_limit_is_not_too_low() {
        isServing = false;
        tickAfter(0);
        throttleFor(60);

        assertThat(budget.limit()).isEqualTo(CpuLimit.NONE);
        assertThat(state.report()).isEqualTo(new CpuReport(HALF_CORE, 60, 60 * NANOS_PER_THROTTLED_PERIOD, false));

        isServing = true;
        tickAfter(100);
        assertThat(budget.limit()).isEqualTo(HALF_CORE);
    }

    @Test
    void a_busy_main_thread_makes_the_limit_too_low_during_a_warm_up() {
        mainThreadCores = 0.3;
        state.warmUp(CpuState.WarmUp.OPTIMIZING);
        tickAfter(0);
        throttleFor(60);

        assertThat(state.report().isLimitTooLow()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_warm_up_does_not_make_the_limit_too_low_but_later_throttling_does(boolean hasBudget) {
        settings.set(Directives.CPU_BUDGET, hasBudget);
        mainThreadCores = 0.2;
        state.warmUp(CpuState.WarmUp.OPTIMIZING);
        tickAfter(0);
        throttleFor(60);
        assertThat(state.report().isLimitTooLow()).isFalse();

        state.warmUp(CpuState.WarmUp.NONE);
        throttleFor(60);
        assertThat(state.report().isLimitTooLow()).isTrue();
    }

    @Test
    void the_main_thread_preempts_others_only_while_the_budget_applies() {
        tickAfter(0);
        cgroupLimit = ONE_CORE;
        tickAfter(1000);
        assertThat(mainThread).containsExactly(ThreadScheduling.PROMPT);

        settings.set(Directives.CPU_BUDGET, false);
        tickAfter(100);
        assertThat(mainThread).containsExactly(ThreadScheduling.PROMPT, ThreadScheduling.NORMAL);
    }

    @Test
    void an_overload_frees_the_compilers_for_a_while_but_no_other_work() {
        tickAfter(0);
        for (int second = 0; second < 2; second++) {
            cgroupThrottledPeriods += 10;
            tickAfter(1000);
        }
        assertThat(watch.pacesCompilers()).isFalse();
        assertThat(budget.limit()).isEqualTo(HALF_CORE);

        for (int second = 0; second < 5; second++) {
            tickAfter(1000);
        }
        assertThat(watch.pacesCompilers()).isTrue();
    }

    @Test
    void setting_jit_pacing_to_no_frees_only_the_compilers() {
        settings.set(Directives.JIT_PACING, false);
        tickAfter(0);

        assertThat(watch.pacesCompilers()).isFalse();
        assertThat(budget.limit()).isEqualTo(HALF_CORE);
    }

    @Test
    void setting_cpu_budget_to_no_lifts_the_budget_at_the_next_tick_and_keeps_the_report() {
        tickAfter(0);

        settings.set(Directives.CPU_BUDGET, false);
        tickAfter(100);
        assertThat(budget.limit()).isEqualTo(CpuLimit.NONE);
        assertThat(state.report().limit()).isEqualTo(HALF_CORE);

        settings.set(Directives.CPU_BUDGET, true);
        tickAfter(100);
        assertThat(budget.limit()).isEqualTo(HALF_CORE);
    }

    @Test
    void each_change_of_the_limit_is_logged_once_with_a_warning_if_the_compilers_cannot_be_paced() {
        tickAfter(0);
        tickAfter(1000);
        cgroupLimit = CpuLimit.NONE;
        tickAfter(1000);
        tickAfter(1000);

        assertThat(logged)
                .containsExactly(
                        "WARNING The CPU limit is 500m, but the JIT compilers can't be paced on this system, so they"
                                + " can cause throttling",
                        "NOTICE The CPU limit was removed");
    }
}
