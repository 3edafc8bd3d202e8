package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.PeerReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// Tests which elections report a loss, and when an election waits in order to avoid one.
final class PossibleLossTest {
    private static final long EPOCH = 3;

    /// Returns the step that follows the votes of all data nodes that answer.
    private static StepUnderTest elected(SetFixture set) {
        for (int i = 0; i < set.replicas; i++) {
            set.node(i).promised(EPOCH);
        }
        set.record(record ->
                record.withAttempt(Optional.of(set.attempt(EPOCH, FailoverKind.FAILOVER, FailoverStage.FENCING))));
        return StepUnderTest.of(set);
    }

    private static SetFixture restartedCleanly() {
        SetFixture set = SetFixture.running(3).async();
        for (int i = 0; i < 3; i++) {
            set.node(i).startedAgain().intact = true;
        }
        set.node(0).holds(1, 200);
        return set;
    }

    private static SetFixture withLateMaster() {
        SetFixture set = restartedCleanly().with(0, NodeFixture::silent);
        set.node(1).reportsPeer(0, false, -1);
        set.node(2).reportsPeer(0, false, -1);
        return set;
    }

    @Test
    void a_killed_async_master_may_lose_only_unreplicated_writes() {
        StepUnderTest step = elected(SetFixture.running(3).async().killed(0));

        assertThat(step.events()).containsExactly(Reason.DATA_LOST, Reason.FAILOVER_TARGET_SELECTED);
        assertThat(step.requireSaved().lastDataLoss().map(DataLoss::epoch)).contains(EPOCH);
    }

    @Test
    void an_async_failover_keeps_the_record_of_an_earlier_loss_of_replicated_data() {
        SetFixture set = SetFixture.running(3).async().killed(0);
        set.record(record -> record.withLastDataLoss(new DataLoss(1, "approved", SetFixture.NOW, 1)));

        assertThat(elected(set).requireSaved().replicatedLossEpoch()).isEqualTo(1);
    }

    @Test
    void a_set_that_restarts_empty_after_all_nodes_were_killed_reports_data_loss() {
        SetFixture set = SetFixture.running(3).async();
        for (int i = 0; i < 3; i++) {
            set.node(i).startedAgain().holds(0, 0);
        }
        StepUnderTest step = elected(set);

        assertThat(step.events()).contains(Reason.DATA_LOST, Reason.REPLICATED_DATA_LOST);
        assertThat(step.requireSaved().lastDataLoss().map(DataLoss::how))
                .contains("no voter has kept any data, so cache-0 starts empty");
    }

    @Test
    void no_data_loss_is_reported_if_no_write_can_have_been_lost() {
        SetFixture quorum = SetFixture.running(3).with(0, NodeFixture::silent);
        SetFixture standby = SetFixture.running(3).async().killed(0);
        standby.followsSource = true;
        SetFixture onlyTheMaster =
                restartedCleanly().with(1, NodeFixture::startedAgain).with(2, NodeFixture::onNewDisk);

        assertThat(List.of(quorum, standby, restartedCleanly(), onlyTheMaster))
                .allSatisfy(set -> assertThat(elected(set).events()).containsExactly(Reason.FAILOVER_TARGET_SELECTED));
    }

    @Test
    void restarted_replicas_wait_a_limited_time_for_their_master() {
        SetFixture set = withLateMaster();
        StepUnderTest waiting = StepUnderTest.of(set);
        assertThat(waiting.saved()).isEmpty();
        assertThat(waiting.step().phaseReason()).contains("waits up to 5 minutes", "restore cache-0");

        set.later(Deadlines.STOPPED_MASTER);
        set.node(1).askedAt = set.now;
        set.node(2).askedAt = set.now;
        assertThat(StepUnderTest.of(set, waiting.step().memory()).saved()).isPresent();
    }

    @Test
    void no_replica_is_elected_while_replicas_reach_a_restarted_master_that_the_operator_cannot() {
        SetFixture set = restartedCleanly();
        set.record(record ->
                record.withAttempt(StepUnderTest.of(set).requireSaved().attempt()));
        set.node(0).silent();
        for (NodeFixture replica : List.of(set.node(1), set.node(2))) {
            replica.promised(2).peers = List.of(new PeerReport(
                    "cache-0", SetFixture.address(0).toString(), SetFixture.disk(0), true, 10, 1, false));
        }
        CoordinatorState voting = StepUnderTest.of(set).step().memory();

        set.later(Deadlines.ATTEMPT);
        set.node(1).askedAt = set.now;
        set.node(2).askedAt = set.now;

        assertThat(StepUnderTest.of(set, voting).events()).containsExactly(Reason.FAILOVER_ABORTED);
    }

    /// The master takes longest to stop, so the restarted replicas have heard it.
    @Test
    void restarted_replicas_wait_for_a_master_that_was_fenced_when_all_pods_began_to_stop() {
        SetFixture stopping = SetFixture.running(3).async();
        for (int i = 0; i < 3; i++) {
            stopping.node(i).promised(2).deleting = true;
        }
        CoordinatorState witness = StepUnderTest.of(stopping).step().memory();
        SetFixture set = withLateMaster();
        set.node(1).reportsPeer(0, false, 100);
        set.node(2).reportsPeer(0, false, 100);

        assertThat(StepUnderTest.of(set, witness).step().phaseReason()).contains("waits up to 5 minutes");
    }

    /// All pods stop and return, and the election's winner fails before it is promoted. Returns the next election.
    private static StepUnderTest afterFailureOfWinner(int winner) {
        CoordinatorState stopped = StepUnderTest.of(
                        SetFixture.running(3).async().without(0).without(1).without(2))
                .step()
                .memory();
        SetFixture set = restartedCleanly().with(winner, node -> node.holds(1, 200));
        Attempt interrupted = set.attempt(EPOCH - 1, FailoverKind.FAILOVER, FailoverStage.FENCING)
                .promoting(set.voter(winner), set.record.config());
        set.record(record -> record.withTarget(interrupted, record.rootEpoch()));
        CoordinatorState witness = StepUnderTest.of(set, stopped).step().memory();

        set.node(winner).silent();
        set.node(2).reportsPeer(winner, false, 100);
        elected(set);
        return StepUnderTest.of(set, witness);
    }

    @Test
    void an_earlier_stop_of_all_pods_does_not_delay_the_failover_of_another_winner() {
        assertThat(afterFailureOfWinner(1).events()).contains(Reason.FAILOVER_TARGET_SELECTED);
    }

    @Test
    void a_stopped_master_that_wins_and_fails_before_its_promotion_is_still_waited_for() {
        assertThat(afterFailureOfWinner(0).events()).doesNotContain(Reason.FAILOVER_TARGET_SELECTED);
    }

    @Test
    void a_data_loss_approval_ends_the_wait_for_the_previous_master() {
        SetFixture set = withLateMaster();
        set.allowDataLoss = OptionalLong.of(1);

        assertThat(elected(set).events()).contains(Reason.DATA_LOST);
    }

    @Test
    void the_timeout_for_the_previous_master_to_return_starts_only_when_the_replicas_are_back() {
        SetFixture set = withLateMaster().with(1, NodeFixture::silent).with(2, NodeFixture::silent);
        CoordinatorState allStopped = StepUnderTest.of(set).step().memory();

        set.later(Duration.ofHours(1));
        for (NodeFixture replica : List.of(set.node(1), set.node(2))) {
            replica.answers = true;
            replica.askedAt = set.now;
        }

        assertThat(StepUnderTest.of(set, allStopped).events()).containsExactly(Reason.FAILOVER_BLOCKED);
    }

    @Test
    void starting_empty_with_allow_data_loss_after_a_lost_status_emits_data_lost() {
        SetFixture set =
                SetFixture.newlyCreated(1).with(0, node -> node.startedAgain().promised(1));
        set.allowDataLoss = OptionalLong.of(0);
        set.record = StepUnderTest.of(set).requireSaved();
        set.node(0).promised(set.record.epoch());

        assertThat(StepUnderTest.of(set).events()).contains(Reason.DATA_LOST);
    }

    @Test
    void failover_starts_immediately_if_a_new_master_dies_before_its_first_heartbeat() {
        SetFixture set = SetFixture.running(3).async().killed(0);
        set.node(1).reportsPeer(0, false, 100).timing = NodeStatus.Timing.NONE;
        set.node(2).reportsPeer(0, false, 100).timing = NodeStatus.Timing.NONE;

        assertThat(StepUnderTest.of(set).events()).contains(Reason.FAILOVER_STARTED);
    }

    @Test
    void failover_of_a_set_with_spec_source_also_waits_for_its_stopped_master() {
        SetFixture set = withLateMaster();
        set.followsSource = true;

        assertThat(StepUnderTest.of(set).events()).containsExactly(Reason.FAILOVER_BLOCKED);
    }

    @Test
    void allow_data_loss_is_not_suggested_while_no_data_node_could_be_promoted() {
        StepUnderTest step = StepUnderTest.of(SetFixture.running(1).async().without(0));

        assertThat(step.step().phaseReason())
                .contains("Wait for or restore cache-0")
                .doesNotContain("allow-data-loss");
    }

    @Test
    void a_master_deposed_by_an_unrecorded_election_is_not_reelected_by_its_own_vote() {
        SetFixture set = SetFixture.running(3).with(1, NodeFixture::silent).with(2, NodeFixture::silent);
        set.node(0).role = NodeRole.FENCED;

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
    }

    @Test
    void an_interrupted_promotion_is_reported_as_data_loss_only_if_its_target_is_unknown() {
        SetFixture set = restartedCleanly().with(2, NodeFixture::onNewDisk);
        Attempt interrupted = set.attempt(EPOCH - 1, FailoverKind.VOTERS, FailoverStage.FENCING)
                .promoting(set.voter(0), set.record.config());
        set.record(record -> record.withTarget(interrupted, record.rootEpoch()));
        CoordinatorState witness = StepUnderTest.of(set).step().memory();

        assertThat(elected(set).events())
                .as("an operator that did not see the target")
                .contains(Reason.DATA_LOST);
        assertThat(StepUnderTest.of(set, witness).events()).containsExactly(Reason.FAILOVER_TARGET_SELECTED);
    }

    @Test
    void bootstrap_reports_data_loss_risk_if_an_empty_node_was_the_replica_of_an_unknown_master() {
        SetFixture set = SetFixture.newlyCreated(1).with(0, node -> node.promised(6));
        set.node(0).role = NodeRole.REPLICA;
        set.node(0).epoch = 6;

        assertThat(StepUnderTest.of(set).events()).contains(Reason.DATA_LOSS_RISK);
    }

    /// The winner of that election may have been scaled away with writes that it had not replicated.
    @Test
    void bootstrap_asks_for_approval_if_an_empty_node_has_voted_in_an_unknown_election() {
        SetFixture set = SetFixture.newlyCreated(1).with(0, node -> node.promised(3).seenSince = SetFixture.NOW);

        StepUnderTest blocked = StepUnderTest.of(set);

        assertThat(blocked.saved()).isEmpty();
        assertThat(blocked.events()).contains(Reason.DATA_LOSS_RISK);
        assertThat(blocked.step().phaseReason()).contains("it voted in an earlier election", "allow-data-loss=0");
    }

    @Test
    void a_backup_that_is_restored_again_after_a_lost_status_does_not_pass_for_the_latest_data() {
        SetFixture set = SetFixture.newlyCreated(1).clientsRoutedTo("cache-2", Duration.ofHours(1));
        set.isRestored = true;
        set.node(0).empty = false;

        assertThat(StepUnderTest.of(set).events()).contains(Reason.DATA_LOSS_RISK);
    }

    @Test
    void a_cache_that_lost_its_status_and_all_pods_restarts_with_a_report() {
        SetFixture set = SetFixture.newlyCreated(3).async().clientsRoutedTo("cache-2", Duration.ofHours(1));
        set.persistent = false;

        assertThat(StepUnderTest.of(set).requireSaved().attempt().orElseThrow().reason())
                .startsWith("bootstrap after data loss");
    }

    /// The pod with the data is scaled away and silent, and the only trace of it is in the master's Service.
    @Test
    void a_set_that_lost_its_status_starts_empty_only_with_approval_even_if_no_answering_node_has_voted() {
        SetFixture set = SetFixture.newlyCreated(3)
                .with(1, NodeFixture::silent)
                .with(2, NodeFixture::silent)
                .clientsRoutedTo("cache-2", Duration.ofHours(1));
        set.replicas = 1;

        StepUnderTest blocked = StepUnderTest.of(set);

        assertThat(blocked.saved()).isEmpty();
        assertThat(blocked.events()).contains(Reason.DATA_LOSS_RISK);
        assertThat(blocked.step().phaseReason())
                .contains("had a master before its status was lost", "raise spec.replicas first");

        set.allowDataLoss = OptionalLong.of(0);

        assertThat(StepUnderTest.of(set).requireSaved().attempt().orElseThrow().reason())
                .startsWith("bootstrap after data loss");
    }

    @Test
    void bootstrap_waits_if_the_only_node_with_data_disappears() {
        SetFixture set = SetFixture.newlyCreated(3).with(2, node -> node.empty = false);
        set.record = StepUnderTest.of(set).requireSaved();
        set.without(2).later(Duration.ofMinutes(1));
        set.replicas = 2;
        set.node(0).askedAt = set.now;
        set.node(1).askedAt = set.now;

        StepUnderTest waiting = StepUnderTest.of(set);
        assertThat(waiting.saved()).isEmpty();
        assertThat(waiting.step().phaseReason()).contains("cache-2, which holds data", "allow-data-loss=1");
        assertThat(waiting.all(Action.CreateNode.class))
                .extracting(Action.CreateNode::node)
                .containsExactly("cache-2");

        set.allowDataLoss = OptionalLong.of(1);
        set.later(Deadlines.STAGE);
        assertThat(StepUnderTest.of(set, waiting.step().memory()).requireSaved().attempt())
                .isEmpty();
    }

    @Test
    void a_self_elected_master_that_was_never_recorded_may_lack_writes_even_after_its_permit_was_closed() {
        SetFixture set =
                restartedCleanly().record(record -> record.withPermit(101).withPossibleMastersUpTo(102));
        set.node(2).holds(2, 150);
        for (int i = 0; i < 3; i++) {
            set.node(i).promised(103);
        }
        set.record(record ->
                record.withAttempt(Optional.of(set.attempt(103, FailoverKind.FAILOVER, FailoverStage.FENCING))));

        assertThat(StepUnderTest.of(set).events()).containsExactly(Reason.DATA_LOST, Reason.FAILOVER_TARGET_SELECTED);
    }
}
