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
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// Tests which elections the `allow-data-loss` annotation permits, and for which epochs.
final class AllowDataLossTest {
    @Test
    void a_set_that_starts_on_new_volumes_records_the_approval() {
        SetFixture set = SetFixture.newlyCreated(1);

        set.allowDataLoss = OptionalLong.of(0);
        set.record(record ->
                record.withAttempt(StepUnderTest.of(set).requireSaved().attempt()));
        set.node(0).promised(1);

        assertThat(StepUnderTest.of(set).requireSaved().lastDataLoss().filter(DataLoss::isApproved))
                .isPresent();
    }

    @Test
    void approval_allows_an_election_without_a_quorum_under_new_voters() {
        SetFixture set = twoPromised().with(2, NodeFixture::silent);
        set.allowDataLoss = OptionalLong.of(1);

        ElectionResult result = failover(set);

        assertThat(winner(result)).isEqualTo("cache-1");
        assertThat(votersToBe(result).nodeIds()).containsExactly("disk-1");
        assertThat(won(result).votersBefore()).isEqualTo(VotersBefore.ARE_DISMISSED);
    }

    @Test
    void an_approval_is_valid_only_for_epochs_since_the_last_election_winner() {
        SetFixture set = twoPromised().with(2, NodeFixture::silent);
        set.record(record -> record.withMaster(new MasterRecord(set.voter(0), 5), 1));

        set.allowDataLoss = OptionalLong.of(4);
        assertThat(Election.dataLossIsAllowed(set.view())).isFalse();
        set.allowDataLoss = OptionalLong.of(6);
        assertThat(Election.dataLossIsAllowed(set.view())).isFalse();
        set.allowDataLoss = OptionalLong.of(5);
        assertThat(Election.dataLossIsAllowed(set.view())).isTrue();
    }

    @Test
    void a_blocked_set_says_that_it_ignores_the_approval_of_another_epoch() {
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
    void an_approved_election_prefers_the_sets_own_data_to_unrelated_data() {
        SetFixture set = twoPromised().with(0, node -> node.onNewDisk().promised(EPOCH));
        set.node(1).intact = false;
        set.node(2).intact = false;
        set.node(2).holds(9, 900);
        set.node(2).rootEpoch = 9;
        set.allowDataLoss = OptionalLong.of(1);

        assertThat(winner(failover(set))).isEqualTo("cache-1");
    }

    @Test
    void approval_is_not_used_if_there_is_a_quorum() {
        SetFixture set = twoPromised();
        set.allowDataLoss = OptionalLong.of(1);

        assertThat(won(failover(set)).votersBefore()).isEqualTo(VotersBefore.ARE_ASKED);
    }

    @Test
    void an_approved_election_excludes_a_replica_with_an_earlier_data_set_from_the_voters() {
        SetFixture set = twoPromised();
        set.record(record -> record.withMaster(record.master().orElseThrow(), 2));
        set.node(1).rootEpoch = 2;
        set.node(1).intact = false;
        set.node(2).intact = false;
        set.allowDataLoss = OptionalLong.of(1);

        assertThat(votersToBe(failover(set)).nodeIds()).containsExactly("disk-1");
    }
}
