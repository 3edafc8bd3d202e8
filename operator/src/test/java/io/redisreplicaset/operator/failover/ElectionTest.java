package io.redisreplicaset.operator.failover;

import static io.redisreplicaset.operator.failover.ElectionUnderTest.EPOCH;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.election;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.failover;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.lacking;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.result;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.twoPromised;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.votersToBe;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.winner;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.won;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.failover.ElectionResult.VotersBefore;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.PeerReport;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Elections in epoch 2 of a set whose epoch 1 had node 0 as master.
final class ElectionTest {
    // ------------------------------------------------------------------ winner and quorum

    @Test
    void the_node_with_the_highest_offset_wins() {
        assertThat(winner(failover(twoPromised().with(2, node -> node.holds(1, 101)))))
                .isEqualTo("cache-2");
    }

    /// Sets the status that a replica reports after it failed to apply a write, or while a full sync overwrites its
    /// data.
    private static void holdsNothingThatCounts(NodeFixture node) {
        node.holds(0, 0);
        node.empty = false;
        node.intact = false;
        node.upstreamError = "could not apply 'hset' of its master";
    }

    @Test
    void a_node_that_failed_to_apply_a_write_never_wins_over_one_that_holds_it() {
        SetFixture set = SetFixture.running(5)
                .with(0, NodeFixture::silent)
                .with(1, node -> node.promised(EPOCH))
                .with(1, ElectionTest::holdsNothingThatCounts);
        for (int intact = 2; intact < 5; intact++) {
            set.with(intact, node -> node.promised(EPOCH));
        }

        assertThat(winner(failover(set))).isEqualTo("cache-2");
    }

    @Test
    void the_vote_of_a_node_that_failed_to_apply_a_write_does_not_count() {
        SetFixture set = twoPromised().with(2, ElectionTest::holdsNothingThatCounts);

        assertThat(lacking(failover(set)))
                .isEqualTo(new ElectionResult.Lacking("2 intact of 3 voters are needed, 1 available", false));
    }

    @Test
    void a_failover_does_not_change_the_voters() {
        ElectionResult result = failover(twoPromised());

        assertThat(votersToBe(result).isSameAs(twoPromised().record.config())).isTrue();
        assertThat(won(result).votersBefore()).isEqualTo(VotersBefore.ARE_ASKED);
        assertThat(won(result).rootEpoch()).isEqualTo(1);
    }

    @Test
    void too_few_votes_elect_no_master() {
        SetFixture set = twoPromised().with(2, NodeFixture::silent);

        assertThat(lacking(failover(set)))
                .isEqualTo(new ElectionResult.Lacking("2 intact of 3 voters are needed, 1 available", false));
    }

    @Test
    void a_vote_granted_to_another_operator_does_not_count() {
        SetFixture set = twoPromised().with(2, node -> node.promisedTo = "operator/2");

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void a_vote_in_a_later_epoch_supersedes_the_election() {
        SetFixture set = twoPromised().with(2, node -> node.promised(5));

        assertThat(failover(set)).isEqualTo(new ElectionResult.Superseded(5));
    }

    @Test
    void a_vote_counts_even_if_the_node_status_is_stale() {
        assertThat(winner(failover(twoPromised().later(Duration.ofMinutes(1))))).isEqualTo("cache-1");
    }

    @Test
    void a_missing_quorum_with_all_nodes_reachable_is_a_data_loss_risk() {
        SetFixture set = twoPromised().with(0, NodeFixture::onNewDisk).with(2, node -> node.intact = false);

        assertThat(lacking(failover(set)).isRisk()).isTrue();
    }

    @Test
    void no_data_loss_risk_is_reported_while_an_unreachable_voter_could_complete_the_quorum() {
        SetFixture set = twoPromised().with(2, node -> node.intact = false);

        assertThat(lacking(failover(set)).isRisk()).isFalse();
    }

    @Test
    void a_node_that_may_have_lost_writes_can_win_if_the_other_voters_form_a_quorum() {
        SetFixture set = SetFixture.running(5);
        for (int i = 1; i < 5; i++) {
            set.node(i).promised(EPOCH);
        }
        set.node(0).silent();
        set.node(4).intact = false;
        set.node(4).holds(1, 500);

        assertThat(winner(failover(set))).isEqualTo("cache-4");
    }

    @Test
    void a_non_voter_neither_votes_nor_wins() {
        SetFixture set = twoPromised().learner(3).with(2, NodeFixture::silent);
        set.node(3).promised(EPOCH).holds(1, 900);

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void a_node_on_a_new_disk_does_not_inherit_the_vote_of_its_old_disk() {
        SetFixture set = twoPromised().with(2, NodeFixture::onNewDisk);
        set.node(2).promised(EPOCH);

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void a_master_that_never_restarted_is_reelected_by_its_own_vote() {
        SetFixture set = SetFixture.running(3)
                .with(0, node -> node.promised(EPOCH))
                .with(1, NodeFixture::silent)
                .with(2, NodeFixture::silent)
                .reserved(EPOCH);

        assertThat(winner(failover(set))).isEqualTo("cache-0");
    }

    /// An unreserved epoch means that the record is lost or stale, so another node may have been master since.
    @Test
    void a_master_is_not_reelected_by_its_own_vote_if_its_peers_report_a_later_epoch() {
        SetFixture set = SetFixture.running(3)
                .with(
                        0,
                        node -> node.promised(EPOCH)
                                .peers
                                .replaceAll(peer -> new PeerReport(
                                        peer.name(), peer.address(), peer.nodeId(), false, 3_000, EPOCH + 1, false)))
                .with(1, NodeFixture::silent)
                .with(2, NodeFixture::silent)
                .reserved(EPOCH);

        assertThat(lacking(failover(set)).why()).isEqualTo("2 intact of 3 voters are needed, 1 available");
    }

    @Test
    void a_restarted_master_is_not_reelected_by_its_own_vote() {
        SetFixture set = SetFixture.running(3)
                .with(0, NodeFixture::startedAgain)
                .with(1, NodeFixture::silent)
                .with(2, NodeFixture::silent);
        set.node(0).promised(EPOCH);

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void a_master_is_not_reelected_by_its_own_vote_after_a_later_election_chose_a_winner() {
        SetFixture set = SetFixture.running(3)
                .with(0, node -> node.promised(EPOCH))
                .with(1, NodeFixture::silent)
                .with(2, NodeFixture::silent);
        Attempt given = set.attempt(EPOCH, FailoverKind.FAILOVER, FailoverStage.FENCING)
                .promoting(set.voter(1), set.record.config());
        set.record(record -> record.withTarget(given, 1).withAttempt(Optional.empty()));

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void a_master_is_not_reelected_by_its_own_vote_if_a_replica_has_data_of_a_later_epoch() {
        SetFixture set = SetFixture.running(3)
                .with(0, node -> node.promised(EPOCH))
                .with(1, node -> node.holds(4, 500))
                .with(2, NodeFixture::silent);

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    // ------------------------------------------------------------------ ineligible candidates

    @Test
    void a_node_with_an_unrelated_data_set_is_never_a_candidate() {
        SetFixture set = twoPromised().with(2, node -> {
            node.holds(9, 900);
            node.rootEpoch = 9;
        });
        assertThat(winner(failover(set))).isEqualTo("cache-1");

        set.node(1).rootEpoch = 8;
        assertThat(lacking(failover(set)))
                .isEqualTo(new ElectionResult.Lacking(
                        "all nodes that voted hold an unrelated data set (different root epoch)", true));
    }

    @Test
    void an_isolated_master_is_skipped_if_the_other_voters_form_a_quorum() {
        SetFixture set = twoPromised();
        set.node(0).answers = true;
        set.node(0).promised(EPOCH).holds(1, 900);
        set.node(1).reportsPeer(0, true, 4_000);
        set.node(2).reportsPeer(0, true, 3_999);
        assertThat(winner(failover(set))).isEqualTo("cache-0");

        set.node(2).reportsPeer(0, true, 4_000);
        assertThat(winner(failover(set))).isEqualTo("cache-1");
    }

    @Test
    void an_isolated_master_is_not_skipped_if_its_vote_is_needed() {
        SetFixture set = twoPromised();
        set.node(0).answers = true;
        set.node(0).promised(EPOCH);
        set.node(1).reportsPeer(0, true, 9_000);
        set.node(2).reportsPeer(0, true, 9_000);
        set.node(2).intact = false;
        assertThat(winner(failover(set))).as("its vote counts for an equal").isEqualTo("cache-1");

        set.node(0).holds(1, 900);
        assertThat(winner(failover(set))).isEqualTo("cache-0");
    }

    @Test
    void a_restarted_master_is_not_skipped_for_heartbeats_missed_before_the_restart() {
        SetFixture set = twoPromised().with(0, node -> node.startedAgain().promised(EPOCH));
        set.node(0).holds(1, 900);
        set.node(1).reportsPeer(0, true, 9_000);
        set.node(2).reportsPeer(0, true, 9_000);

        assertThat(winner(failover(set))).isEqualTo("cache-0");
    }

    // ------------------------------------------------------------------ voters that lost their data

    @Test
    void an_empty_node_does_not_win_while_others_may_have_data() {
        SetFixture set = twoPromised().async().with(0, NodeFixture::silent);
        set.node(1).holds(0, 0);
        set.node(2).holds(0, 0);

        assertThat(lacking(failover(set)).why())
                .isEqualTo("the reachable voters are empty, and other nodes may hold data");
    }

    @Test
    void an_empty_node_wins_if_all_voters_are_reachable_and_empty() {
        SetFixture set =
                twoPromised().async().with(0, node -> node.startedAgain().promised(EPOCH));
        for (int i = 0; i < 3; i++) {
            set.node(i).holds(0, 0);
        }

        assertThat(winner(failover(set))).isEqualTo("cache-0");
    }

    @Test
    void electing_an_empty_voter_is_a_data_loss_risk_if_a_non_voter_has_data() {
        SetFixture set = twoPromised()
                .async()
                .with(0, node -> node.startedAgain().promised(EPOCH))
                .learner(3);
        for (int i = 0; i < 3; i++) {
            set.node(i).holds(0, 0);
        }

        assertThat(lacking(failover(set)).isRisk()).isTrue();
    }

    // ------------------------------------------------------------------ unfinished changes

    private static SetFixture unfinished(SetFixture set, int... newer) {
        return set.record(record -> record.withVoters(record.config(), Optional.of(set.groupOf(newer))));
    }

    @Test
    void a_pending_voter_change_needs_votes_from_the_old_and_the_new_voters() {
        SetFixture set = unfinished(twoPromised().with(2, NodeFixture::silent), 0, 1);

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void a_failover_keeps_a_pending_voter_change_that_can_be_committed() {
        SetFixture set = twoPromised().learner(3);
        set.node(3).promised(EPOCH);
        unfinished(set, 0, 1, 2, 3);

        assertThat(votersToBe(failover(set)).size()).isEqualTo(4);
    }

    @Test
    void a_failover_reverts_a_pending_voter_change_that_cannot_be_committed() {
        SetFixture set = unfinished(twoPromised().learner(3), 0, 1, 2, 3);
        set.node(3).silent();

        assertThat(votersToBe(failover(set)).size()).isEqualTo(3);
    }

    @Test
    void a_failover_reverts_a_pending_voter_change_that_excludes_the_winner() {
        SetFixture set = unfinished(twoPromised().with(2, node -> node.holds(1, 101)), 0, 1);

        ElectionResult result = failover(set);

        assertThat(winner(result)).isEqualTo("cache-2");
        assertThat(votersToBe(result).size()).isEqualTo(3);
    }

    // ------------------------------------------------------------------ changes of voters

    private static ElectionResult change(SetFixture set, VoterGroup wanted) {
        return Election.voterChange(set.reserved(EPOCH).view(), OutageMemory.NONE, set.voter(0), Optional.of(wanted))
                .result(EPOCH, SetFixture.COORDINATOR);
    }

    @Test
    void a_voter_change_requests_only_the_vote_of_the_master() {
        SetFixture set = SetFixture.running(3);

        List<String> asked = Election.voterChange(
                        set.view(), OutageMemory.NONE, set.voter(0), Optional.of(set.groupOf(0, 1)))
                .electorate()
                .stream()
                .map(ObservedNode::name)
                .toList();

        assertThat(asked).containsExactly("cache-0");
    }

    @Test
    void the_vote_of_the_master_suffices_for_a_voter_change() {
        SetFixture set = SetFixture.running(3).learner(3).with(0, node -> node.promised(EPOCH));

        assertThat(votersToBe(change(set, set.groupOf(0, 1, 2, 3))).size()).isEqualTo(4);
    }

    @Test
    void replacements_for_lost_voters_must_catch_up_with_the_master_before_they_become_voters() {
        SetFixture set = SetFixture.running(3).with(0, node -> node.promised(EPOCH));
        VoterGroup lost = new VoterGroup(
                List.of(set.voter(0), new Voter("lost-1", "cache-1"), new Voter("lost-2", "cache-2")), 2);
        set.record(record -> record.withVoters(VoterGroup.NONE, Optional.of(lost)));
        set.node(1).holds(1, 99);
        set.node(2).holds(1, 99);
        VoterGroup third = set.groupOf(0, 1, 2);
        assertThat(lacking(change(set, third)).why()).isEqualTo("the new voters have not caught up with the master");

        set.node(2).holds(1, 100);
        set.node(2).awaitsDisk = true;
        assertThat(lacking(change(set, third)).why()).isEqualTo("the new voters have not caught up with the master");

        set.node(2).awaitsDisk = false;

        assertThat(votersToBe(change(set, third)).isSameAs(third)).isTrue();
        assertThat(won(change(set, third)).votersBefore()).isEqualTo(VotersBefore.ARE_DISMISSED);
    }

    // ------------------------------------------------------------------ forecast before fencing

    @Test
    void the_predicted_result_counts_only_reachable_nodes() {
        SetFixture set = SetFixture.running(3).with(0, NodeFixture::silent);
        assertThat(winner(election(set, FailoverKind.FAILOVER).forecast())).isEqualTo("cache-1");

        set.node(1).silent();
        assertThat(election(set, FailoverKind.FAILOVER).forecast()).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void the_predicted_result_ignores_stale_node_statuses() {
        SetFixture set = SetFixture.running(3).later(Duration.ofSeconds(3));

        assertThat(election(set, FailoverKind.FAILOVER).forecast()).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void a_failover_during_a_voter_change_requests_votes_from_old_and_new_voters() {
        SetFixture set = unfinished(SetFixture.running(3).learner(3).learner(4), 0, 1, 2, 3);

        assertThat(election(set, FailoverKind.FAILOVER).electorate().stream().map(ObservedNode::name))
                .containsExactly("cache-0", "cache-1", "cache-2", "cache-3");
    }
}
