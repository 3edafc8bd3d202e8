package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.Deadlines;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A planned switchover from node 0 to node 2, up to its fencing.
final class PausingStateTest {
    private static SetFixture pausing() {
        SetFixture set = SetFixture.running(3);
        Attempt bare = set.attempt(2, FailoverKind.SWITCHOVER, FailoverStage.PAUSING);
        Attempt open = new Attempt(
                bare.epoch(),
                bare.coordinator(),
                bare.kind(),
                bare.stage(),
                bare.from(),
                Optional.of(set.voter(2)),
                Optional.empty(),
                bare.reason(),
                0,
                bare.startedAt());
        return set.record(record -> record.withAttempt(Optional.of(open)));
    }

    private static SetFixture paused() {
        return pausing().with(0, node -> node.paused = true);
    }

    private static void advanceClock(SetFixture set, Duration time) {
        set.later(time);
        for (int i = 0; i < 3; i++) {
            set.node(i).askedAt = set.now;
        }
    }

    @Test
    void the_master_holds_its_writes_first_and_no_longer_than_the_switchover_may_take() {
        StepUnderTest step = StepUnderTest.of(pausing());

        assertThat(step.effects()).containsExactly(new Action.Pause("cache-0", Deadlines.SWITCHOVER.toMillis()));
        assertThat(step.step().phase()).isEqualTo(Phase.SWITCHING_OVER);
    }

    @Test
    void clients_are_routed_to_the_target_and_the_nodes_expect_it_before_writes_are_paused() {
        SetFixture set = pausing().clientsRoutedTo("cache-0", Duration.ofHours(1));

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.effects())
                .containsExactly(
                        new Action.RouteClients("cache-2", 2),
                        new Action.Expect("cache-0", SetFixture.address(2)),
                        new Action.Expect("cache-1", SetFixture.address(2)));
        assertThat(step.step().phase()).isEqualTo(Phase.SWITCHING_OVER);
    }

    @Test
    void the_proxies_have_a_while_to_follow() {
        SetFixture set = pausing().clientsRoutedTo("cache-2", Deadlines.ENDPOINT_PROPAGATION.minusMillis(30));

        StepUnderTest early = StepUnderTest.of(set);
        assertThat(early.effects()).isEmpty();
        assertThat(early.wakesAt()).isEqualTo(set.now.plusMillis(30));

        advanceClock(set, Duration.ofMillis(30));
        assertThat(StepUnderTest.of(set).all(Action.Pause.class)).hasSize(1);
    }

    @Test
    void a_service_that_cannot_be_changed_does_not_stop_the_switchover() {
        SetFixture set = pausing().clientsRoutedTo("cache-0", Duration.ofHours(1));

        advanceClock(set, Deadlines.ENDPOINT_PROPAGATION.multipliedBy(2));

        assertThat(StepUnderTest.of(set).all(Action.Pause.class)).hasSize(1);
    }

    /// Keeps node 2 far behind the master for `time`, then lets it nearly catch up.
    ///
    /// @return the coordinator's state at the end of `time`
    private static CoordinatorState nearlyCatchesUpAfter(SetFixture set, Duration time) {
        set.node(0).offset = 50_000_000;
        advanceClock(set, time);
        CoordinatorState memory = StepUnderTest.of(set).step().memory();
        set.node(2).offset = 49_900_000;
        return memory;
    }

    @Test
    void a_target_that_comes_close_late_is_still_led_to_and_expected_before_a_write_is_held() {
        SetFixture set = pausing().clientsRoutedTo("cache-0", Duration.ofHours(1));
        CoordinatorState memory = nearlyCatchesUpAfter(set, Duration.ofSeconds(3));

        StepUnderTest step = StepUnderTest.of(set, memory);

        assertThat(step.effects()).contains(new Action.RouteClients("cache-2", 2));
        assertThat(step.all(Action.Expect.class)).hasSize(2);
        assertThat(step.all(Action.Pause.class)).isEmpty();
    }

    @Test
    void a_target_that_comes_close_at_the_last_moment_has_time_to_catch_up_and_leaves_time_for_the_fencing() {
        SetFixture set = pausing();
        CoordinatorState memory = nearlyCatchesUpAfter(set, Deadlines.SWITCHOVER.minusMillis(10));
        assertThat(StepUnderTest.of(set, memory).all(Action.Pause.class)).hasSize(1);
        set.node(0).paused = true;

        advanceClock(set, Duration.ofSeconds(2));
        assertThat(StepUnderTest.of(set, memory).events()).isEmpty();

        advanceClock(set, Duration.ofSeconds(1));
        assertThat(StepUnderTest.of(set, memory).events()).containsExactly(Reason.SWITCHOVER_FAILED);
    }

    @Test
    void
            a_target_that_clients_were_led_to_keeps_its_time_when_it_falls_behind_again_but_not_beyond_the_last_deadline() {
        SetFixture set = pausing().clientsRoutedTo("cache-0", Duration.ofHours(1));
        CoordinatorState memory = nearlyCatchesUpAfter(set, Duration.ofSeconds(4));
        advanceClock(set, Duration.ofMillis(1200));
        set.clientsRoutedTo("cache-2", Duration.ofMillis(1200));
        set.node(0).offset += 2_000_000;

        StepUnderTest step = StepUnderTest.of(set, memory);
        assertThat(step.events()).isEmpty();

        advanceClock(set, Deadlines.LATE_SWITCHOVER.minusMillis(5200));
        assertThat(StepUnderTest.of(set, step.step().memory()).events()).containsExactly(Reason.SWITCHOVER_FAILED);
    }

    @Test
    void a_pause_that_is_asked_for_later_is_shorter() {
        SetFixture set = pausing();
        advanceClock(set, Duration.ofSeconds(2));

        assertThat(StepUnderTest.of(set).effects()).containsExactly(new Action.Pause("cache-0", 3_000));
    }

    @Test
    void both_are_asked_until_the_target_holds_everything() {
        SetFixture set = paused().with(2, node -> node.holds(1, 99));

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.effects()).containsExactly(new Action.PollStatus("cache-0"), new Action.PollStatus("cache-2"));
        assertThat(step.wakesAt()).isEqualTo(set.now.plus(Deadlines.SWITCHOVER_POLL));
    }

    @Test
    void fencing_starts_once_the_target_has_caught_up() {
        assertThat(StepUnderTest.of(paused()).all(Action.Fence.class)).hasSize(3);
    }

    @Test
    void writes_resume_if_the_target_does_not_catch_up_in_time() {
        SetFixture set = paused().with(2, node -> node.holds(1, 99));
        advanceClock(set, Deadlines.SWITCHOVER);

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.all(Action.Pause.class)).containsExactly(new Action.Pause("cache-0", 0));
        assertThat(step.requireSaved().attempt()).isEmpty();
        assertThat(step.events()).containsExactly(Reason.SWITCHOVER_FAILED);
        assertThat(step.step().memory().missed().byTarget()).containsOnlyKeys("cache-2");
    }

    @Test
    void an_unresponsive_target_does_not_count_as_caught_up() {
        SetFixture set = paused().with(2, NodeFixture::silent);

        assertThat(StepUnderTest.of(set).all(Action.Fence.class)).isEmpty();
    }

    @Test
    void a_master_whose_answer_is_late_is_asked_again() {
        StepUnderTest step = StepUnderTest.of(paused().with(0, NodeFixture::silent));

        assertThat(step.effects()).containsExactly(new Action.PollStatus("cache-0"));
        assertThat(step.step().phase()).isEqualTo(Phase.SWITCHING_OVER);
    }

    @Test
    void the_lag_is_not_judged_by_a_master_offset_from_before_the_switchover() {
        SetFixture set = pausing().with(0, node -> node.askedAt = SetFixture.NOW.minusSeconds(1));

        assertThat(StepUnderTest.of(set).effects()).containsExactly(new Action.PollStatus("cache-0"));
    }

    @Test
    void a_master_that_never_answers_again_is_given_up_in_time_and_told_to_go_on() {
        SetFixture set = paused().with(0, NodeFixture::silent);
        advanceClock(set, Deadlines.SWITCHOVER);
        set.with(0, NodeFixture::silent);

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.all(Action.Pause.class)).containsExactly(new Action.Pause("cache-0", 0));
        assertThat(step.events()).containsExactly(Reason.SWITCHOVER_FAILED);
    }

    @Test
    void a_master_that_is_dead_is_a_case_for_the_ordinary_failover() {
        SetFixture dead = pausing().with(0, NodeFixture::silent);
        dead.node(1).reportsPeer(0, false, 100);
        dead.node(2).reportsPeer(0, false, 100);

        StepUnderTest step = StepUnderTest.of(dead);

        assertThat(step.requireSaved().attempt()).isEmpty();
        assertThat(step.step().memory().failures()).isZero();
    }

    @Test
    void a_master_that_has_lost_its_role_is_left_to_the_ordinary_failover() {
        SetFixture fenced = pausing().with(0, node -> node.startedAgain());

        StepUnderTest step = StepUnderTest.of(fenced);

        assertThat(step.requireSaved().attempt()).isEmpty();
        assertThat(step.step().memory().failures()).isZero();
    }

    @Test
    void a_switchover_that_has_a_promise_does_not_turn_back() {
        SetFixture set = pausing().with(1, node -> node.promised(2)).with(2, node -> node.holds(1, 50));

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.all(Action.Pause.class)).isEmpty();
        assertThat(step.all(Action.Fence.class)).isNotEmpty();
    }

    @Test
    void among_equals_the_target_wins() {
        SetFixture set = paused();
        for (int i = 0; i < 3; i++) {
            set.node(i).promised(2);
        }

        assertThat(StepUnderTest.of(set).requireSaved().attempt().orElseThrow().target())
                .contains(set.voter(2));
    }

    @Test
    void a_slow_status_write_does_not_use_up_the_time_to_catch_up() {
        SetFixture set = paused();
        advanceClock(set, Duration.ofSeconds(3));
        CoordinatorState memory =
                CoordinatorState.fresh(SetFixture.COORDINATOR, set.now).observing(set.record, set.now);
        advanceClock(set, Duration.ofSeconds(3));

        assertThat(StepUnderTest.of(set, memory).all(Action.Fence.class)).isNotEmpty();
    }
}
