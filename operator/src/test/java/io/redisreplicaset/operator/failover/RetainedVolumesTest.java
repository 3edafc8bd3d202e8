package io.redisreplicaset.operator.failover;

import static io.redisreplicaset.operator.failover.ElectionUnderTest.election;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.lacking;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.votersToBe;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.winner;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.won;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.failover.ElectionResult.VotersBefore;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests elections when the nodes hold data but the record is lost or stale: the set was recreated on retained volumes,
/// or its status was restored from a backup.
final class RetainedVolumesTest {
    /// Returns a recreated set of `replicas` nodes, whose data was last written in epoch 4 with `voters` voters.
    private static SetFixture createdAgain(int replicas, int voters) {
        SetFixture set = SetFixture.newlyCreated(replicas);
        VoterGroup before = set.intent()
                .groupOf(IntStream.range(0, voters).mapToObj(set::voter).toList());
        for (int i = 0; i < replicas; i++) {
            set.node(i).holds(4, 100).withMarkerVoters(before).promised(4);
        }
        return set;
    }

    private static ElectionResult forecast(SetFixture set) {
        return election(set, FailoverKind.BOOTSTRAP).forecast();
    }

    private static NodeFixture killed(NodeFixture node) {
        node.intact = false;
        return node;
    }

    @Test
    void nodes_that_may_have_lost_writes_wait_for_a_late_voter() {
        SetFixture set = createdAgain(3, 3)
                .with(0, RetainedVolumesTest::killed)
                .with(1, RetainedVolumesTest::killed)
                .with(2, NodeFixture::silent);

        assertThat(lacking(forecast(set)))
                .isEqualTo(new ElectionResult.Lacking("2 intact of 3 voters are needed, 0 available", false));
    }

    @Test
    void cleanly_stopped_nodes_elect_a_master_without_a_missing_node_and_keep_it_as_voter() {
        SetFixture set = createdAgain(3, 3).with(1, node -> node.holds(4, 101)).with(2, NodeFixture::silent);

        ElectionResult result = forecast(set);

        assertThat(winner(result)).isEqualTo("cache-1");
        assertThat(votersToBe(result).voters()).containsExactly(set.voter(0), set.voter(1), Voter.unnamed("disk-2"));
        assertThat(won(result).rootEpoch()).isEqualTo(1);
        assertThat(won(result).votersBefore()).isEqualTo(VotersBefore.ARE_UNKNOWN);
    }

    @Test
    void bootstrap_waits_for_all_nodes_until_its_timeout() {
        SetFixture set = createdAgain(3, 3).with(2, NodeFixture::silent);

        assertThat(lacking(Election.bootstrap(set.view(), OutageMemory.NONE, Optional.empty(), false)
                                .forecast())
                        .why())
                .isEqualTo("bootstrap waits for 3 of 3 nodes, 2 available");
    }

    /// One data node tries the configuration first, so the others can be created arbitrarily late.
    @Test
    void a_node_created_late_gets_the_full_bootstrap_timeout() {
        SetFixture set = createdAgain(3, 3).with(2, NodeFixture::silent);
        set.node(2).seenSince = SetFixture.NOW.minusSeconds(1);
        assertThat(StepUnderTest.of(set).saved()).isEmpty();

        set.node(2).seenSince = SetFixture.NOW.minus(Deadlines.BOOTSTRAP_TIMEOUT);
        assertThat(StepUnderTest.of(set).saved()).isPresent();
    }

    @Test
    void bootstrap_waits_longer_for_a_voter_that_is_loading_its_data() {
        SetFixture set = createdAgain(3, 3).with(2, NodeFixture::silent);
        set.node(2).whySilent = "LOADING 50 % of the data is loaded";
        set.node(2).seenSince = SetFixture.NOW.minus(Deadlines.BOOTSTRAP_TIMEOUT);
        CoordinatorState memory = CoordinatorState.fresh("alpha", SetFixture.NOW.minus(Deadlines.BOOTSTRAP_LOADING));

        assertThat(StepUnderTest.of(set, memory).saved()).isEmpty();

        for (int i = 0; i < 3; i++) {
            set.node(i).seenSince = memory.watchingSince();
        }
        assertThat(StepUnderTest.of(set, memory).saved()).isPresent();
    }

    @Test
    void bootstrap_does_not_wait_longer_for_a_voter_whose_data_does_not_fit() {
        SetFixture set = createdAgain(3, 3).with(2, NodeFixture::silent);
        set.node(2).whySilent = "LOADING the data needs about 202.0 MB, and this node has 160.0 MB for it";
        set.node(2).seenSince = SetFixture.NOW.minus(Deadlines.BOOTSTRAP_TIMEOUT);

        assertThat(StepUnderTest.of(set).saved()).isPresent();
    }

    @Test
    void a_crash_looping_node_does_not_restart_the_bootstrap_timeout() {
        SetFixture set = createdAgain(3, 3).with(2, node -> node.crashLooping("no such value"));
        set.node(2).seenSince = SetFixture.NOW.minusSeconds(1);

        assertThat(StepUnderTest.of(set).saved()).isPresent();
    }

    @Test
    void a_set_recreated_with_fewer_nodes_elects_if_they_are_a_quorum_of_the_old_voters() {
        ElectionResult result = forecast(createdAgain(3, 5));

        assertThat(winner(result)).isEqualTo("cache-0");
        assertThat(votersToBe(result).size()).isEqualTo(5);
        assertThat(votersToBe(result).writeQuorum()).isEqualTo(3);
    }

    @Test
    void a_set_recreated_with_too_few_nodes_reports_the_replica_count_that_it_needs() {
        SetFixture set = createdAgain(2, 5);

        assertThat(lacking(forecast(set)))
                .isEqualTo(new ElectionResult.Lacking(
                        "3 intact of 5 voters are needed, 2 available; the data comes from a set of 5 nodes: "
                                + "set replicas: 5 so that all of them can vote",
                        true));

        set.allowDataLoss = OptionalLong.of(0);
        assertThat(votersToBe(forecast(set)).size()).isEqualTo(2);
    }

    @Test
    void the_voter_list_of_the_latest_epoch_on_any_volume_is_used() {
        SetFixture set = createdAgain(3, 3);
        VoterGroup later = new VoterGroup(
                List.of(set.voter(2), new Voter("disk-3", "cache-3"), new Voter("disk-4", "cache-4")), 2);
        set.node(2).holds(6, 20).withMarkerVoters(later);

        assertThat(lacking(forecast(set)).why()).startsWith("2 intact of 3 voters are needed, 1 available");
    }

    /// Two of four would be enough if these four were certainly the last voters. But a fifth may have joined and
    /// committed writes with the other two.
    @Test
    void a_recreated_set_of_four_voters_needs_three_for_an_election() {
        SetFixture set = createdAgain(4, 4).with(0, NodeFixture::silent).with(1, NodeFixture::silent);

        assertThat(lacking(forecast(set)).why()).isEqualTo("3 intact of 4 voters are needed, 2 available");
    }

    @Test
    void volumes_with_unrelated_data_sets_require_data_loss_approval() {
        SetFixture set = createdAgain(3, 3);
        set.node(2).rootEpoch = 3;

        assertThat(lacking(forecast(set)))
                .isEqualTo(new ElectionResult.Lacking(
                        "the data nodes hold 2 unrelated data sets, with root epochs [1, 3]", true));
    }

    /// All processes were killed before anything was saved, and then the status was lost too.
    @Test
    void bootstrap_needs_allow_data_loss_if_a_killed_node_is_empty_but_has_voted_before() {
        SetFixture set = SetFixture.newlyCreated(3).with(1, RetainedVolumesTest::killed);
        assertThat(winner(forecast(set))).isEqualTo("cache-0");

        set.node(1).promised(4);

        assertThat(lacking(forecast(set)))
                .isEqualTo(new ElectionResult.Lacking(
                        "cache-1 is empty and may have lost data: its process was killed", true));
        set.allowDataLoss = OptionalLong.of(0);
        assertThat(winner(forecast(set))).isEqualTo("cache-0");
    }

    /// The stale record lists three voters. The set has since had five, and node 4 holds more recent data.
    @Test
    void a_stale_resource_status_does_not_determine_the_voters() {
        SetFixture set = createdAgain(5, 5).with(3, NodeFixture::silent).with(4, NodeFixture::silent);
        set.record = SetRecord.initial("v7")
                .withVoters(set.groupOf(0, 1, 2), Optional.empty())
                .withMaster(new MasterRecord(set.voter(0), 2), 1);
        set.node(2).silent();

        assertThat(lacking(election(set, FailoverKind.FAILOVER).forecast()).why())
                .isEqualTo("3 intact of 5 voters are needed, 2 available");
    }

    @Test
    void a_recreated_async_set_waits_for_a_missing_node_that_may_have_been_the_master() {
        SetFixture set = createdAgain(3, 3).async().with(2, NodeFixture::silent);

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
        assertThat(StepUnderTest.of(set).step().phaseReason()).contains("waits up to 5 minutes", "allow-data-loss=0");
    }

    @Test
    void empty_nodes_elect_no_master_while_the_node_with_data_has_not_voted() {
        SetFixture set = SetFixture.newlyCreated(3);
        set.node(0).holds(4, 100).withMarkerVoters(set.groupOf(0)).promised(4);
        set.record = StepUnderTest.of(set).requireSaved();

        set.with(0, NodeFixture::silent).with(1, node -> node.promised(5)).with(2, node -> node.promised(5));

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
    }
}
