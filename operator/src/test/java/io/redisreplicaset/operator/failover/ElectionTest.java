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
    void the_one_that_holds_the_most_wins() {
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
    void its_promise_does_not_count() {
        SetFixture set = twoPromised().with(2, ElectionTest::holdsNothingThatCounts);

        assertThat(lacking(failover(set)))
                .isEqualTo(new ElectionResult.Lacking("2 intact of 3 voters are needed, 1 available", false));
    }

    @Test
    void the_voters_stay_as_they_are() {
        ElectionResult result = failover(twoPromised());

        assertThat(votersToBe(result).isSameAs(twoPromised().record.config())).isTrue();
        assertThat(won(result).votersBefore()).isEqualTo(VotersBefore.ARE_ASKED);
        assertThat(won(result).rootEpoch()).isEqualTo(1);
    }

    @Test
    void too_few_promises_elect_nobody() {
        SetFixture set = twoPromised().with(2, NodeFixture::silent);

        assertThat(lacking(failover(set)))
                .isEqualTo(new ElectionResult.Lacking("2 intact of 3 voters are needed, 1 available", false));
    }

    @Test
    void a_promise_to_another_coordinator_is_none() {
        SetFixture set = twoPromised().with(2, node -> node.promisedTo = "operator/2");

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void a_promise_of_a_later_epoch_ends_this_one() {
        SetFixture set = twoPromised().with(2, node -> node.promised(5));

        assertThat(failover(set)).isEqualTo(new ElectionResult.Superseded(5));
    }

    @Test
    void a_promise_counts_however_old_its_status_is() {
        assertThat(winner(failover(twoPromised().later(Duration.ofMinutes(1))))).isEqualTo("cache-1");
    }

    @Test
    void where_everybody_answers_and_it_is_not_enough_waiting_cannot_help() {
        SetFixture set = twoPromised().with(0, NodeFixture::onNewDisk).with(2, node -> node.intact = false);

        assertThat(lacking(failover(set)).isRisk()).isTrue();
    }

    @Test
    void a_voter_that_is_away_may_help_when_it_comes_back() {
        SetFixture set = twoPromised().with(2, node -> node.intact = false);

        assertThat(lacking(failover(set)).isRisk()).isFalse();
    }

    @Test
    void a_node_that_may_have_forgotten_something_can_win_where_others_vouch_for_the_rest() {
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
    void a_learner_neither_votes_nor_wins() {
        SetFixture set = twoPromised().learner(3).with(2, NodeFixture::silent);
        set.node(3).promised(EPOCH).holds(1, 900);

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void a_new_disk_does_not_vote_for_the_old_one() {
        SetFixture set = twoPromised().with(2, NodeFixture::onNewDisk);
        set.node(2).promised(EPOCH);

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void the_master_of_before_wins_again_where_it_is_unbroken_and_alone() {
        SetFixture set = SetFixture.running(3)
                .with(0, node -> node.promised(EPOCH))
                .with(1, NodeFixture::silent)
                .with(2, NodeFixture::silent)
                .reserved(EPOCH);

        assertThat(winner(failover(set))).isEqualTo("cache-0");
    }

    /// An unreserved epoch means that the record is lost or stale, so another node may have been master since.
    @Test
    void a_master_that_heard_of_an_epoch_which_was_never_reserved_does_not_win_alone() {
        SetFixture set = SetFixture.running(3)
                .with(
                        0,
                        node -> node.promised(EPOCH)
                                .peers
                                .replaceAll(peer -> new PeerReport(
                                        peer.name(), peer.address(), peer.nodeId(), false, 3_000, EPOCH + 1)))
                .with(1, NodeFixture::silent)
                .with(2, NodeFixture::silent)
                .reserved(EPOCH);

        assertThat(lacking(failover(set)).why()).isEqualTo("2 intact of 3 voters are needed, 1 available");
    }

    @Test
    void a_broken_master_is_one_voter_among_others() {
        SetFixture set = SetFixture.running(3)
                .with(0, NodeFixture::startedAgain)
                .with(1, NodeFixture::silent)
                .with(2, NodeFixture::silent);
        set.node(0).promised(EPOCH);

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void a_master_of_an_epoch_before_the_last_target_is_not_the_latest() {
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
    void a_history_beyond_the_last_target_shows_that_the_record_is_an_old_one() {
        SetFixture set = SetFixture.running(3)
                .with(0, node -> node.promised(EPOCH))
                .with(1, node -> node.holds(4, 500))
                .with(2, NodeFixture::silent);

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    // ------------------------------------------------------------------ ineligible candidates

    @Test
    void a_node_of_another_lineage_is_never_a_candidate() {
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
    void an_isolated_master_is_not_skipped_if_its_promise_is_needed() {
        SetFixture set = twoPromised();
        set.node(0).answers = true;
        set.node(0).promised(EPOCH);
        set.node(1).reportsPeer(0, true, 9_000);
        set.node(2).reportsPeer(0, true, 9_000);
        set.node(2).intact = false;

        assertThat(winner(failover(set))).isEqualTo("cache-0");
    }

    @Test
    void a_process_that_was_started_again_is_not_passed_over_for_the_silence_of_before() {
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
    void where_all_voters_answer_and_none_has_data_there_is_none() {
        SetFixture set =
                twoPromised().async().with(0, node -> node.startedAgain().promised(EPOCH));
        for (int i = 0; i < 3; i++) {
            set.node(i).holds(0, 0);
        }

        assertThat(winner(failover(set))).isEqualTo("cache-0");
    }

    @Test
    void not_so_where_a_learner_holds_what_the_voters_lost() {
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
    void an_unfinished_change_needs_promises_of_both_groups() {
        SetFixture set = unfinished(twoPromised().with(2, NodeFixture::silent), 0, 1);

        assertThat(failover(set)).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void an_unfinished_change_goes_on_where_it_can_be_committed() {
        SetFixture set = twoPromised().learner(3);
        set.node(3).promised(EPOCH);
        unfinished(set, 0, 1, 2, 3);

        assertThat(votersToBe(failover(set)).size()).isEqualTo(4);
    }

    @Test
    void an_unfinished_change_is_taken_back_where_it_cannot_be_committed() {
        SetFixture set = unfinished(twoPromised().learner(3), 0, 1, 2, 3);
        set.node(3).silent();

        assertThat(votersToBe(failover(set)).size()).isEqualTo(3);
    }

    @Test
    void a_winner_that_the_change_leaves_out_takes_it_back() {
        SetFixture set = unfinished(twoPromised().with(2, node -> node.holds(1, 101)), 0, 1);

        ElectionResult result = failover(set);

        assertThat(winner(result)).isEqualTo("cache-2");
        assertThat(votersToBe(result).size()).isEqualTo(3);
    }

    // ------------------------------------------------------------------ changes of voters

    private static ElectionResult change(SetFixture set, VoterGroup wanted) {
        return new Election(
                        set.reserved(EPOCH).view(),
                        OutageMemory.NONE,
                        FailoverKind.VOTERS,
                        Optional.of(set.voter(0)),
                        Optional.of(wanted),
                        true)
                .result(EPOCH, SetFixture.COORDINATOR);
    }

    @Test
    void a_change_of_voters_asks_the_master_only() {
        SetFixture set = SetFixture.running(3);

        List<String> asked = new Election(
                        set.view(),
                        OutageMemory.NONE,
                        FailoverKind.VOTERS,
                        Optional.of(set.voter(0)),
                        Optional.of(set.groupOf(0, 1)),
                        true)
                .electorate().stream().map(ObservedNode::name).toList();

        assertThat(asked).containsExactly("cache-0");
    }

    @Test
    void the_masters_own_promise_changes_the_voters() {
        SetFixture set = SetFixture.running(3).learner(3).with(0, node -> node.promised(EPOCH));

        assertThat(votersToBe(change(set, set.groupOf(0, 1, 2, 3))).size()).isEqualTo(4);
    }

    @Test
    void a_third_group_has_to_hold_what_the_master_holds_before_it_counts() {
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
    void a_forecast_counts_the_nodes_that_respond_now() {
        SetFixture set = SetFixture.running(3).with(0, NodeFixture::silent);
        assertThat(winner(election(set, FailoverKind.FAILOVER).forecast())).isEqualTo("cache-1");

        set.node(1).silent();
        assertThat(election(set, FailoverKind.FAILOVER).forecast()).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void a_forecast_does_not_count_on_an_old_status() {
        SetFixture set = SetFixture.running(3).later(Duration.ofSeconds(3));

        assertThat(election(set, FailoverKind.FAILOVER).forecast()).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void a_failover_asks_all_voters_of_both_groups() {
        SetFixture set = unfinished(SetFixture.running(3).learner(3).learner(4), 0, 1, 2, 3);

        assertThat(election(set, FailoverKind.FAILOVER).electorate().stream().map(ObservedNode::name))
                .containsExactly("cache-0", "cache-1", "cache-2", "cache-3");
    }
}
