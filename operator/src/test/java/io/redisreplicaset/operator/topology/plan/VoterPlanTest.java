package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.SourceOutlook;
import io.redisreplicaset.operator.topology.model.SourceRecord;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class VoterPlanTest {
    private static List<String> wantedVoters(SetFixture set) {
        return VoterPlan.nextChange(set.view()).stream()
                .flatMap(request -> ((EpochChangeRequest.ChangeVoters) request).group().voters().stream())
                .map(Voter::nodeId)
                .toList();
    }

    /// Replaces the node with a synced replica of the same name on a new disk.
    private static void isReplaced(SetFixture set, int ordinal) {
        set.node(ordinal).onNewDisk().asReplicaIn(1, 0);
    }

    @Test
    void a_complete_set_needs_no_voter_change() {
        assertThat(VoterPlan.nextChange(SetFixture.running(3).view())).isEmpty();
    }

    @Test
    void a_synced_non_voter_becomes_a_voter() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.replicas = 4;

        assertThat(wantedVoters(set)).containsExactly("disk-0", "disk-1", "disk-2", "disk-3");
    }

    @Test
    void an_unsynced_node_does_not_become_a_voter() {
        SetFixture set = SetFixture.running(3).learner(3).with(3, node -> node.synced = false);
        set.replicas = 4;

        assertThat(wantedVoters(set)).isEmpty();
    }

    @Test
    void a_node_that_may_have_lost_writes_does_not_become_a_voter() {
        SetFixture set = SetFixture.running(3).learner(3).with(3, node -> node.intact = false);
        set.replicas = 4;

        assertThat(wantedVoters(set)).isEmpty();
    }

    @Test
    void a_node_that_has_not_saved_its_full_sync_becomes_a_voter_only_to_replace_a_lost_voter() {
        SetFixture set = SetFixture.running(3).learner(3).with(3, node -> node.awaitsSave = true);
        set.replicas = 4;
        assertThat(wantedVoters(set)).isEmpty();

        isReplaced(set, 1);
        set.node(1).awaitsSave = true;
        assertThat(wantedVoters(set)).containsExactly("disk-0", "disk-1b", "disk-2");
    }

    @Test
    void voters_are_added_one_at_a_time() {
        SetFixture set = SetFixture.running(3).learner(3).learner(4);
        set.replicas = 5;

        assertThat(wantedVoters(set)).hasSize(4);
    }

    @Test
    void a_lost_disk_is_replaced_as_voter_by_the_new_disk_of_the_same_node() {
        SetFixture set = SetFixture.running(3);
        isReplaced(set, 1);

        assertThat(wantedVoters(set)).containsExactly("disk-0", "disk-1b", "disk-2");
    }

    @Test
    void a_lost_disk_is_not_replaced_before_its_successor_is_synced() {
        SetFixture set = SetFixture.running(3).with(1, NodeFixture::onNewDisk);

        assertThat(wantedVoters(set)).isEmpty();
    }

    @Test
    void replacing_a_voter_takes_precedence_over_adding_one() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.replicas = 4;
        isReplaced(set, 2);

        assertThat(wantedVoters(set)).containsExactly("disk-0", "disk-1", "disk-2b");
    }

    @Test
    void a_scale_down_removes_voters_from_the_highest_ordinal_first() {
        SetFixture set = SetFixture.running(5);
        set.replicas = 3;

        assertThat(wantedVoters(set)).containsExactly("disk-0", "disk-1", "disk-2", "disk-3");
    }

    @Test
    void the_current_master_is_never_removed_from_the_voters() {
        SetFixture set = SetFixture.running(3);
        set.record(record -> record.withMaster(new MasterRecord(set.voter(2), 1), 1));
        set.node(0).asReplicaIn(1, 2);
        set.node(2).asMasterOf(1, set.groupOf(0, 1, 2));
        set.replicas = 2;

        assertThat(VoterPlan.nextChange(set.view())).isEmpty();
    }

    @Test
    void no_voter_change_starts_while_another_is_pending() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.replicas = 4;
        set.record(record -> record.withVoters(record.config(), Optional.of(set.groupOf(0, 1))));

        assertThat(VoterPlan.nextChange(set.view())).isEmpty();
    }

    @Test
    void a_voter_change_does_not_start_if_too_few_voters_are_synced_to_commit_it() {
        SetFixture set =
                SetFixture.running(3).with(1, node -> node.synced = false).with(2, NodeFixture::silent);
        set.replicas = 2;

        assertThat(VoterPlan.nextChange(set.view())).isEmpty();
    }

    @Test
    void a_new_write_quorum_requires_a_voter_change() {
        SetFixture set = SetFixture.running(3);
        set.writeQuorum = OptionalInt.of(3);

        EpochChangeRequest request = VoterPlan.nextChange(set.view()).orElseThrow();

        assertThat(((EpochChangeRequest.ChangeVoters) request).group().writeQuorum())
                .isEqualTo(3);
        assertThat(request.reason()).isEqualTo("the write quorum changes from 2 to 3");
    }

    @Test
    void several_voters_are_replaced_together_if_no_single_change_could_commit() {
        SetFixture set = SetFixture.running(4);
        set.writeQuorum = OptionalInt.of(4);
        set.record(record -> record.withVoters(set.groupOf(0, 1, 2, 3), Optional.empty()));
        isReplaced(set, 2);
        isReplaced(set, 3);

        assertThat(wantedVoters(set)).containsExactly("disk-0", "disk-1", "disk-2b", "disk-3b");
    }

    @Test
    void a_scale_down_removes_two_lost_voters_together_if_the_quorum_requires_it() {
        SetFixture set = SetFixture.running(5).without(3).without(4);
        set.writeQuorum = OptionalInt.of(4);
        set.record(record -> record.withVoters(set.groupOf(0, 1, 2, 3, 4), Optional.empty()));
        set.replicas = 3;

        assertThat(wantedVoters(set)).containsExactly("disk-0", "disk-1", "disk-2");
    }

    @Test
    void a_node_about_to_be_replaced_by_a_rolling_update_does_not_become_a_voter() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.replicas = 4;
        set.revision = "r2";

        assertThat(wantedVoters(set)).isEmpty();
    }

    @Test
    void a_node_that_a_rolling_update_replaces_later_still_becomes_a_voter() {
        SetFixture set = SetFixture.running(3).learner(3).learner(4);
        set.replicas = 5;
        set.revision = "r2";

        assertThat(wantedVoters(set)).containsExactly("disk-0", "disk-1", "disk-2", "disk-3");
    }

    @Test
    void fallback_voters_are_proposed_if_neither_the_old_nor_the_new_voters_can_commit() {
        SetFixture set = SetFixture.running(3);
        VoterGroup lost = new VoterGroup(
                IntStream.range(0, 3)
                        .mapToObj(i -> i == 0 ? set.voter(0) : new Voter("lost-" + i, SetFixture.name(i)))
                        .toList(),
                2);
        set.record(record -> record.withVoters(VoterGroup.NONE, Optional.of(lost)));

        EpochChangeRequest request = VoterPlan.fallback(set.view(), lost).orElseThrow();

        assertThat(((EpochChangeRequest.ChangeVoters) request).group().nodeIds())
                .containsExactlyInAnyOrder("disk-0", "disk-1", "disk-2");
    }

    @Test
    void no_fallback_voter_list_is_proposed_if_it_would_equal_the_old_or_the_new_list() {
        SetFixture set = SetFixture.running(3);
        set.record(record -> record.withVoters(set.groupOf(0, 1), Optional.of(set.groupOf(0, 1, 2))));

        assertThat(VoterPlan.fallback(set.view(), set.groupOf(0, 1))).isEmpty();
    }

    @Test
    void a_voter_change_waits_for_a_full_sync_from_the_import_source_unless_a_voter_is_missing() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.replicas = 4;
        set.node(0).source = new SourceReport(
                SourceReport.Stage.AWAITING,
                true,
                "token",
                SourceReport.Link.SYNC,
                "",
                0,
                SourceReport.Cutover.NONE,
                "",
                "",
                "",
                false,
                SourceRecord.NONE,
                SourceOutlook.NONE);
        assertThat(wantedVoters(set)).isEmpty();

        isReplaced(set, 1);
        assertThat(wantedVoters(set)).contains(set.node(1).disk);
    }
}
