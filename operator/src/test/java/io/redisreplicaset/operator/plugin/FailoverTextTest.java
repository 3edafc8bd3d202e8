package io.redisreplicaset.operator.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.LastFailoverStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.FailoverTimeline.Span;
import io.redisreplicaset.operator.topology.model.FailoverTimeline.Stage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FailoverTextTest {
    private static Event event(String reason, String message, String first, String last) {
        return new EventBuilder()
                .withReason(reason)
                .withMessage(message)
                .withFirstTimestamp(first)
                .withLastTimestamp(last)
                .build();
    }

    @Test
    void orders_events_within_the_same_second_and_draws_the_failover_stages() {
        List<Span> spans = List.of(new Span(Stage.DETECT, 20), new Span(Stage.FENCE, 30), new Span(Stage.ROUTE, 0));
        String timed = new FailoverTimeline(
                        2,
                        FailoverKind.FAILOVER,
                        Optional.of("a"),
                        Optional.of("b"),
                        "a is gone",
                        "",
                        Instant.EPOCH,
                        spans,
                        50)
                .sentence();
        List<Event> events = List.of(
                event("FailoverTimed", timed, "10:00:01", "10:00:01"),
                event("NodeCreated", "of no interest", "10:00:00", "10:00:00"),
                event("FailoverStarted", "a is gone", "10:00:01", "10:05:00"));

        assertThat(FailoverText.lines(RedisReplicaSetStatus.empty(), events))
                .containsExactly(
                        "10:00:01  FailoverStarted         a is gone",
                        "10:00:01  FailoverTimed           " + timed,
                        "    detect      20 ms  " + "█".repeat(20),
                        "    fence       30 ms  " + " ".repeat(20) + "█".repeat(30),
                        "    route        0 ms  " + " ".repeat(50) + "▏",
                        "",
                        "10:05:00  FailoverStarted         a is gone",
                        "Failovers and switchovers since the set was created: 0");
    }

    @Test
    void an_unknown_failover_duration_is_not_printed_as_a_number() {
        assertThat(StatusText.lastChange(new LastFailoverStatus("a", "b", "a is gone", -1, -1, Instant.EPOCH)))
                .endsWith("to b, in an unknown time (a is gone)");
    }
}
