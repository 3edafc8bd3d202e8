package io.redisreplicaset.datanode.membership;

import static io.redisreplicaset.datanode.membership.NodeUnderTest.SET;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.THREE_VOTERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.membership.Effect.SaveSnapshot;
import io.redisreplicaset.datanode.replication.Capabilities;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests the status and recovery of a node that can no longer trust its data, or has discarded it to free memory.
final class DiscardedHistoryTest {
    private static final ReplicationId REPLID = new ReplicationId("d".repeat(40));
    private static final HistoryMarker THIRD = new HistoryMarker(SET, 3, THREE_VOTERS, 2, 1);

    private static NodeUnderTest replicaAt(long offset) {
        NodeUnderTest replica = NodeUnderTest.quorum().withTwoPeers().asReplicaIn(3);
        replica.execute(replica.node.replica().markerApplied(THIRD, 100));
        replica.execute(replica.node.replica().applied(offset));
        replica.effects.clear();
        return replica;
    }

    private static NodeUnderTest withoutHistory() {
        NodeUnderTest replica = replicaAt(150);
        replica.execute(replica.node.replica().historyDiscarded(replica.now));
        return replica;
    }

    @Test
    void a_node_that_discarded_its_data_reports_offset_zero_and_sends_no_acks() {
        NodeUnderTest node = withoutHistory();

        assertThat(node.status().intact()).isFalse();
        assertThat(node.status().historyEpoch()).isZero();
        assertThat(node.status().offset()).isZero();
        assertThat(node.node.replica().ack()).isEmpty();
        assertThat(node.node.marker()).isEmpty();
    }

    @Test
    void a_replica_that_discarded_its_data_reports_itself_empty_in_the_replication_handshake() {
        assertThat(replicaAt(150).node.replica().hello(true).holdsData()).isTrue();
        assertThat(withoutHistory().node.replica().hello(true).holdsData()).isFalse();
    }

    @Test
    void a_node_that_discarded_its_data_neither_saves_nor_records_a_clean_shutdown_on_exit() {
        NodeUnderTest node = withoutHistory();

        node.execute(node.node.stop(REPLID));

        assertThat(node.kindsOfEffects()).doesNotContain(SaveSnapshot.class);
        assertThat(node.disk.orElseThrow().cleanShutdown()).isEmpty();
        LoadedHistory loaded = new LoadedHistory(Optional.of(THIRD), Optional.of(REPLID), 150, false);
        assertThat(NodeUnderTest.restarted(node.disk, loaded).status().intact()).isFalse();
    }

    @Test
    void a_replica_that_discarded_its_data_is_intact_again_only_after_catching_up_with_the_master() {
        NodeUnderTest node = withoutHistory();

        node.execute(node.node.replica().applied(140));
        node.execute(node.node.replica().markerApplied(THIRD, 140));
        assertThat(node.status().intact())
                .as("the master has not reported its offset yet")
                .isFalse();

        node.receiveMasterHeartbeat(3, 160);
        assertThat(node.status().intact()).isFalse();
        node.execute(node.node.replica().applied(160));
        assertThat(node.status().intact()).isTrue();
    }

    /// While the heartbeat was in flight, this node acked a higher offset than the master's reply reports.
    @Test
    void a_master_offset_reported_before_the_data_was_discarded_does_not_make_a_replica_intact() {
        NodeUnderTest node = replicaAt(150);
        long asked = node.now;
        node.now += NodeUnderTest.SECOND;
        node.execute(node.node.replica().historyDiscarded(node.now));

        node.execute(node.node.heartbeatAnswered(
                "cache-1", asked, new HeartbeatAnswer(NodeUnderTest.ONE, "cache-1", 3, "master", 3, 120), node.now));
        node.execute(node.node.replica().applied(140));
        node.execute(node.node.replica().markerApplied(THIRD, 140));

        assertThat(node.status().intact()).isFalse();
    }

    @Test
    void an_empty_replica_stays_intact_when_a_full_sync_discards_its_data() {
        NodeUnderTest learner = NodeUnderTest.quorum().asReplicaIn(3);

        assertThat(learner.node.replica().historyDiscarded(learner.now)).isEmpty();
        assertThat(learner.status().intact()).isTrue();
    }

    @Test
    void a_replica_must_keep_its_old_data_during_a_full_sync_only_if_it_is_an_intact_voter() {
        NodeUnderTest voter = replicaAt(150);
        assertThat(voter.node.replica().mustKeepData()).isTrue();
        assertThat(withoutHistory().node.replica().mustKeepData()).isFalse();
        assertThat(NodeUnderTest.quorum().asReplicaIn(3).node.replica().mustKeepData())
                .isFalse();

        HistoryMarker withoutIt = new HistoryMarker(SET, 4, List.of(NodeUnderTest.ONE, NodeUnderTest.TWO), 2, 1);
        voter.execute(voter.node.replica().markerApplied(withoutIt, 200));
        assertThat(voter.node.replica().mustKeepData()).isFalse();
    }

    @Test
    void discarded_data_keeps_its_last_position() {
        assertThat(withoutHistory().node.replica().lastPosition()).contains(new DataPosition(1, 3, 150));
    }

    @Test
    void in_a_quorum_mode_only_a_dismissed_voter_or_another_lineage_may_lose_acknowledged_writes() {
        DataPosition old = new DataPosition(1, 3, 150);
        assertThat(mayLose(old, new HistoryMarker(SET, 4, THREE_VOTERS, 2, 1))).isFalse();
        assertThat(mayLose(old, new HistoryMarker(SET, 4, THREE_VOTERS, 2, 4))).isTrue();
        assertThat(mayLose(old, new HistoryMarker(SET, 4, List.of(NodeUnderTest.ONE), 1, 1)))
                .isTrue();
    }

    @Test
    void data_that_a_quorum_process_has_only_loaded_may_have_been_acknowledged_in_async_mode() {
        NodeUnderTest restarted = NodeUnderTest.restarted(
                replicaAt(150).disk, new LoadedHistory(Optional.of(THIRD), Optional.of(REPLID), 150, false));
        DataPosition old = restarted.node.replica().lastPosition().orElseThrow();

        restarted.execute(restarted.node.replica().markerApplied(new HistoryMarker(SET, 4, THREE_VOTERS, 2, 1), 140));

        assertThat(restarted.node.replica().mayLackAckedWritesOf(old)).isTrue();
    }

    @Test
    void the_masters_ancestry_proves_which_writes_of_an_earlier_epoch_a_full_sync_has() {
        NodeUnderTest replica = replicaAt(150);
        replica.execute(replica.node.replica().markerApplied(new HistoryMarker(SET, 4, THREE_VOTERS, 2, 1), 400));
        assertThat(replica.node.replica().contains(new DataPosition(1, 3, 150))).isFalse();

        var master = new HeartbeatAnswer(
                NodeUnderTest.ONE,
                "cache-1",
                4,
                "master",
                4,
                400,
                0,
                0,
                4,
                0,
                Optional.empty(),
                Ancestry.parse("3:150"),
                Capabilities.NONE);
        replica.execute(replica.node.heartbeatAnswered("cache-1", replica.now, master, replica.now));

        assertThat(replica.node.replica().contains(new DataPosition(1, 3, 150))).isTrue();
        assertThat(replica.node.replica().contains(new DataPosition(1, 3, 151))).isFalse();
    }

    private static boolean mayLose(DataPosition old, HistoryMarker ofFullSync) {
        NodeUnderTest replica = replicaAt(old.offset());
        replica.execute(replica.node.replica().markerApplied(ofFullSync, 140));
        return replica.node.replica().mayLackAckedWritesOf(old);
    }

    @Test
    void a_marker_of_an_older_epoch_or_another_replica_set_is_rejected() {
        NodeUnderTest replica = replicaAt(150);

        replica.node.replica().requireContinuedBy(THIRD);
        assertThatThrownBy(
                        () -> replica.node.replica().requireContinuedBy(new HistoryMarker(SET, 2, THREE_VOTERS, 2, 1)))
                .hasMessageContaining("expected an epoch of at least 3, got 2");
        assertThatThrownBy(() ->
                        replica.node.replica().requireContinuedBy(new HistoryMarker("other", 4, THREE_VOTERS, 2, 1)))
                .hasMessageContaining("setId of the marker");
        assertThat(replica.status().historyEpoch()).isEqualTo(3);
    }

    @Test
    void a_replica_that_failed_to_apply_a_command_is_not_intact_but_keeps_its_data_and_offset() {
        NodeUnderTest node = replicaAt(150);

        node.execute(node.node.replica().commandRefused(node.now));
        node.receiveMasterHeartbeat(3, 160);

        assertThat(node.status().intact()).isFalse();
        assertThat(node.status().offset()).isEqualTo(150);
        assertThat(node.node.replica().mustKeepData()).isTrue();
        assertThat(node.node.replica().mayReplaceDataBy(Optional.of(THIRD), 149))
                .isFalse();
    }
}
