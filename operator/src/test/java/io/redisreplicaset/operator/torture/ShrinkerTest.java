package io.redisreplicaset.operator.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ShrinkerTest {
    private static final Schedule FAILED =
            Schedule.of("100+50 freeze master; 200 kill master; 300 roll-out; 400+10 disk-full replica");

    @Test
    void shrinking_keeps_only_the_faults_needed_to_reproduce_the_failure() {
        Shrinker shrinker = new Shrinker(
                schedule -> schedule.toString().contains("kill master")
                        && schedule.toString().contains("disk-full"),
                () -> true);

        assertThat(shrinker.smallest(FAILED)).hasToString("200 kill master; 400+10 disk-full replica");
    }

    @Test
    void shrinking_retries_a_schedule_that_fails_only_intermittently() {
        AtomicInteger trials = new AtomicInteger();

        Schedule smallest = new Shrinker(_ -> trials.incrementAndGet() % 2 == 0, () -> true).smallest(FAILED);

        assertThat(smallest.events()).hasSize(1);
    }

    @Test
    void shrinking_stops_at_its_time_limit() {
        assertThat(new Shrinker(_ -> true, () -> false).smallest(FAILED)).isEqualTo(FAILED);
    }
}
