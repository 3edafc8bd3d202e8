package io.redisreplicaset.datanode.membership;

import static io.redisreplicaset.datanode.membership.NodeUnderTest.COORDINATOR;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SELF;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SET;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.THREE_VOTERS;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.membership.Effect.CloseUpstream;
import io.redisreplicaset.datanode.membership.Effect.ConnectUpstream;
import io.redisreplicaset.datanode.membership.Effect.DropClients;
import io.redisreplicaset.datanode.membership.Effect.Notify;
import io.redisreplicaset.datanode.membership.Effect.PersistMeta;
import io.redisreplicaset.datanode.membership.Effect.SaveSnapshot;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests a node's role after startup, and whether it is intact: able to prove that it holds every write it acked.
final class BootTest {
    private static final ReplicationId REPLID = new ReplicationId("d".repeat(40));
    private static final HistoryMarker THIRD = new HistoryMarker(SET, 3, THREE_VOTERS, 2, 1);

    private static LoadedHistory loaded(HistoryMarker marker, long offset) {
        return new LoadedHistory(Optional.of(marker), Optional.of(REPLID), offset, false);
    }

    private static NodeUnderTest replicaAt(long offset) {
        NodeUnderTest replica = NodeUnderTest.quorum().asReplicaIn(3);
        replica.execute(replica.node.replica().markerApplied(THIRD, 100));
        replica.execute(replica.node.replica().applied(offset));
        replica.effects.clear();
        return replica;
    }

    @Test
    void a_new_node_persists_its_id_and_starts_read_only_in_the_joining_role() {
        NodeUnderTest node = NodeUnderTest.async();

        assertThat(node.effects).containsExactly(new PersistMeta(NodeMeta.ofNewDisk(SET, SELF)));
        assertThat(node.status().role()).isEqualTo(Role.JOINING);
        assertThat(node.status().intact()).isTrue();
        assertThat(node.writesAreOpen()).isFalse();
        assertThat(node.node.writeVerdict(node.now)).isEqualTo(new WriteVerdict.Refuse(Mastership.READONLY));
    }

    @Test
    void a_restarted_master_comes_back_as_joining_and_rejects_writes() {
        NodeUnderTest master = NodeUnderTest.quorum().asMasterOf(3);

        NodeUnderTest again = NodeUnderTest.restarted(master.disk, loaded(THIRD, 100));

        assertThat(again.status().role()).isEqualTo(Role.JOINING);
        assertThat(again.status().promisedEpoch()).isEqualTo(3);
        assertThat(again.writesAreOpen()).isFalse();
    }

    @Test
    void a_restarted_replica_reconnects_to_its_upstream() {
        NodeUnderTest again = NodeUnderTest.restarted(replicaAt(150).disk, loaded(THIRD, 100));

        assertThat(again.status().role()).isEqualTo(Role.REPLICA);
        assertThat(again.effects).endsWith(new ConnectUpstream(new Upstream(3, "10.0.0.9", 6379)));
    }

    @Test
    void a_restarted_replica_does_not_reconnect_to_the_upstream_of_a_superseded_epoch() {
        NodeUnderTest replica = replicaAt(150);
        replica.fence(4);

        NodeUnderTest again = NodeUnderTest.restarted(replica.disk, loaded(THIRD, 100));

        assertThat(again.status().role()).isEqualTo(Role.JOINING);
        assertThat(again.kindsOfEffects()).doesNotContain(ConnectUpstream.class);
    }

    @Test
    void data_is_not_marked_intact_after_a_crash() {
        NodeUnderTest again = NodeUnderTest.restarted(replicaAt(150).disk, loaded(THIRD, 150));

        assertThat(again.status().intact()).isFalse();
    }

    @Test
    void data_stays_intact_after_a_crash_if_the_aof_was_fsynced_before_each_ack() {
        NodeUnderTest again = NodeUnderTest.restarted(
                replicaAt(150).disk, new LoadedHistory(Optional.of(THIRD), Optional.of(REPLID), 150, true));

        assertThat(again.status().intact()).isTrue();
    }

    @Test
    void a_clean_shutdown_saves_the_snapshot_before_recording_itself_as_clean() {
        NodeUnderTest replica = replicaAt(150);

        replica.execute(replica.node.stop(REPLID));

        assertThat(replica.kindsOfEffects())
                .containsExactly(DropClients.class, CloseUpstream.class, SaveSnapshot.class, PersistMeta.class);
        assertThat(replica.disk.orElseThrow().cleanShutdown()).contains(new CleanShutdown(3, REPLID, 150));
    }

    @Test
    void data_is_intact_only_if_the_loaded_offset_matches_the_clean_shutdown() {
        NodeUnderTest replica = replicaAt(150);
        replica.execute(replica.node.stop(REPLID));

        assertThat(NodeUnderTest.restarted(replica.disk, loaded(THIRD, 150))
                        .status()
                        .intact())
                .isTrue();
        assertThat(NodeUnderTest.restarted(replica.disk, loaded(THIRD, 149))
                        .status()
                        .intact())
                .isFalse();
        assertThat(NodeUnderTest.restarted(replica.disk, LoadedHistory.nothing())
                        .status()
                        .intact())
                .isFalse();
    }

    /// Otherwise the replica would be mistaken for the uninterrupted master of its epoch, whose promise alone
    /// suffices for an election.
    @Test
    void a_replica_that_has_shut_down_reports_the_fenced_role_and_epoch_0() {
        NodeUnderTest replica = NodeUnderTest.quorum().asReplicaIn(3);

        replica.execute(replica.node.stop(REPLID));

        assertThat(replica.status().role()).isEqualTo(Role.FENCED);
        assertThat(replica.status().epoch()).isZero();
        assertThat(replica.status().shuttingDown()).isTrue();
    }

    @Test
    void a_master_that_has_stopped_keeps_reporting_its_epoch() {
        NodeUnderTest master = NodeUnderTest.quorum().asMasterOf(3);

        master.execute(master.node.stop(REPLID));

        assertThat(master.status().epoch()).isEqualTo(3);
    }

    /// Writes acked after the stop would be missing from the snapshot that the clean-shutdown record declares complete.
    @Test
    void a_stopped_node_rejects_promote_and_follow_and_sends_no_acks() {
        NodeUnderTest node = NodeUnderTest.quorum().asReplicaIn(3);
        node.execute(node.node.stop(REPLID));
        node.fence(4);

        assertThat(error(node.node.commands().promote(SET, 4, COORDINATOR, 2, THREE_VOTERS)))
                .isEqualTo("ERR This node is shutting down");
        assertThat(error(node.node.commands().follow(SET, 4, "10.0.0.9", 6379)))
                .isEqualTo("ERR This node is shutting down");
        assertThat(node.node.replica().ack()).isEmpty();
    }

    @Test
    void a_crash_after_a_clean_restart_is_not_mistaken_for_a_clean_shutdown() {
        NodeUnderTest replica = replicaAt(150);
        replica.execute(replica.node.stop(REPLID));
        NodeUnderTest again = NodeUnderTest.restarted(replica.disk, loaded(THIRD, 150));

        NodeUnderTest killedAndBackOnTheOldSnapshot = NodeUnderTest.restarted(again.disk, loaded(THIRD, 150));

        assertThat(killedAndBackOnTheOldSnapshot.status().intact()).isFalse();
    }

    /// The old clean-shutdown record is still on disk, but a pending write will clear it, so it must be written again.
    @Test
    void a_shutdown_right_after_startup_is_recorded_as_clean_even_on_a_slow_disk() {
        NodeUnderTest replica = replicaAt(150);
        replica.execute(replica.node.stop(REPLID));
        NodeUnderTest again = NodeUnderTest.restartedOnSlowDisk(replica.disk, loaded(THIRD, 150));

        again.execute(again.node.stop(REPLID));

        assertThat(again.lastRequestedMeta().cleanShutdown()).contains(new CleanShutdown(3, REPLID, 150));
    }

    /// A node with a slow disk receives FOLLOW for upstream A, then B, then A again.
    @Test
    void the_latest_upstream_is_persisted_even_on_a_slow_disk() {
        NodeUnderTest replica = NodeUnderTest.quorum().asReplicaIn(3);
        replica.diskIsSlow = true;

        replica.accept(replica.node.commands().follow(SET, 3, "10.0.0.8", 6379));
        replica.accept(replica.node.commands().follow(SET, 3, "10.0.0.9", 6379));

        assertThat(replica.lastRequestedMeta().upstream()).contains(new Upstream(3, "10.0.0.9", 6379));
    }

    @Test
    void a_node_that_may_have_lost_writes_records_no_clean_shutdown() {
        NodeUnderTest notIntact = NodeUnderTest.restarted(replicaAt(150).disk, loaded(THIRD, 120));

        notIntact.execute(notIntact.node.stop(REPLID));

        assertThat(notIntact.disk.orElseThrow().cleanShutdown()).isEmpty();
    }

    @Test
    void a_crashed_replica_is_intact_again_once_it_reaches_the_reported_master_offset() {
        NodeUnderTest node = NodeUnderTest.restarted(replicaAt(150).disk, loaded(THIRD, 120));
        node.withTwoPeers().receiveMasterHeartbeat(3, 160);
        node.effects.clear();

        node.execute(node.node.replica().applied(159));
        assertThat(node.status().intact()).isFalse();
        node.execute(node.node.replica().applied(160));

        assertThat(node.status().intact()).isTrue();
        assertThat(node.effects).containsExactly(new Notify(StatusEvent.INTACT));
    }

    @Test
    void syncing_from_a_lagging_replica_does_not_mark_the_data_intact() {
        NodeUnderTest node = NodeUnderTest.restarted(replicaAt(150).disk, loaded(THIRD, 120));

        node.execute(node.node.replica().markerApplied(THIRD, 130));

        assertThat(node.status().intact()).isFalse();
    }

    @Test
    void catching_up_with_a_stale_master_does_not_mark_the_data_intact() {
        NodeUnderTest replica = replicaAt(150);
        replica.fence(5);
        NodeUnderTest node = NodeUnderTest.restarted(replica.disk, loaded(THIRD, 120));
        node.withTwoPeers().receiveMasterHeartbeat(3, 120);

        assertThat(node.status().intact()).isFalse();
    }

    @Test
    void a_crashed_replica_is_intact_again_once_it_replicates_a_newer_epoch() {
        NodeUnderTest node = NodeUnderTest.restarted(replicaAt(150).disk, loaded(THIRD, 120));
        node.accept(node.node.commands().follow(SET, 4, "10.0.0.9", 6379));

        node.execute(node.node.replica().markerApplied(new HistoryMarker(SET, 4, THREE_VOTERS, 2, 1), 140));

        assertThat(node.status().intact()).isTrue();
    }

    @Test
    void the_promised_epoch_is_raised_to_the_epoch_of_the_loaded_data() {
        NodeUnderTest node = NodeUnderTest.restarted(Optional.empty(), loaded(THIRD, 120));

        assertThat(node.disk.orElseThrow().promisedEpoch()).isEqualTo(3);
    }

    @Test
    void rejects_the_data_directory_of_another_replica_set() {
        Optional<NodeMeta> foreign = Optional.of(NodeMeta.ofNewDisk("other", SELF));

        assertThatThrownBy(() -> NodeUnderTest.restarted(foreign, LoadedHistory.nothing()))
                .hasMessage("setId of node.meta: expected 'set-1' (the configuration), got 'other'");
        assertThatThrownBy(() -> NodeUnderTest.restarted(
                        Optional.empty(), loaded(new HistoryMarker("other", 3, THREE_VOTERS, 2, 1), 120)))
                .hasMessageContaining("setId of the data");
    }

    @Test
    void a_fenced_master_counts_as_replaced_only_after_a_heartbeat_from_the_new_master() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1).withTwoPeers();
        assertThat(master.node.mayGetSuccessor()).isFalse();
        master.receiveHeartbeat(master.node.peerAddresses().getFirst().name(), NodeUnderTest.ONE, master.now, 1);
        assertThat(master.node.mayGetSuccessor()).isTrue();

        master.fence(2);
        assertThat(master.node.needsSuccessor()).isTrue();

        master.receiveMasterHeartbeat(2, 0);
        assertThat(master.node.needsSuccessor()).isFalse();
    }

    @Test
    void a_fenced_master_without_reachable_peers_does_not_wait_for_a_successor() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1).withTwoPeers();

        master.fence(2);

        assertThat(master.node.needsSuccessor()).isFalse();
    }

    @Test
    void a_master_announces_its_shutdown_and_keeps_accepting_writes() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);

        master.execute(master.node.requestShutdown());

        assertThat(master.status().shuttingDown()).isTrue();
        assertThat(master.effects).containsExactly(new Notify(StatusEvent.SHUTDOWN));
        assertThat(master.writesAreOpen()).isTrue();

        master.execute(master.node.shutdownAborted());
        assertThat(master.status().shuttingDown()).isFalse();
    }
}
