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
    void nodes_that_may_have_forgotten_writes_wait_for_the_one_that_comes_late() {
        SetFixture set = createdAgain(3, 3)
                .with(0, RetainedVolumesTest::killed)
                .with(1, RetainedVolumesTest::killed)
                .with(2, NodeFixture::silent);

        assertThat(lacking(forecast(set)))
                .isEqualTo(new ElectionResult.Lacking("2 intact of 3 voters are needed, 0 available", false));
    }

    @Test
    void intact_nodes_elect_without_the_one_that_comes_late_and_it_keeps_its_vote() {
        SetFixture set = createdAgain(3, 3).with(1, node -> node.holds(4, 101)).with(2, NodeFixture::silent);

        ElectionResult result = forecast(set);

        assertThat(winner(result)).isEqualTo("cache-1");
        assertThat(votersToBe(result).voters()).containsExactly(set.voter(0), set.voter(1), Voter.unnamed("disk-2"));
        assertThat(won(result).rootEpoch()).isEqualTo(1);
        assertThat(won(result).votersBefore()).isEqualTo(VotersBefore.ARE_UNKNOWN);
    }

    @Test
    void all_nodes_get_their_time_to_come() {
        SetFixture set = createdAgain(3, 3).with(2, NodeFixture::silent);

        assertThat(lacking(new Election(
                                        set.view(),
                                        OutageMemory.NONE,
                                        FailoverKind.BOOTSTRAP,
                                        Optional.empty(),
                                        Optional.empty(),
                                        false)
                                .forecast())
                        .why())
                .isEqualTo("bootstrap waits for 3 of 3 nodes, 2 available");
    }

    /// One data node tries the configuration first, so the others can be created arbitrarily late.
    @Test
    void a_node_that_was_made_late_gets_its_time_too() {
        SetFixture set = createdAgain(3, 3).with(2, NodeFixture::silent);
        set.node(2).seenSince = SetFixture.NOW.minusSeconds(1);
        assertThat(StepUnderTest.of(set).saved()).isEmpty();

        set.node(2).seenSince = SetFixture.NOW.minus(Deadlines.BOOTSTRAP_TIMEOUT);
        assertThat(StepUnderTest.of(set).saved()).isPresent();
    }

    @Test
    void a_node_that_can_not_run_is_not_waited_for_each_time_it_is_started() {
        SetFixture set = createdAgain(3, 3).with(2, node -> node.crashLooping("no such value"));
        set.node(2).seenSince = SetFixture.NOW.minusSeconds(1);

        assertThat(StepUnderTest.of(set).saved()).isPresent();
    }

    @Test
    void fewer_nodes_than_before_elect_where_they_are_enough_of_those_that_voted() {
        ElectionResult result = forecast(createdAgain(3, 5));

        assertThat(winner(result)).isEqualTo("cache-0");
        assertThat(votersToBe(result).size()).isEqualTo(5);
        assertThat(votersToBe(result).writeQuorum()).isEqualTo(3);
    }

    @Test
    void fewer_nodes_than_an_election_needs_say_how_the_others_can_be_asked() {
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
    void the_latest_marker_determines_the_voters() {
        SetFixture set = createdAgain(3, 3);
        VoterGroup later = new VoterGroup(
                List.of(set.voter(2), new Voter("disk-3", "cache-3"), new Voter("disk-4", "cache-4")), 2);
        set.node(2).holds(6, 20).withMarkerVoters(later);

        assertThat(lacking(forecast(set)).why()).startsWith("2 intact of 3 voters are needed, 1 available");
    }

    /// Two of four would be enough if these four were certainly the last voters. But a fifth may have joined and
    /// committed writes with the other two.
    @Test
    void where_one_more_voter_may_have_come_its_write_quorum_is_reckoned_with() {
        SetFixture set = createdAgain(4, 4).with(0, NodeFixture::silent).with(1, NodeFixture::silent);

        assertThat(lacking(forecast(set)).why()).isEqualTo("3 intact of 4 voters are needed, 2 available");
    }

    @Test
    void data_of_two_lineages_still_needs_approval() {
        SetFixture set = createdAgain(3, 3);
        set.node(2).rootEpoch = 3;

        assertThat(lacking(forecast(set)))
                .isEqualTo(new ElectionResult.Lacking(
                        "the data nodes hold 2 unrelated data sets, with root epochs [1, 3]", true));
    }

    /// All processes were killed before anything was saved, and then the status was lost too.
    @Test
    void nodes_that_have_forgotten_all_do_not_pass_for_new_ones() {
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
    void a_stale_record_does_not_determine_the_voters() {
        SetFixture set = createdAgain(5, 5).with(3, NodeFixture::silent).with(4, NodeFixture::silent);
        set.record = SetRecord.initial("v7")
                .withVoters(set.groupOf(0, 1, 2), Optional.empty())
                .withMaster(new MasterRecord(set.voter(0), 2), 1);
        set.node(2).silent();

        assertThat(lacking(election(set, FailoverKind.FAILOVER).forecast()).why())
                .isEqualTo("3 intact of 5 voters are needed, 2 available");
    }

    @Test
    void an_async_set_waits_for_a_late_volume_that_may_have_been_the_masters() {
        SetFixture set = createdAgain(3, 3).async().with(2, NodeFixture::silent);

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
        assertThat(StepUnderTest.of(set).step().phaseReason()).contains("waits up to 5 minutes", "allow-data-loss=0");
    }

    @Test
    void new_nodes_do_not_start_empty_because_the_one_with_the_data_is_slow_to_vote() {
        SetFixture set = SetFixture.newlyCreated(3);
        set.node(0).holds(4, 100).withMarkerVoters(set.groupOf(0)).promised(4);
        set.record = StepUnderTest.of(set).requireSaved();

        set.with(0, NodeFixture::silent).with(1, node -> node.promised(5)).with(2, node -> node.promised(5));

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
    }
}
