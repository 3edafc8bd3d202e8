package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.resource.ViewFixture;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class EventDeduplicatorTest {
    private static final Action.Emit SUSPECTED = Action.emit(Reason.MASTER_SUSPECTED, "cache-0: it is not ready");
    private static final Action.Emit RISK = Action.emit(Reason.DATA_LOSS_RISK, "two beginnings");

    private final ScriptedClock clock = ScriptedClock.at(ViewFixture.NOW);
    private final EventDeduplicator events = new EventDeduplicator(clock);

    @Test
    void an_event_repeated_at_each_step_is_emitted_once() {
        Action.Emit creating = created("cache-1");

        assertThat(events.fresh(List.of(creating))).containsExactly(creating);
        assertThat(events.fresh(List.of(creating))).isEmpty();
        pass(29_000);
        assertThat(events.fresh(List.of(creating))).isEmpty();
    }

    @Test
    void an_event_is_emitted_again_after_30_seconds() {
        assertThat(events.fresh(List.of(created("cache-1")))).hasSize(1);
        pass(30_000);
        assertThat(events.fresh(List.of(created("cache-1")))).hasSize(1);
    }

    @Test
    void the_same_reason_for_another_node_is_a_separate_event() {
        assertThat(events.fresh(List.of(created("cache-1"), created("cache-2"))))
                .hasSize(2);
        assertThat(events.fresh(List.of(created("cache-1"), created("cache-2"))))
                .isEmpty();
    }

    @Test
    void each_creation_and_deletion_of_a_node_is_emitted() {
        assertThat(events.fresh(List.of(created("cache-3")))).hasSize(1);
        assertThat(events.fresh(List.of(deleted("cache-3")))).hasSize(1);
        assertThat(events.fresh(List.of(created("cache-3")))).hasSize(1);
        assertThat(events.fresh(List.of(deleted("cache-3")))).hasSize(1);
    }

    @Test
    void each_change_of_upstream_is_emitted() {
        assertThat(events.fresh(List.of(repointed("cache-2", "cache-1")))).hasSize(1);
        assertThat(events.fresh(List.of(repointed("cache-2", "cache-0")))).hasSize(1);
        assertThat(events.fresh(List.of(repointed("cache-2", "cache-1")))).hasSize(1);
    }

    @Test
    void retries_of_a_rejected_follow_command_emit_no_event() {
        assertThat(events.fresh(List.of(repointed("cache-2", "cache-1")))).hasSize(1);
        for (int tries = 0; tries < 20; tries++) {
            pass(500);
            assertThat(events.fresh(List.of())).isEmpty();
            assertThat(events.fresh(List.of(repointed("cache-2", "cache-1")))).isEmpty();
        }
    }

    @Test
    void a_master_suspected_for_less_than_a_second_emits_no_event() {
        assertThat(events.fresh(List.of(SUSPECTED))).isEmpty();
        pass(900);
        assertThat(events.fresh(List.of(SUSPECTED))).isEmpty();
        pass(200);
        assertThat(events.fresh(List.of())).isEmpty();
        assertThat(events.nextEmission()).isEmpty();
    }

    @Test
    void a_master_suspected_for_a_second_emits_an_event() {
        events.fresh(List.of(SUSPECTED));

        assertThat(events.nextEmission()).contains(ViewFixture.NOW.plusSeconds(1));
        pass(1_000);
        assertThat(events.fresh(List.of(SUSPECTED))).containsExactly(SUSPECTED);
        assertThat(events.nextEmission()).isEmpty();
    }

    @Test
    void a_master_still_suspected_at_the_next_check_20_seconds_later_emits_an_event() {
        events.fresh(List.of(SUSPECTED));
        pass(20_000);

        assertThat(events.fresh(List.of(SUSPECTED))).containsExactly(SUSPECTED);
    }

    @Test
    void the_delay_of_the_master_suspected_event_restarts_after_a_long_healthy_period() {
        events.fresh(List.of(SUSPECTED));
        pass(500);
        events.fresh(List.of());
        pass(10_000);
        events.fresh(List.of());

        assertThat(events.fresh(List.of(SUSPECTED))).isEmpty();
        pass(1_000);
        assertThat(events.fresh(List.of(SUSPECTED))).hasSize(1);
    }

    @Test
    void two_brief_suspicions_of_the_master_emit_no_event() {
        events.fresh(List.of(SUSPECTED));
        pass(300);
        events.fresh(List.of());
        pass(1_200);

        assertThat(events.fresh(List.of(SUSPECTED))).isEmpty();
    }

    @Test
    void the_node_resyncing_event_is_emitted_only_if_the_sync_lasts_a_second() {
        Action.Emit copying = Action.emit(Reason.NODE_RESYNCING, "cache-1 copies the data of cache-0", "cache-1");

        assertThat(events.fresh(List.of(copying))).isEmpty();
        pass(20);
        events.fresh(List.of());
        pass(5_000);
        assertThat(events.fresh(List.of(copying))).isEmpty();
        pass(1_000);
        assertThat(events.fresh(List.of(copying))).containsExactly(copying);
    }

    @Test
    void a_flapping_warning_is_emitted_once() {
        assertThat(events.fresh(List.of(RISK))).hasSize(1);
        for (int flicker = 0; flicker < 50; flicker++) {
            pass(300);
            assertThat(events.fresh(List.of())).isEmpty();
            pass(200);
            assertThat(events.fresh(List.of(RISK))).isEmpty();
        }
    }

    @Test
    void a_warning_that_clears_and_later_recurs_is_emitted_again() {
        assertThat(events.fresh(List.of(RISK))).hasSize(1);
        events.fresh(List.of());
        pass(2_000);
        events.fresh(List.of());

        assertThat(events.fresh(List.of(RISK))).hasSize(1);
    }

    @Test
    void an_ongoing_warning_is_not_emitted_again_when_only_its_message_changes() {
        assertThat(events.fresh(List.of(RISK))).hasSize(1);

        assertThat(events.fresh(List.of(Action.emit(Reason.DATA_LOSS_RISK, "three beginnings"))))
                .isEmpty();
    }

    @Test
    void an_ongoing_warning_is_emitted_again_after_30_seconds() {
        assertThat(events.fresh(List.of(RISK))).hasSize(1);
        pass(30_000);
        assertThat(events.fresh(List.of(RISK))).hasSize(1);
        assertThat(events.fresh(List.of(RISK))).isEmpty();
    }

    @Test
    void two_events_with_different_reasons_for_the_same_node_are_each_emitted_once() {
        Action.Emit halted = Action.emit(Reason.ROLLING_UPDATE_HALTED, "cache-1 does not serve", "cache-1");

        assertThat(events.fresh(List.of(halted, repointed("cache-1", "cache-0"))))
                .hasSize(2);
        assertThat(events.fresh(List.of(halted, repointed("cache-1", "cache-0"))))
                .isEmpty();
    }

    @Test
    void the_number_of_remembered_events_is_bounded() {
        for (int node = 0; node < 300; node++) {
            events.fresh(List.of(created("cache-" + node)));
        }

        List<Action.Emit> again = events.fresh(IntStream.range(0, 300)
                .mapToObj(node -> created("cache-" + node))
                .toList());

        assertThat(again).hasSizeGreaterThanOrEqualTo(300 - 256);
    }

    private void pass(long millis) {
        clock.advance(Duration.ofMillis(millis));
    }

    private static Action.Emit created(String node) {
        return Action.emit(Reason.NODE_CREATED, "Creating node " + node, node);
    }

    private static Action.Emit deleted(String node) {
        return Action.emit(Reason.NODE_DELETED, "Deleting node " + node + ": scaled away", node);
    }

    private static Action.Emit repointed(String node, String upstream) {
        return Action.emit(Reason.REPLICA_REPOINTED, node + " is told to follow " + upstream, node);
    }
}
