package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// Tests when a set with no open attempt is left alone, and which conditions start an attempt.
final class FailoverMachineTest {
    private static Attempt begun(StepUnderTest step) {
        return step.requireSaved().attempt().orElseThrow();
    }

    private static SetFixture masterGone() {
        return SetFixture.running(3)
                .with(0, NodeFixture::silent)
                .with(1, node -> node.reportsPeer(0, false, 300))
                .with(2, node -> node.reportsPeer(0, false, 200));
    }

    // ------------------------------------------------------------------ steady state

    @Test
    void a_healthy_set_needs_no_action() {
        StepUnderTest step = StepUnderTest.of(SetFixture.running(3));

        assertThat(step.step().actions()).isEmpty();
        assertThat(step.step().phase()).isEqualTo(Phase.RUNNING);
        assertThat(step.step().phaseReason()).isEqualTo("3 of 3 nodes serve");
    }

    @Test
    void the_same_observed_state_gives_the_same_decision() {
        assertThat(StepUnderTest.of(masterGone())).isEqualTo(StepUnderTest.of(masterGone()));
    }

    // ------------------------------------------------------------------ a dead master

    /// The annotation was left in the manifest by an earlier set of the same name. With a master in that epoch,
    /// this set would accept data loss without approval whenever too few voters respond.
    @Test
    void an_election_skips_a_future_epoch_that_allow_data_loss_already_names() {
        SetFixture set = masterGone();
        set.allowDataLoss = OptionalLong.of(2);

        assertThat(begun(StepUnderTest.of(set)).epoch()).isEqualTo(3);
    }

    @Test
    void a_dead_master_starts_an_election_in_an_epoch_above_all_known_ones() {
        SetFixture set = masterGone().with(2, node -> node.promisedEpoch = 8).reserved(8);

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(begun(step).epoch()).isEqualTo(9);
        assertThat(begun(step).kind()).isEqualTo(FailoverKind.FAILOVER);
        assertThat(begun(step).stage()).isEqualTo(FailoverStage.FENCING);
        assertThat(begun(step).from()).contains(set.voter(0));
        assertThat(begun(step).detectMillis()).isEqualTo(200);
        assertThat(step.effects()).hasSize(1);
        assertThat(step.events()).containsExactly(Reason.FAILOVER_STARTED);
    }

    @Test
    void no_node_is_fenced_if_too_few_voters_are_reachable() {
        SetFixture set = masterGone().with(2, node -> node.intact = false);

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.effects()).isEmpty();
        assertThat(step.step().phase()).isEqualTo(Phase.BLOCKED);
        assertThat(step.events()).containsExactly(Reason.FAILOVER_BLOCKED);
        assertThat(step.wakesAt()).isEqualTo(set.now.plus(Deadlines.COMMAND_RETRY));
    }

    @Test
    void a_permanently_blocked_failover_names_the_allow_data_loss_annotation_in_its_event() {
        SetFixture set = masterGone().with(0, NodeFixture::onNewDisk).with(2, node -> node.intact = false);

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.events()).containsExactly(Reason.FAILOVER_BLOCKED, Reason.DATA_LOSS_RISK);
        assertThat(step.all(Action.Emit.class).getLast().message())
                .endsWith("kubectl annotate --overwrite -n shop rrs cache redisreplicaset.io/allow-data-loss=1");
        set.allowDataLoss = OptionalLong.of(1);
        assertThat(begun(StepUnderTest.of(set)).kind()).isEqualTo(FailoverKind.FAILOVER);
    }

    @Test
    void with_failover_disabled_a_dead_master_is_only_reported() {
        SetFixture set = masterGone();
        set.failoverEnabled = false;

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.effects()).isEmpty();
        assertThat(step.step().phaseReason())
                .endsWith("failover is disabled. Restore the master, or set spec.failover.enabled to true");
    }

    @Test
    void with_failover_disabled_a_restarted_master_still_triggers_an_election() {
        SetFixture set = SetFixture.running(3).with(0, NodeFixture::startedAgain);
        set.failoverEnabled = false;

        assertThat(begun(StepUnderTest.of(set)).kind()).isEqualTo(FailoverKind.FAILOVER);
    }

    @Test
    void a_failed_election_is_retried_after_a_backoff() {
        SetFixture set = masterGone();
        CoordinatorState failed = StepUnderTest.watching(set).afterFailure(set.now);

        StepUnderTest step = StepUnderTest.of(set, failed);

        assertThat(step.saved()).isEmpty();
        assertThat(step.wakesAt()).isEqualTo(set.now.plus(Deadlines.BACKOFF));
        assertThat(begun(StepUnderTest.of(set.later(Deadlines.BACKOFF), failed)).epoch())
                .isEqualTo(2);
    }

    @Test
    void a_new_master_that_is_only_unready_causes_no_warning_until_that_lasts() {
        SetFixture set = SetFixture.running(3).with(0, node -> node.readySince = Optional.empty());

        StepUnderTest first = StepUnderTest.of(set, CoordinatorState.fresh(SetFixture.COORDINATOR, set.now));
        StepUnderTest later = StepUnderTest.of(
                set.later(Deadlines.FIRST_READINESS), first.step().memory());

        assertThat(first.events()).doesNotContain(Reason.MASTER_SUSPECTED);
        assertThat(later.events()).contains(Reason.MASTER_SUSPECTED);
    }

    @Test
    void a_suspected_master_is_checked_more_often_and_stays_master() {
        SetFixture set = SetFixture.running(3).with(0, NodeFixture::silent);

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.effects()).isEmpty();
        assertThat(step.events()).containsExactly(Reason.MASTER_SUSPECTED);
        assertThat(step.step().phase()).isEqualTo(Phase.DEGRADED);
        assertThat(step.wakesAt()).isEqualTo(set.now.plus(SetFixture.TIMEOUT.dividedBy(4)));
    }

    // ------------------------------------------------------------------ planned changes

    @Test
    void a_switchover_pauses_writes_first() {
        SetFixture set = SetFixture.running(3);
        set.switchoverTo = Optional.of("cache-2");

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(begun(step).kind()).isEqualTo(FailoverKind.SWITCHOVER);
        assertThat(begun(step).stage()).isEqualTo(FailoverStage.PAUSING);
        assertThat(begun(step).target()).contains(set.voter(2));
        assertThat(step.events()).containsExactly(Reason.SWITCHOVER_STARTED);
    }

    @Test
    void the_backoff_after_a_failed_election_delays_a_switchover_but_not_other_actions() {
        SetFixture set = SetFixture.running(3).with(1, node -> node.peers.clear());
        set.switchoverTo = Optional.of("cache-2");
        CoordinatorState failed = StepUnderTest.watching(set).afterFailure(set.now);

        StepUnderTest step = StepUnderTest.of(set, failed);

        assertThat(step.saved()).isEmpty();
        assertThat(step.all(Action.Peers.class)).hasSize(1);
        assertThat(step.wakesAt()).isEqualTo(set.now.plus(Deadlines.BACKOFF));
    }

    @Test
    void a_voter_change_keeps_the_current_master() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.replicas = 4;

        Attempt attempt = begun(StepUnderTest.of(set));

        assertThat(attempt.kind()).isEqualTo(FailoverKind.VOTERS);
        assertThat(attempt.target()).contains(set.voter(0));
        assertThat(attempt.votersToBe().orElseThrow().size()).isEqualTo(4);
    }

    @Test
    void a_switchover_waits_for_enough_voters_and_reports_why() {
        SetFixture set =
                SetFixture.running(3).with(0, NodeFixture::onReadOnlyDisk).with(2, NodeFixture::silent);

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.saved()).isEmpty();
        assertThat(step.step().phaseReason())
                .isEqualTo("2 of 3 nodes serve; cache-0 may reject writes, because its disk is failing;"
                        + " the switchover waits: 2 intact of 3 voters are needed, 1 " + "available;"
                        + " the disk of cache-0 cannot store a vote: Read-only file system");
        set.with(2, node -> node.answers = true);
        assertThat(begun(StepUnderTest.of(set)).kind()).isEqualTo(FailoverKind.SWITCHOVER);
    }

    @Test
    void a_waiting_switchover_does_not_block_the_update_of_a_crash_looping_replica() {
        SetFixture set = SetFixture.running(3)
                .with(0, NodeFixture::onReadOnlyDisk)
                .with(2, node -> node.crashLooping("bad configuration").revision = "r0");

        assertThat(StepUnderTest.of(set).requireSaved().updatingTo()).contains(SetFixture.REVISION);

        set.record(record -> record.withUpdatingTo(Optional.of(SetFixture.REVISION)));
        assertThat(StepUnderTest.of(set).all(Action.DeleteNode.class))
                .extracting(Action.DeleteNode::node)
                .containsExactly("cache-2");
    }

    @Test
    void a_voter_change_waits_while_the_master_cannot_persist_its_vote() {
        SetFixture set = SetFixture.running(1).learner(1).with(0, NodeFixture::onReadOnlyDisk);
        set.replicas = 2;

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.saved()).isEmpty();
        assertThat(step.step().phaseReason()).contains("the change of voters waits: ");
    }

    @Test
    void a_master_that_cannot_persist_a_vote_is_switched_over_before_a_voter_change() {
        SetFixture set =
                SetFixture.running(3).with(0, NodeFixture::onReadOnlyDisk).learner(3);
        set.replicas = 4;
        set.with(3, node -> node.promisedEpoch = 2);

        assertThat(begun(StepUnderTest.of(set)).kind()).isEqualTo(FailoverKind.SWITCHOVER);
    }

    @Test
    void a_fenced_master_that_could_not_persist_its_vote_is_unpaused() {
        SetFixture set = SetFixture.running(3)
                .with(0, node -> node.onReadOnlyDisk().role = NodeRole.FENCED)
                .with(2, NodeFixture::silent);

        assertThat(StepUnderTest.of(set).effects()).containsExactly(new Action.Pause("cache-0", 0));

        set.with(1, node -> node.promised(2));
        assertThat(StepUnderTest.of(set).effects()).isEmpty();
    }

    /// An attempt in epoch 5 recorded its target and was then aborted. Node 1 has promised that epoch.
    private static SetFixture withAbortedTarget() {
        SetFixture set = SetFixture.running(3).with(1, node -> node.promised(5));
        Attempt vain = set.attempt(5, FailoverKind.FAILOVER, FailoverStage.FENCING)
                .promoting(set.voter(1), set.record.config());
        return set.record(record ->
                record.withAttempt(Optional.of(vain)).withTarget(vain, 1).withAttempt(Optional.empty()));
    }

    @Test
    void after_an_aborted_promotion_the_old_master_needs_a_full_election() {
        SetFixture set = withAbortedTarget();

        Attempt attempt = begun(StepUnderTest.of(set));

        assertThat(attempt.kind()).isEqualTo(FailoverKind.FAILOVER);
        assertThat(attempt.target()).contains(set.voter(0));
        assertThat(attempt.epoch()).isEqualTo(6);
    }

    @Test
    void after_an_aborted_promotion_the_old_master_is_not_fenced_until_a_quorum_is_reachable() {
        SetFixture set = withAbortedTarget().with(2, NodeFixture::silent).with(1, node -> node.intact = false);

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
    }

    // ------------------------------------------------------------------ committing voter changes

    private static SetFixture withUnfinishedVoters() {
        SetFixture set = SetFixture.running(3);
        set.record(record -> record.withVoters(set.groupOf(0, 1), Optional.of(record.config())));
        return set;
    }

    @Test
    void a_voter_change_completes_once_the_master_has_committed_it() {
        StepUnderTest step = StepUnderTest.of(withUnfinishedVoters());

        SetRecord saved = step.requireSaved();
        assertThat(saved.config().size()).isEqualTo(3);
        assertThat(saved.unfinished()).isEmpty();
        assertThat(step.events()).containsExactly(Reason.VOTERS_CHANGED);
    }

    @Test
    void a_voter_change_stays_pending_until_the_master_has_committed_it() {
        SetFixture set = withUnfinishedVoters().with(0, node -> node.committedEpoch = 0);

        StepUnderTest step = StepUnderTest.of(set, CoordinatorState.fresh(SetFixture.COORDINATOR, set.now));

        assertThat(step.saved()).isEmpty();
        assertThat(step.wakesAt()).isEqualTo(set.now.plus(Deadlines.STABLE));
    }

    @Test
    void a_voter_change_is_reverted_if_the_master_committed_the_old_voters() {
        SetFixture set = SetFixture.running(3);
        set.record(record -> record.withVoters(record.config(), Optional.of(set.groupOf(0, 1))));

        assertThat(StepUnderTest.of(set).requireSaved().config().size()).isEqualTo(3);
        assertThat(StepUnderTest.of(set).requireSaved().unfinished()).isEmpty();
    }

    @Test
    void a_voter_change_that_cannot_commit_falls_back_to_the_old_voters() {
        SetFixture set = SetFixture.running(3).with(2, NodeFixture::silent);
        VoterGroup withLost = new VoterGroup(List.of(set.voter(0), new Voter("lost-1", "cache-1"), set.voter(2)), 2);
        set.record(record -> record.withVoters(set.groupOf(0, 1), Optional.of(withLost)));
        set.node(0).asMaster(1, withLost).committedEpoch = 0;
        assertThat(StepUnderTest.of(set, CoordinatorState.fresh(SetFixture.COORDINATOR, set.now))
                        .saved())
                .as("not before it has had its time")
                .isEmpty();

        Attempt attempt = begun(StepUnderTest.of(set));

        assertThat(attempt.kind()).isEqualTo(FailoverKind.VOTERS);
        assertThat(attempt.votersToBe().orElseThrow().isSameAs(set.groupOf(0, 1)))
                .isTrue();
    }

    @Test
    void fallback_voters_are_chosen_if_neither_the_old_nor_the_new_voters_can_commit() {
        SetFixture set = SetFixture.running(3);
        VoterGroup lost = new VoterGroup(
                List.of(set.voter(0), new Voter("lost-1", "cache-1"), new Voter("lost-2", "cache-2")), 2);
        set.record(record -> record.withVoters(VoterGroup.NONE, Optional.of(lost)));
        set.node(0).asMaster(1, lost).committedEpoch = 0;

        assertThat(begun(StepUnderTest.of(set)).votersToBe().orElseThrow().isSameAs(set.groupOf(0, 1, 2)))
                .isTrue();
    }

    // ------------------------------------------------------------------ bootstrap

    @Test
    void bootstrap_starts_when_all_nodes_are_reachable() {
        StepUnderTest step = StepUnderTest.of(SetFixture.newlyCreated(3));

        assertThat(begun(step).kind()).isEqualTo(FailoverKind.BOOTSTRAP);
        assertThat(begun(step).epoch()).isEqualTo(1);
        assertThat(step.step().phase()).isEqualTo(Phase.CREATING);
    }

    @Test
    void bootstrap_creates_the_nodes_and_waits_for_them() {
        SetFixture set = SetFixture.newlyCreated(3).without(1).without(2);
        StepUnderTest step = StepUnderTest.of(set, CoordinatorState.fresh(SetFixture.COORDINATOR, set.now));

        assertThat(step.saved()).isEmpty();
        assertThat(step.all(Action.CreateNode.class)).hasSize(2);
    }

    @Test
    void bootstrap_waits_a_limited_time_for_a_missing_node() {
        SetFixture set = SetFixture.newlyCreated(3).with(2, NodeFixture::silent);
        CoordinatorState fresh = CoordinatorState.fresh(SetFixture.COORDINATOR, set.now);
        assertThat(StepUnderTest.of(set, fresh).saved()).isEmpty();

        set.later(Deadlines.BOOTSTRAP_TIMEOUT);
        set.node(0).askedAt = set.now;
        set.node(1).askedAt = set.now;

        assertThat(begun(StepUnderTest.of(set, fresh)).kind()).isEqualTo(FailoverKind.BOOTSTRAP);
    }

    // ------------------------------------------------------------------ phase

    @Test
    void a_deposed_master_with_a_stale_status_is_not_counted_among_the_serving_nodes() {
        SetFixture set = SetFixture.running(3);
        set.record = set.record.withMaster(new MasterRecord(set.voter(1), 2), 1);
        set.node(1).asMasterOf(2, set.record.config());
        set.node(2).asReplicaIn(2, 1);

        assertThat(StepUnderTest.of(set).step().phaseReason()).isEqualTo("2 of 3 nodes serve");
    }

    @Test
    void a_set_that_lacks_a_replica_is_degraded() {
        StepUnderTest step = StepUnderTest.of(SetFixture.running(3).with(2, node -> {
            node.synced = false;
            node.linkStatus = LinkStatus.SYNC;
        }));

        assertThat(step.step().phase()).isEqualTo(Phase.DEGRADED);
        assertThat(step.step().phaseReason()).isEqualTo("2 of 3 nodes serve");
    }

    @Test
    void a_set_that_grows_or_shrinks_is_scaling() {
        SetFixture grows = SetFixture.running(3).joinedBy(3);
        grows.replicas = 4;
        assertThat(StepUnderTest.of(grows).step().phase()).isEqualTo(Phase.SCALING);

        SetFixture shrinks = SetFixture.running(3).learner(3);
        shrinks.replicas = 3;
        assertThat(StepUnderTest.of(shrinks).step().phase()).isEqualTo(Phase.SCALING);
    }

    @Test
    void an_updating_set_reports_its_target_revision() {
        SetFixture set = SetFixture.running(3).with(2, NodeFixture::silent);
        set.revision = "r2";
        set.record(record -> record.withUpdatingTo(Optional.of("r2")));

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.step().phase()).isEqualTo(Phase.UPDATING);
        assertThat(step.step().phaseReason()).isEqualTo("2 of 3 nodes serve, updating to r2");
    }

    @Test
    void an_outdated_role_label_is_corrected_to_the_role_of_the_node() {
        StepUnderTest step =
                StepUnderTest.of(SetFixture.running(3).with(1, node -> node.label = Optional.of(NodeRole.JOINING)));

        assertThat(step.effects()).containsExactly(new Action.Label("cache-1", NodeRole.REPLICA));
    }
}
