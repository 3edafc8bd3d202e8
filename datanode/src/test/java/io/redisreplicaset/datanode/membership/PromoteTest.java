package io.redisreplicaset.datanode.membership;

import static io.redisreplicaset.datanode.membership.NodeUnderTest.COORDINATOR;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.ONE;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SELF;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SET;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.THREE_VOTERS;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.TWO;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.membership.Effect.AppendMarker;
import io.redisreplicaset.datanode.membership.Effect.CloseUpstream;
import io.redisreplicaset.datanode.membership.Effect.Notify;
import io.redisreplicaset.datanode.membership.Effect.ShiftReplicationId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PromoteTest {
    @Test
    void promote_changes_the_replication_id_before_appending_the_epoch_marker() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(1);
        node.fence(2);
        node.effects.clear();

        node.promote(2);

        assertThat(node.kindsOfEffects())
                .containsSubsequence(CloseUpstream.class, ShiftReplicationId.class, AppendMarker.class, Notify.class);
        assertThat(node.effects).contains(new AppendMarker(new HistoryMarker(SET, 2, THREE_VOTERS, 2, 2)));
        assertThat(node.status().role()).isEqualTo(Role.MASTER);
        assertThat(node.status().epoch()).isEqualTo(2);
        assertThat(node.status().historyEpoch()).isEqualTo(2);
        assertThat(node.status().voters()).isEqualTo(THREE_VOTERS);
        assertThat(node.status().writesOpen()).isTrue();
    }

    @Test
    void writes_wait_until_the_epoch_marker_is_appended() {
        NodeUnderTest node = NodeUnderTest.async();
        node.fence(1);

        Outcome outcome = node.node.commands().promote(SET, 1, COORDINATOR, 2, THREE_VOTERS);

        assertThat(outcome).isInstanceOf(Outcome.Accepted.class);
        assertThat(node.writesAreOpen()).isFalse();
        assertThat(node.node.writeVerdict(node.now)).isEqualTo(new WriteVerdict.Park());
        node.execute(node.node.markerAppended(100, node.now));
        assertThat(node.writesAreOpen()).isTrue();
    }

    @Test
    void a_master_that_is_the_only_voter_commits_writes_without_replicas() {
        NodeUnderTest node = NodeUnderTest.closingWhenIsolated();
        node.fence(1);

        node.accept(node.node.commands().promote(SET, 1, COORDINATOR, 1, List.of(SELF)));

        assertThat(node.writesAreOpen()).isTrue();
        assertThat(node.status().committedEpoch()).isEqualTo(1);
    }

    @Test
    void promote_does_not_change_the_recorded_epoch_in_which_the_dataset_originated() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(3);
        node.execute(node.node.replica().markerApplied(new HistoryMarker(SET, 3, THREE_VOTERS, 2, 1), 100));
        node.offset = 100;
        node.fence(4);

        node.promote(4);

        assertThat(node.status().rootEpoch()).isEqualTo(1);
    }

    @Test
    void promote_is_rejected_without_a_prior_fence() {
        assertThat(error(NodeUnderTest.async().node.commands().promote(SET, 1, COORDINATOR, 2, THREE_VOTERS)))
                .isEqualTo("NOPROMISE epoch 1 was not promised to operator/1 by this process; promised 0 to ''");
    }

    @Test
    void promote_is_rejected_if_its_coordinator_or_epoch_differs_from_the_fence() {
        NodeUnderTest node = NodeUnderTest.async();
        node.fence(2);

        assertThat(error(node.node.commands().promote(SET, 2, "operator/2", 2, THREE_VOTERS)))
                .startsWith("NOPROMISE");
        assertThat(error(node.node.commands().promote(SET, 3, COORDINATOR, 2, THREE_VOTERS)))
                .startsWith("NOPROMISE");
        assertThat(error(node.node.commands().promote(SET, 1, COORDINATOR, 2, THREE_VOTERS)))
                .isEqualTo("STALEEPOCH promised 2 to operator/1");
    }

    @Test
    void promote_is_rejected_until_the_promised_epoch_is_on_disk() {
        NodeUnderTest node = NodeUnderTest.async();
        node.diskIsSlow = true;
        node.fence(1);

        assertThat(error(node.node.commands().promote(SET, 1, COORDINATOR, 2, THREE_VOTERS)))
                .startsWith("NOPROMISE");
    }

    @Test
    void promote_is_rejected_if_the_node_restarted_after_the_fence() {
        NodeUnderTest before = NodeUnderTest.quorum();
        before.fence(5);
        NodeUnderTest after = NodeUnderTest.restarted(before.disk, LoadedHistory.nothing());

        assertThat(error(after.node.commands().promote(SET, 5, COORDINATOR, 2, THREE_VOTERS)))
                .isEqualTo(
                        "NOPROMISE epoch 5 was not promised to operator/1 by this process; promised 5 to 'operator/1'");
        // A repeated FENCE is accepted, but does not make the previous process's promise valid for PROMOTE.
        after.fence(5);
        assertThat(error(after.node.commands().promote(SET, 5, COORDINATOR, 2, THREE_VOTERS)))
                .startsWith("NOPROMISE");
    }

    @Test
    void a_crashed_master_cannot_be_promoted_again_in_the_same_epoch() {
        NodeUnderTest master = NodeUnderTest.quorum().asMasterOf(5);
        NodeUnderTest after = NodeUnderTest.restarted(master.disk, LoadedHistory.nothing());

        after.fence(5);

        assertThat(error(after.node.commands().promote(SET, 5, COORDINATOR, 2, THREE_VOTERS)))
                .startsWith("NOPROMISE");
    }

    @Test
    void a_repeated_promote_is_a_no_op() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);

        master.promote(1);

        assertThat(master.effects).isEmpty();
    }

    @Test
    void rejects_a_voter_list_without_this_node() {
        NodeUnderTest node = NodeUnderTest.async();
        node.fence(1);

        assertThat(error(node.node.commands().promote(SET, 1, COORDINATOR, 2, List.of(ONE, TWO))))
                .startsWith("ERR voters: expected this node's id " + SELF);
    }

    @Test
    void rejects_a_write_quorum_larger_than_the_voter_count() {
        NodeUnderTest node = NodeUnderTest.async();
        node.fence(1);

        assertThat(error(node.node.commands().promote(SET, 1, COORDINATOR, 4, THREE_VOTERS)))
                .isEqualTo("ERR writeQuorum: expected 1 to 3 (the voters), got 4");
        assertThat(node.status().role()).isEqualTo(Role.FENCED);
        node.promote(1);
        assertThat(node.status().role()).isEqualTo(Role.MASTER);
    }

    @Test
    void status_watchers_are_notified_once_when_a_quorum_acks_the_new_epoch() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);
        assertThat(master.status().committedEpoch()).isZero();

        master.execute(master.node.acked(ONE, 1, master.offset));

        assertThat(master.effects).containsExactly(new Notify(StatusEvent.COMMITTED));
        assertThat(master.status().committedEpoch()).isEqualTo(1);
        assertThat(master.status().committedOffset()).isEqualTo(master.offset);
        master.effects.clear();
        master.write();
        master.execute(master.node.acked(TWO, 1, master.offset));
        assertThat(master.effects).isEmpty();
    }

    @Test
    void a_master_promoted_again_still_reports_its_previous_committed_epoch() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);
        master.execute(master.node.acked(ONE, 1, master.offset));
        master.fence(2);

        master.promote(2);

        assertThat(master.status().committedEpoch()).isEqualTo(1);
        assertThat(master.status().committedOffset()).isZero();
    }

    @Test
    void promotion_marks_the_data_as_intact() {
        NodeUnderTest before = NodeUnderTest.quorum().asReplicaIn(1);
        NodeUnderTest node = NodeUnderTest.restarted(before.disk, LoadedHistory.nothing());
        assertThat(node.status().intact()).isFalse();

        node.fence(2);
        node.promote(2);

        assertThat(node.status().intact()).isTrue();
    }

    @Test
    void a_master_promoted_again_keeps_its_replication_id_unless_it_restarted_or_was_a_replica_in_between() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);
        master.fence(2);
        master.promote(2);
        assertThat(master.kindsOfEffects()).doesNotContain(ShiftReplicationId.class);

        NodeUnderTest restarted = NodeUnderTest.restarted(master.disk, LoadedHistory.nothing());
        for (NodeUnderTest interrupted : List.of(restarted, master.asReplicaIn(3))) {
            interrupted.fence(4);
            interrupted.promote(4);
            assertThat(interrupted.kindsOfEffects()).contains(ShiftReplicationId.class);
        }
    }
}
