package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests a failover attempt from the reservation of its epoch until it completes or is aborted.
final class OpenAttemptTest {
    private static final long EPOCH = 2;

    /// Node 0 is gone, and epoch 2 is reserved.
    private static SetFixture fencing() {
        SetFixture set = SetFixture.running(3).with(0, NodeFixture::silent);
        return set.record(record ->
                record.withAttempt(Optional.of(set.attempt(EPOCH, FailoverKind.FAILOVER, FailoverStage.FENCING))));
    }

    private static SetFixture bothPromised() {
        return fencing().with(1, node -> node.promised(EPOCH)).with(2, node -> node.promised(EPOCH));
    }

    private static SetFixture promoting() {
        SetFixture set = bothPromised();
        Attempt open = set.record.attempt().orElseThrow();
        return set.record(record -> record.withTarget(open.promoting(set.voter(1), record.config()), 1));
    }

    private static void passes(SetFixture set, Duration time) {
        set.later(time);
        for (int i = 0; i < 3; i++) {
            set.node(i).askedAt = set.now;
        }
    }

    @Test
    void clients_are_routed_to_the_target_while_it_is_being_promoted() {
        SetFixture set = promoting().clientsRoutedTo("cache-0", Duration.ofHours(1));

        assertThat(StepUnderTest.of(set).effects())
                .startsWith(new Action.RouteClients("cache-1", EPOCH))
                .hasAtLeastOneElementOfType(Action.Promote.class);
    }

    @Test
    void a_promotion_updates_no_endpoints_if_clients_are_routed_by_pod_label() {
        assertThat(StepUnderTest.of(promoting()).all(Action.RouteClients.class)).isEmpty();
    }

    // ------------------------------------------------------------------ fencing

    @Test
    void a_failover_relabels_the_old_master_and_fences_all_voters_in_one_step() {
        StepUnderTest step = StepUnderTest.of(fencing().with(0, node -> node.answers = true));

        assertThat(step.effects())
                .containsExactlyInAnyOrder(
                        new Action.Label("cache-0", NodeRole.FENCED),
                        new Action.Fence("cache-0", EPOCH),
                        new Action.Fence("cache-1", EPOCH),
                        new Action.Fence("cache-2", EPOCH));
        assertThat(step.step().phase()).isEqualTo(Phase.FAILING_OVER);
    }

    /// Writes on node 0 are paused, and node 2 has caught up. No node has replied since the attempt began.
    private static SetFixture switchingOver() {
        SetFixture set = SetFixture.running(3).with(0, node -> node.paused = true);
        Attempt open = set.attempt(EPOCH, FailoverKind.SWITCHOVER, FailoverStage.PAUSING)
                .promoting(set.voter(2), set.record.config());
        return set.record(record -> record.withAttempt(Optional.of(new Attempt(
                        open.epoch(),
                        open.coordinator(),
                        open.kind(),
                        FailoverStage.PAUSING,
                        open.from(),
                        open.target(),
                        Optional.empty(),
                        open.reason(),
                        0,
                        set.now.plusMillis(1)))))
                .later(Duration.ofMillis(2));
    }

    @Test
    void a_switchover_fences_the_master_before_the_replicas() {
        SetFixture set = switchingOver();
        assertThat(StepUnderTest.of(set).all(Action.Fence.class)).containsExactly(new Action.Fence("cache-0", EPOCH));

        set.with(0, node -> node.promised(EPOCH));

        assertThat(StepUnderTest.of(set).all(Action.Fence.class))
                .containsExactly(new Action.Fence("cache-1", EPOCH), new Action.Fence("cache-2", EPOCH));
    }

    @Test
    void a_master_with_a_read_only_disk_is_fenced_only_after_the_replicas_answer_a_new_poll() {
        SetFixture set = switchingOver().with(0, NodeFixture::onReadOnlyDisk);
        assertThat(StepUnderTest.of(set).effects())
                .containsExactly(new Action.PollStatus("cache-1"), new Action.PollStatus("cache-2"));

        passes(set, Duration.ofMillis(1));
        assertThat(StepUnderTest.of(set).all(Action.Fence.class)).hasSize(3);

        set.with(1, NodeFixture::silent);
        StepUnderTest step = StepUnderTest.of(set);
        assertThat(step.requireSaved().attempt()).isEmpty();
        assertThat(step.all(Action.Pause.class)).containsExactly(new Action.Pause("cache-0", 0));
    }

    @Test
    void a_node_that_has_voted_is_not_fenced_again() {
        StepUnderTest step = StepUnderTest.of(fencing().with(1, node -> node.promised(EPOCH)));

        assertThat(step.all(Action.Fence.class)).doesNotContain(new Action.Fence("cache-1", EPOCH));
    }

    @Test
    void fencing_an_unresponsive_node_is_retried_after_a_delay() {
        SetFixture set = fencing();
        assertThat(StepUnderTest.of(set).all(Action.Fence.class)).doesNotContain(new Action.Fence("cache-0", EPOCH));

        set.later(Deadlines.COMMAND_RETRY);

        assertThat(StepUnderTest.of(set).all(Action.Fence.class)).contains(new Action.Fence("cache-0", EPOCH));
    }

    @Test
    void the_election_waits_for_the_vote_of_a_recently_reachable_node() {
        SetFixture set = bothPromised().with(0, node -> node.answers = true);

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
    }

    @Test
    void with_enough_votes_the_winner_is_recorded_before_any_other_action() {
        StepUnderTest step = StepUnderTest.of(bothPromised());

        SetRecord saved = step.requireSaved();
        assertThat(step.effects()).hasSize(1);
        assertThat(saved.attempt().orElseThrow().stage()).isEqualTo(FailoverStage.PROMOTING);
        assertThat(saved.attempt().orElseThrow().target())
                .contains(bothPromised().voter(1));
        assertThat(saved.targetedEpoch()).isEqualTo(EPOCH);
        assertThat(saved.unfinished()).isEmpty();
        assertThat(step.events()).containsExactly(Reason.FAILOVER_TARGET_SELECTED);
    }

    @Test
    void the_election_does_not_wait_for_a_node_that_refused_to_vote() {
        SetFixture set = bothPromised().with(0, node -> {
            node.answers = true;
            node.refusal = Optional.of(new RejectedCommand("FENCE", EPOCH, "ERR", SetFixture.NOW));
        });

        assertThat(StepUnderTest.of(set).saved()).isPresent();
    }

    @Test
    void a_vote_in_a_later_epoch_aborts_the_election() {
        StepUnderTest step = StepUnderTest.of(bothPromised().with(2, node -> node.promised(9)));

        assertThat(step.requireSaved().attempt()).isEmpty();
        assertThat(step.events()).containsExactly(Reason.FAILOVER_ABORTED);
        assertThat(step.step().memory().failures()).isZero();
    }

    @Test
    void an_election_with_too_few_votes_is_aborted_at_the_deadline() {
        SetFixture set = fencing().with(1, node -> node.promised(EPOCH)).with(2, NodeFixture::silent);
        passes(set, Deadlines.ATTEMPT.minusMillis(1));
        assertThat(StepUnderTest.of(set).saved()).isEmpty();

        passes(set, Duration.ofMillis(1));
        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.requireSaved().attempt()).isEmpty();
        assertThat(step.requireSaved().epoch()).isEqualTo(EPOCH);
        assertThat(step.events()).containsExactly(Reason.FAILOVER_ABORTED);
        assertThat(step.step().memory().isBackingOff(set.now)).isTrue();
    }

    @Test
    void at_the_deadline_a_quorum_elects_without_the_outstanding_votes() {
        SetFixture set = bothPromised().with(0, node -> node.answers = true);
        passes(set, Deadlines.ATTEMPT);

        assertThat(StepUnderTest.of(set).requireSaved().attempt().orElseThrow().stage())
                .isEqualTo(FailoverStage.PROMOTING);
    }

    @Test
    void a_slow_status_write_does_not_time_out_the_election_before_votes_are_requested() {
        SetFixture set = fencing();
        passes(set, Deadlines.ATTEMPT);

        assertThat(StepUnderTest.of(set, CoordinatorState.fresh(SetFixture.COORDINATOR, set.now))
                        .effects())
                .hasAtLeastOneElementOfType(Action.Fence.class);
    }

    @Test
    void a_slow_status_write_does_not_time_out_the_election_before_the_winner_is_promoted() {
        SetFixture set = promoting();
        passes(set, Deadlines.ATTEMPT);

        assertThat(StepUnderTest.of(set, CoordinatorState.fresh(SetFixture.COORDINATOR, set.now))
                        .effects())
                .hasAtLeastOneElementOfType(Action.Promote.class);
    }

    @Test
    void no_node_is_deleted_or_repointed_during_an_election() {
        SetFixture set = bothPromised().learner(3).with(0, node -> node.answers = true);
        set.replicas = 3;

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.all(Action.DeleteNode.class)).isEmpty();
        assertThat(step.all(Action.Follow.class)).isEmpty();
    }

    @Test
    void a_missing_node_is_created_during_an_election() {
        assertThat(StepUnderTest.of(fencing().without(0)).all(Action.CreateNode.class))
                .containsExactly(new Action.CreateNode("cache-0", "r1"));
    }

    // ------------------------------------------------------------------ changes of voters

    private static SetFixture changing(int... voters) {
        SetFixture set = SetFixture.running(3).learner(3).with(0, node -> node.promised(EPOCH));
        Attempt bare = set.attempt(EPOCH, FailoverKind.VOTERS, FailoverStage.FENCING);
        Attempt open = new Attempt(
                bare.epoch(),
                bare.coordinator(),
                bare.kind(),
                bare.stage(),
                bare.from(),
                Optional.of(set.voter(0)),
                Optional.of(set.groupOf(voters)),
                bare.reason(),
                0,
                bare.startedAt());
        return set.record(record -> record.withAttempt(Optional.of(open)));
    }

    @Test
    void a_voter_change_fences_only_the_master_and_keeps_its_label() {
        SetFixture set = changing(0, 1, 2, 3).with(0, node -> {
            node.role = NodeRole.MASTER;
            node.promisedEpoch = 1;
        });

        assertThat(StepUnderTest.of(set).effects()).containsExactly(new Action.Fence("cache-0", EPOCH));
    }

    @Test
    void a_voter_change_keeps_the_old_voters_and_records_the_new_voters_as_pending() {
        SetRecord saved = StepUnderTest.of(changing(0, 1, 2, 3)).requireSaved();

        assertThat(saved.config().size()).isEqualTo(3);
        assertThat(saved.unfinished().orElseThrow().size()).isEqualTo(4);
    }

    @Test
    void a_voter_change_is_aborted_if_the_master_restarts() {
        SetFixture set = changing(0, 1, 2, 3).with(0, node -> node.role = NodeRole.JOINING);

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.requireSaved().attempt()).isEmpty();
        assertThat(step.events()).containsExactly(Reason.FAILOVER_ABORTED);
    }

    @Test
    void a_fallback_voter_change_waits_for_the_new_voters_to_catch_up() {
        SetFixture set = changing(0, 1, 2).with(1, node -> node.holds(1, 90)).with(2, node -> node.holds(1, 90));
        set.record(record -> record.withVoters(set.groupOf(0, 3), Optional.of(set.groupOf(0, 1, 3))));
        StepUnderTest waiting = StepUnderTest.of(set);
        assertThat(waiting.all(Action.PollStatus.class))
                .extracting(Action.PollStatus::node)
                .contains("cache-1", "cache-2");
        assertThat(waiting.wakesAt()).isEqualTo(set.now.plus(Deadlines.SWITCHOVER_POLL));

        set.node(1).holds(1, 100);
        SetRecord saved = StepUnderTest.of(set).requireSaved();

        assertThat(saved.config().isEmpty()).isTrue();
        assertThat(saved.unfinished().orElseThrow().isSameAs(set.groupOf(0, 1, 2)))
                .isTrue();
    }

    // ------------------------------------------------------------------ promoting

    @Test
    void the_recorded_winner_is_promoted_with_the_recorded_voters() {
        assertThat(StepUnderTest.of(promoting()).effects())
                .containsExactly(
                        new Action.Promote("cache-1", EPOCH, 2, List.of("disk-0", "disk-1", "disk-2"), false, false));
    }

    @Test
    void a_target_that_is_master_already_is_not_promoted_again() {
        SetFixture set = promoting();
        set.node(1).asMaster(EPOCH, set.record.config());

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.all(Action.Promote.class)).isEmpty();
        assertThat(step.requireSaved().isMaster("cache-1")).isTrue();
    }

    @Test
    void the_election_is_aborted_if_the_winner_rejects_its_promotion() {
        SetFixture set = promoting()
                .with(
                        1,
                        node -> node.refusal =
                                Optional.of(new RejectedCommand("PROMOTE", EPOCH, "NOPROMISE", SetFixture.NOW)));

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.requireSaved().attempt()).isEmpty();
        assertThat(step.step().phaseReason()).contains("cache-1 refused: NOPROMISE");
        assertThat(step.step().memory().isBackingOff(set.now)).isTrue();
    }

    @Test
    void the_election_is_aborted_if_the_winner_voted_in_a_later_epoch() {
        assertThat(StepUnderTest.of(promoting().with(1, node -> node.promised(7)))
                        .requireSaved()
                        .attempt())
                .isEmpty();
    }

    @Test
    void the_election_is_aborted_if_the_winner_returns_on_a_new_disk() {
        assertThat(StepUnderTest.of(promoting().with(1, NodeFixture::onNewDisk))
                        .requireSaved()
                        .attempt())
                .isEmpty();
    }

    @Test
    void promoting_an_unresponsive_winner_is_retried_until_the_deadline() {
        SetFixture set = promoting().with(1, NodeFixture::silent);
        passes(set, Deadlines.ATTEMPT.minusMillis(1));
        assertThat(StepUnderTest.of(set).saved()).isEmpty();

        passes(set, Duration.ofMillis(1));

        assertThat(StepUnderTest.of(set).requireSaved().attempt()).isEmpty();
    }

    @Test
    void aborting_an_election_does_not_roll_back_the_recorded_epochs() {
        SetFixture set = promoting().with(1, node -> node.promised(7));

        SetRecord saved = StepUnderTest.of(set).requireSaved();

        assertThat(saved.epoch()).isEqualTo(EPOCH);
        assertThat(saved.targetedEpoch()).isEqualTo(EPOCH);
    }

    // ------------------------------------------------------------------ attempts of other coordinators

    private static SetFixture others(SetFixture set) {
        Attempt own = set.record.attempt().orElseThrow();
        Attempt foreign = new Attempt(
                own.epoch(),
                "operator/0",
                own.kind(),
                own.stage(),
                own.from(),
                own.target(),
                own.votersToBe(),
                own.reason(),
                own.detectMillis(),
                own.startedAt());
        return set.record(record -> record.withAttempt(Optional.of(foreign)));
    }

    @Test
    void the_election_of_another_operator_is_aborted_after_the_detection_timeout() {
        SetFixture set = others(bothPromised());
        CoordinatorState memory = CoordinatorState.fresh(SetFixture.COORDINATOR, set.now);
        StepUnderTest first = StepUnderTest.of(set, memory);
        assertThat(first.effects()).isEmpty();
        assertThat(first.wakesAt()).isEqualTo(set.now.plus(SetFixture.TIMEOUT));

        set.later(SetFixture.TIMEOUT);
        StepUnderTest then = StepUnderTest.of(set, first.step().memory());

        assertThat(then.requireSaved().attempt()).isEmpty();
        assertThat(then.all(Action.Fence.class)).isEmpty();
    }

    @Test
    void a_master_promoted_by_another_operator_is_recorded() {
        SetFixture set = others(promoting());
        set.node(1).asMaster(EPOCH, set.record.config());

        assertThat(StepUnderTest.of(set).requireSaved().isMaster("cache-1")).isTrue();
    }

    @Test
    void votes_collected_by_another_operator_are_never_used() {
        StepUnderTest step = StepUnderTest.of(others(promoting()));

        assertThat(step.all(Action.Promote.class)).isEmpty();
        assertThat(step.all(Action.Fence.class)).isEmpty();
    }
}
