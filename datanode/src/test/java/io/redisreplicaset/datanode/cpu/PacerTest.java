package io.redisreplicaset.datanode.cpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Simulates a process in virtual time: a steady foreground load, and workers that take a whole core unless they pause.
/// Loads and shares are fractions of the CPU limit.
final class PacerTest {
    private static final long STEP_NANOS = 1_000_000;
    private static final int PERIODS = 200;
    private static final double LIGHT_LOAD = 0.2;
    private static final double TOLERANCE = 0.02;

    private final List<Worker> workers = new ArrayList<>();
    private CpuLimit limit = CpuLimit.ofMillicores(500);
    private long nowNanos;
    private long processNanos;

    private final class Worker {
        private final Pacer pacer;
        private long workNanos;
        private long workNanosBeforeRun;
        private long pauseEndNanos;

        Worker(BackgroundWork work) {
            pacer = new Pacer(work, new Pacer.Reading(nowNanos, processNanos, 0));
        }

        /// Returns the CPU time that the step took.
        long step() {
            if (nowNanos >= pauseEndNanos) {
                Pacer.Reading reading = new Pacer.Reading(nowNanos, processNanos, workNanos);
                pauseEndNanos = nowNanos + pacer.pauseNanos(limit, reading);
            }
            long usedNanos = nowNanos >= pauseEndNanos ? STEP_NANOS : 0;
            workNanos += usedNanos;
            return usedNanos;
        }

        double shareOfLastRun() {
            return (double) (workNanos - workNanosBeforeRun) / (PERIODS * limit.quotaNanos());
        }
    }

    private Worker start(BackgroundWork work) {
        Worker worker = new Worker(work);
        workers.add(worker);
        return worker;
    }

    /// Runs `PERIODS` periods, and returns the CPU time of the busiest one.
    private long run(double load) {
        for (Worker worker : workers) {
            worker.workNanosBeforeRun = worker.workNanos;
        }
        long peakNanos = 0;
        for (int period = 0; period < PERIODS; period++) {
            long before = processNanos;
            for (long elapsed = 0; elapsed < limit.periodNanos(); elapsed += STEP_NANOS) {
                long usedNanos = (long) (STEP_NANOS * limit.cores() * load);
                for (Worker worker : workers) {
                    usedNanos += worker.step();
                }
                processNanos += usedNanos;
                nowNanos += STEP_NANOS;
            }
            peakNanos = Math.max(peakNanos, processNanos - before);
        }
        return peakNanos;
    }

    private static double expectedShare(BackgroundWork work, double load) {
        return Math.max(work.floor(), work.ceiling() - load);
    }

    @ParameterizedTest
    @EnumSource(BackgroundWork.class)
    void at_a_light_load_work_reaches_its_ceiling_and_no_period_exceeds_the_quota(BackgroundWork work) {
        Worker worker = start(work);

        assertThat(run(LIGHT_LOAD)).isLessThanOrEqualTo(limit.quotaNanos());
        assertThat(worker.shareOfLastRun()).isCloseTo(expectedShare(work, LIGHT_LOAD), within(TOLERANCE));
    }

    @ParameterizedTest
    @EnumSource(BackgroundWork.class)
    void a_long_idle_time_earns_no_burst_beyond_the_quota(BackgroundWork work) {
        start(work);
        nowNanos += 60_000 * STEP_NANOS;

        assertThat(run(LIGHT_LOAD)).isLessThanOrEqualTo(limit.quotaNanos());
    }

    @ParameterizedTest
    @EnumSource(BackgroundWork.class)
    void work_gets_its_floor_under_a_full_load_and_the_rest_again_afterwards(BackgroundWork work) {
        Worker worker = start(work);

        run(1);
        assertThat(worker.shareOfLastRun()).isCloseTo(work.floor(), within(TOLERANCE));

        run(LIGHT_LOAD);
        assertThat(worker.shareOfLastRun()).isCloseTo(expectedShare(work, LIGHT_LOAD), within(TOLERANCE));
    }

    @Test
    void work_with_a_higher_ceiling_leaves_other_work_only_its_floor() {
        List<BackgroundWork> all = List.of(BackgroundWork.values());
        BackgroundWork high = Collections.max(all, Comparator.comparingDouble(BackgroundWork::ceiling));
        BackgroundWork low = Collections.min(all, Comparator.comparingDouble(BackgroundWork::ceiling));
        Worker loser = start(low);
        Worker winner = start(high);

        run(LIGHT_LOAD);

        assertThat(loser.shareOfLastRun()).isCloseTo(low.floor(), within(TOLERANCE));
        assertThat(winner.shareOfLastRun()).isCloseTo(expectedShare(high, LIGHT_LOAD + low.floor()), within(TOLERANCE));
    }

    @Test
    void all_kinds_of_work_together_cause_no_throttling_at_a_load_of_a_third_of_the_limit() {
        for (BackgroundWork work : BackgroundWork.values()) {
            start(work);
        }
        run(1 / 3.0);

        assertThat(run(1 / 3.0)).isLessThanOrEqualTo(limit.quotaNanos());
    }

    @Test
    void a_resize_applies_from_the_next_period() {
        Worker worker = start(BackgroundWork.SNAPSHOT);
        double expected = expectedShare(BackgroundWork.SNAPSHOT, LIGHT_LOAD);

        for (long millicores : List.of(500L, 1000L, 250L)) {
            limit = CpuLimit.ofMillicores(millicores);

            assertThat(run(LIGHT_LOAD)).as("at %dm", millicores).isLessThanOrEqualTo(limit.quotaNanos());
            assertThat(worker.shareOfLastRun()).as("at %dm", millicores).isCloseTo(expected, within(TOLERANCE));
        }
    }
}
