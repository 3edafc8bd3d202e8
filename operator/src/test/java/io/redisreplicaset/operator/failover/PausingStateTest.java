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
    void a_switchover_first_pauses_writes_for_at_most_the_switchover_timeout() {
        StepUnderTest step = StepUnderTest.of(pausing());

        assertThat(step.effects()).containsExactly(new Action.Pause("cache-0", Deadlines.SWITCHOVER.toMillis()));
        assertThat(step.step().phase()).isEqualTo(Phase.SWITCHING_OVER);
    }

    @Test
    void the_switchover_target_is_announced_to_clients_and_nodes_before_writes_are_paused() {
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
    void writes_are_paused_only_after_the_endpoint_change_had_time_to_propagate() {
        SetFixture set = pausing().clientsRoutedTo("cache-2", Deadlines.ENDPOINT_PROPAGATION.minusMillis(30));

        StepUnderTest early = StepUnderTest.of(set);
        assertThat(early.effects()).isEmpty();
        assertThat(early.wakesAt()).isEqualTo(set.now.plusMillis(30));

        advanceClock(set, Duration.ofMillis(30));
        assertThat(StepUnderTest.of(set).all(Action.Pause.class)).hasSize(1);
    }

    @Test
    void a_switchover_proceeds_if_the_master_endpoint_cannot_be_updated() {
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
    void clients_are_rerouted_before_writes_are_paused_even_if_the_target_catches_up_late() {
        SetFixture set = pausing().clientsRoutedTo("cache-0", Duration.ofHours(1));
        CoordinatorState memory = nearlyCatchesUpAfter(set, Duration.ofSeconds(3));

        StepUnderTest step = StepUnderTest.of(set, memory);

        assertThat(step.effects()).contains(new Action.RouteClients("cache-2", 2));
        assertThat(step.all(Action.Expect.class)).hasSize(2);
        assertThat(step.all(Action.Pause.class)).isEmpty();
    }

    @Test
    void a_target_that_nearly_catches_up_just_before_the_timeout_gets_a_bounded_extension() {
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
    void a_switchover_whose_target_lags_again_after_rerouting_fails_only_at_the_extended_deadline() {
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
    void a_write_pause_lasts_only_for_the_remaining_switchover_time() {
        SetFixture set = pausing();
        advanceClock(set, Duration.ofSeconds(2));

        assertThat(StepUnderTest.of(set).effects()).containsExactly(new Action.Pause("cache-0", 3_000));
    }

    @Test
    void master_and_target_are_polled_until_the_target_has_caught_up() {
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
    void an_unresponsive_master_is_polled_again() {
        StepUnderTest step = StepUnderTest.of(paused().with(0, NodeFixture::silent));

        assertThat(step.effects()).containsExactly(new Action.PollStatus("cache-0"));
        assertThat(step.step().phase()).isEqualTo(Phase.SWITCHING_OVER);
    }

    @Test
    void a_switchover_polls_the_master_again_if_its_offset_predates_the_switchover() {
        SetFixture set = pausing().with(0, node -> node.askedAt = SetFixture.NOW.minusSeconds(1));

        assertThat(StepUnderTest.of(set).effects()).containsExactly(new Action.PollStatus("cache-0"));
    }

    @Test
    void the_switchover_times_out_and_unpauses_a_master_that_stays_unresponsive() {
        SetFixture set = paused().with(0, NodeFixture::silent);
        advanceClock(set, Deadlines.SWITCHOVER);
        set.with(0, NodeFixture::silent);

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.all(Action.Pause.class)).containsExactly(new Action.Pause("cache-0", 0));
        assertThat(step.events()).containsExactly(Reason.SWITCHOVER_FAILED);
    }

    @Test
    void the_switchover_is_aborted_without_backoff_if_the_master_dies() {
        SetFixture dead = pausing().with(0, NodeFixture::silent);
        dead.node(1).reportsPeer(0, false, 100);
        dead.node(2).reportsPeer(0, false, 100);

        StepUnderTest step = StepUnderTest.of(dead);

        assertThat(step.requireSaved().attempt()).isEmpty();
        assertThat(step.step().memory().failures()).isZero();
    }

    @Test
    void the_switchover_is_aborted_without_backoff_if_the_master_restarts() {
        SetFixture fenced = pausing().with(0, node -> node.startedAgain());

        StepUnderTest step = StepUnderTest.of(fenced);

        assertThat(step.requireSaved().attempt()).isEmpty();
        assertThat(step.step().memory().failures()).isZero();
    }

    @Test
    void a_switchover_continues_fencing_once_any_node_has_voted() {
        SetFixture set = pausing().with(1, node -> node.promised(2)).with(2, node -> node.holds(1, 50));

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.all(Action.Pause.class)).isEmpty();
        assertThat(step.all(Action.Fence.class)).isNotEmpty();
    }

    @Test
    void the_switchover_target_wins_an_election_tie() {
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
