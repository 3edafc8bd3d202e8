package io.redisreplicaset.operator.coordinator;

import static io.redisreplicaset.operator.resource.ObservedNodeBuilder.master;
import static io.redisreplicaset.operator.resource.ObservedNodeBuilder.replica;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.resource.ObservedNodeBuilder;
import io.redisreplicaset.operator.resource.ViewFixture;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class PollScheduleTest {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Instant NOW = ViewFixture.NOW;

    private final PollSchedule schedule = polledNow(INTERVAL);

    private static PollSchedule polledNow(Duration interval) {
        PollSchedule schedule = new PollSchedule(interval, NOW.minus(PollSchedule.QUIET_AFTER));
        schedule.polled(NOW);
        return schedule;
    }

    private static Observation<NodeStatus> seen(ObservedNodeBuilder node, long afterMillis) {
        return new Observation.Known<>(node.status(), NOW.plusMillis(afterMillis));
    }

    @Test
    void a_stable_node_is_polled_only_when_its_status_push_is_overdue() {
        assertThat(schedule.nextPoll(seen(master(0), 5000))).isEqualTo(NOW.plusMillis(6400));
        assertThat(schedule.nextPoll(seen(replica(1), 5000))).isEqualTo(NOW.plusMillis(6400));
    }

    @Test
    void status_pushes_do_not_postpone_a_poll_forever() {
        assertThat(schedule.nextPoll(seen(master(0), 29_500))).isEqualTo(NOW.plus(PollSchedule.MAX_INTERVAL));
    }

    @Test
    void a_status_push_may_advance_the_replication_offset() {
        assertThat(schedule.confirms(seen(master(0), 0), seen(master(0).at(9000), 1000)))
                .isTrue();
    }

    @Test
    void a_status_push_never_changes_the_role_or_the_epoch() {
        assertThat(schedule.confirms(seen(replica(0), 0), seen(master(0), 1000)))
                .isFalse();
        assertThat(schedule.confirms(seen(master(0).ofEpoch(2), 0), seen(master(0), 1000)))
                .isFalse();
    }

    @Test
    void a_node_is_still_polled_if_its_status_push_arrives_late() {
        assertThat(schedule.confirms(seen(master(0), 0), seen(master(0), 1400))).isFalse();
    }

    @Test
    void status_pushes_buffered_during_a_poll_are_skipped() {
        assertThat(schedule.awaitsPush(seen(master(0), 0), NOW.plusMillis(5))).isFalse();
        assertThat(schedule.awaitsPush(seen(master(0), 0), NOW.plusMillis(500))).isTrue();
    }

    static List<ObservedNodeBuilder> unhealthyNodes() {
        return List.of(
                master(0).paused(),
                master(0).withWritesClosed(),
                master(0).fenced(2),
                replica(1).inFullSync(),
                replica(1).withoutLink(10),
                replica(1).withHeartbeatAge(501),
                ObservedNodeBuilder.joining(1));
    }

    @ParameterizedTest
    @MethodSource("unhealthyNodes")
    void an_unhealthy_node_is_polled(ObservedNodeBuilder node) {
        assertThat(schedule.nextPoll(seen(node, 0))).isEqualTo(NOW.plus(INTERVAL));
        assertThat(schedule.confirms(seen(node, 0), seen(node, 100))).isFalse();
    }

    @Test
    void sending_a_command_to_a_node_resumes_polling() {
        schedule.changed(NOW);

        assertThat(schedule.nextPoll(seen(master(0), 0))).isEqualTo(NOW.plus(INTERVAL));
        assertThat(schedule.confirms(seen(master(0), 0), seen(master(0), 100))).isFalse();
    }

    @Test
    void polling_continues_if_the_detection_timeout_is_short() {
        assertThat(polledNow(Duration.ofMillis(250)).nextPoll(seen(master(0), 0)))
                .isEqualTo(NOW.plusMillis(250));
    }

    @Test
    void a_failed_poll_is_repeated_within_half_a_second() {
        assertThat(polledNow(Duration.ofSeconds(1)).nextPoll(new Observation.Unknown<>("no reply", NOW)))
                .isEqualTo(NOW.plusMillis(500));
    }
}
