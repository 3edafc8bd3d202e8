package io.redisreplicaset.operator.failover;

import static io.redisreplicaset.operator.failover.ElectionUnderTest.EPOCH;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.failover;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.twoPromised;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.votersToBe;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.winner;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.won;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.failover.ElectionResult.VotersBefore;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.StorageKind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// Tests which elections the `allow-data-loss` annotation permits, and for which epochs.
final class AllowDataLossTest {
    @Test
    void one_recycled_volume_of_three_elects_a_master_without_an_approval() {
        SetFixture set = SetFixture.newlyCreated(1);
        set.volumes = StorageKind.RECYCLED_VOLUMES;
        set.node(0).holds(1, 50).withMarkerVoters(set.groupOf(0, 1, 2)).promised(1);
        set.record = StepUnderTest.of(set).requireSaved();
        set.node(0).promised(set.record.epoch());

        assertThat(StepUnderTest.of(set).requireSaved().lastDataLoss().map(DataLoss::isApproved))
                .contains(false);
    }

    @Test
    void two_intact_voters_on_recycled_volumes_elect_a_master_without_the_third() {
        SetFixture set = recycledWithoutLastNode();
        for (int ordinal : List.of(0, 1)) {
            set.node(ordinal)
                    .holds(1, 50)
                    .withMarkerVoters(set.groupOf(0, 1, 2))
                    .promised(1);
        }
        set.record = StepUnderTest.of(set).requireSaved();
        set.node(0).promised(set.record.epoch());
        set.node(1).promised(set.record.epoch());

        assertThat(StepUnderTest.of(set).requireSaved().targetedEpoch()).isEqualTo(set.record.epoch());
    }

    @Test
    void empty_recycled_volumes_need_an_approval_while_a_data_node_is_missing() {
        SetFixture set = recycledWithoutLastNode();
        assertThat(StepUnderTest.of(set).all(Action.SaveRecord.class)).isEmpty();

        set.allowDataLoss = OptionalLong.of(0);

        assertThat(StepUnderTest.of(set).requireSaved().attempt()).isPresent();
    }

    private static SetFixture recycledWithoutLastNode() {
        SetFixture set = SetFixture.newlyCreated(3).with(2, NodeFixture::silent);
        set.volumes = StorageKind.RECYCLED_VOLUMES;
        return set;
    }

    @Test
    void recycled_volumes_need_no_approval_if_all_data_nodes_answer_and_none_was_master() {
        SetFixture fresh = SetFixture.newlyCreated(3);
        SetFixture running = SetFixture.running(3);
        fresh.volumes = StorageKind.RECYCLED_VOLUMES;
        running.volumes = StorageKind.RECYCLED_VOLUMES;

        assertThat(DataLossElection.isApproved(fresh.view())).isTrue();
        assertThat(DataLossElection.isApproved(
                        fresh.with(2, NodeFixture::silent).view()))
                .isFalse();
        assertThat(DataLossElection.isApproved(running.view())).isFalse();
    }

    @Test
    void a_bootstrap_with_allow_data_loss_is_recorded_as_an_approved_data_loss() {
        SetFixture set = SetFixture.newlyCreated(1);

        set.allowDataLoss = OptionalLong.of(0);
        set.record(record ->
                record.withAttempt(StepUnderTest.of(set).requireSaved().attempt()));
        set.node(0).promised(1);

        assertThat(StepUnderTest.of(set).requireSaved().lastDataLoss().filter(DataLoss::isApproved))
                .isPresent();
    }

    /// A voter keeps no displaced copy in a full sync, and this one has the only copy of what the first loss gave up.
    @Test
    void a_second_approval_gives_no_vote_to_a_node_whose_writes_the_first_gave_up() {
        SetFixture set = twoPromised()
                .with(1, node -> node.holds(2, 50).intact = false)
                .with(2, node -> node.holds(1, 2_000).intact = false);
        set.allowDataLoss = OptionalLong.of(1);
        assertThat(votersToBe(failover(set)).nodeIds()).containsExactlyInAnyOrder("disk-1", "disk-2");

        set.record(record -> record.withVoters(set.groupOf(0, 1), Optional.empty()));

        assertThat(votersToBe(failover(set)).nodeIds()).containsExactly("disk-1");
    }

    @Test
    void allow_data_loss_elects_a_master_without_a_quorum_and_replaces_the_voters() {
        SetFixture set = twoPromised().with(2, NodeFixture::silent);
        set.allowDataLoss = OptionalLong.of(1);

        ElectionResult result = failover(set);

        assertThat(winner(result)).isEqualTo("cache-1");
        assertThat(votersToBe(result).nodeIds()).containsExactly("disk-1");
        assertThat(won(result).votersBefore()).isEqualTo(VotersBefore.ARE_DISMISSED);
    }

    @Test
    void allow_data_loss_is_ignored_if_its_epoch_is_outdated_or_in_the_future() {
        SetFixture set = twoPromised().with(2, NodeFixture::silent);
        set.record(record -> record.withMaster(new MasterRecord(set.voter(0), 5), 1));

        set.allowDataLoss = OptionalLong.of(4);
        assertThat(DataLossElection.isApproved(set.view())).isFalse();
        set.allowDataLoss = OptionalLong.of(6);
        assertThat(DataLossElection.isApproved(set.view())).isFalse();
        set.allowDataLoss = OptionalLong.of(5);
        assertThat(DataLossElection.isApproved(set.view())).isTrue();
    }

    @Test
    void the_phase_reason_reports_an_allow_data_loss_annotation_with_the_wrong_epoch() {
        SetFixture set = SetFixture.running(3).with(0, NodeFixture::silent).with(2, NodeFixture::silent);
        set.allowDataLoss = OptionalLong.of(999);

        FailoverStep step = BlockedElection.step(
                set.view(),
                CoordinatorState.fresh(SetFixture.COORDINATOR, set.view().now()),
                "too few voters",
                failover(twoPromised().with(2, NodeFixture::silent)),
                List.of());

        assertThat(step.phaseReason()).contains("allow-data-loss is ignored: expected 1, got 999");
    }

    @Test
    void an_election_with_allow_data_loss_prefers_a_node_with_this_sets_data_to_one_with_unrelated_data() {
        SetFixture set = twoPromised().with(0, node -> node.onNewDisk().promised(EPOCH));
        set.node(1).intact = false;
        set.node(2).intact = false;
        set.node(2).holds(9, 900);
        set.node(2).rootEpoch = 9;
        set.allowDataLoss = OptionalLong.of(1);

        assertThat(winner(failover(set))).isEqualTo("cache-1");
    }

    @Test
    void allow_data_loss_has_no_effect_if_there_is_a_quorum() {
        SetFixture set = twoPromised();
        set.allowDataLoss = OptionalLong.of(1);

        assertThat(won(failover(set)).votersBefore()).isEqualTo(VotersBefore.ARE_ASKED);
    }

    @Test
    void an_election_with_allow_data_loss_drops_a_voter_that_holds_an_earlier_data_set() {
        SetFixture set = twoPromised();
        set.record(record -> record.withMaster(record.master().orElseThrow(), 2));
        set.node(1).rootEpoch = 2;
        set.node(1).intact = false;
        set.node(2).intact = false;
        set.allowDataLoss = OptionalLong.of(1);

        assertThat(votersToBe(failover(set)).nodeIds()).containsExactly("disk-1");
    }
}
