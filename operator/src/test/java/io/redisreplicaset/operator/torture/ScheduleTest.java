package io.redisreplicaset.operator.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.EnumSet;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ScheduleTest {
    private static final EnumSet<Fault> ALL = EnumSet.allOf(Fault.class);

    @Test
    void a_fault_schedule_round_trips_through_text() {
        for (long seed = 1; seed <= 500; seed++) {
            Schedule drawn = ScheduleDraw.of(seed, ALL);

            assertThat(Schedule.of(drawn.toString())).as("seed %d", seed).isEqualTo(drawn);
        }
    }

    @Test
    void a_seed_always_generates_the_same_fault_schedule() {
        assertThat(ScheduleDraw.of(7, ALL)).isEqualTo(ScheduleDraw.of(7, ALL)).isNotEqualTo(ScheduleDraw.of(8, ALL));
    }

    @Test
    void every_fault_is_generated_by_some_seed() {
        assertThat(LongStream.rangeClosed(1, 100)
                        .mapToObj(seed -> ScheduleDraw.of(seed, ALL))
                        .flatMap(schedule -> schedule.events().stream())
                        .map(Event::fault)
                        .distinct())
                .containsExactlyInAnyOrder(Fault.values());
    }

    @Test
    void a_malformed_event_is_rejected() {
        assertThatThrownBy(() -> Schedule.of("1000 kill master; soon kill all"))
                .hasMessage("expected an event like '1200+3000 freeze master', got 'soon kill all'");
    }

    @Test
    void a_fault_target_is_resolved_against_the_current_nodes() {
        List<String> nodes = List.of("cache-0", "cache-1", "cache-2");

        assertThat(Target.MASTER.of(nodes, "cache-1")).containsExactly("cache-1");
        assertThat(Target.REPLICA.of(nodes, "cache-1")).containsExactly("cache-0");
        assertThat(Target.OTHER_REPLICA.of(nodes, "cache-1")).containsExactly("cache-2");
        assertThat(Target.SEVERAL.of(nodes, "cache-1")).containsExactly("cache-1", "cache-0");
        assertThat(Target.MASTER.of(nodes, "")).containsExactly("cache-0");
    }
}
