package io.redisreplicaset.datanode.membership;

import static io.redisreplicaset.datanode.membership.NodeUnderTest.SELF;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SET;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.THREE_VOTERS;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.membership.Effect.ConnectUpstream;
import io.redisreplicaset.datanode.membership.Effect.DropClients;
import io.redisreplicaset.datanode.membership.Effect.Notify;
import io.redisreplicaset.datanode.membership.Effect.PersistMeta;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FollowTest {
    @Test
    void follow_persists_the_epoch_before_connecting_to_the_master() {
        NodeUnderTest node = NodeUnderTest.async();
        node.effects.clear();

        node.accept(node.node.commands().follow(SET, 3, "10.0.0.9", 6379));

        assertThat(node.kindsOfEffects()).containsSubsequence(PersistMeta.class, ConnectUpstream.class);
        assertThat(node.disk.orElseThrow().promisedEpoch()).isEqualTo(3);
        assertThat(node.disk.orElseThrow().promisedTo()).isEmpty();
        assertThat(node.status().upstream().map(Upstream::address)).contains("10.0.0.9:6379");
    }

    @Test
    void fence_is_rejected_for_an_epoch_in_which_the_node_is_already_a_replica() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(3);

        assertThat(error(node.node.commands().fence(SET, 3, "operator/1", 0))).isEqualTo("STALEEPOCH promised 3 to ");
    }

    @Test
    void a_node_that_became_a_replica_in_an_epoch_cannot_be_promoted_in_that_epoch() {
        NodeUnderTest node = NodeUnderTest.async();
        node.fence(3);

        node.accept(node.node.commands().follow(SET, 3, "10.0.0.9", 6379));

        assertThat(node.status().promisedTo()).isEqualTo("operator/1");
        // The node is now a replica in epoch 3, so it can no longer become that epoch's master.
        assertThat(error(node.node.commands().promote(SET, 3, "operator/1", 2, THREE_VOTERS)))
                .startsWith("NOPROMISE");
    }

    @Test
    void rejects_an_epoch_below_the_promised_epoch() {
        NodeUnderTest node = NodeUnderTest.async();
        node.fence(3);

        assertThat(error(node.node.commands().follow(SET, 2, "10.0.0.9", 6379)))
                .isEqualTo("STALEEPOCH promised 3 to operator/1");
    }

    @Test
    void a_master_refuses_to_become_a_replica_in_its_own_epoch() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(3);

        assertThat(error(master.node.commands().follow(SET, 3, "10.0.0.9", 6379)))
                .isEqualTo("ERR This node is the master of epoch 3; FOLLOW requires a later epoch");
    }

    @Test
    void follow_makes_an_old_master_disconnect_its_clients_before_it_persists_the_epoch() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(3);

        master.accept(master.node.commands().follow(SET, 4, "10.0.0.9", 6379));

        assertThat(master.kindsOfEffects())
                .containsExactly(DropClients.class, PersistMeta.class, ConnectUpstream.class, Notify.class);
        assertThat(master.writesAreOpen()).isFalse();
        assertThat(master.node.writeVerdict(master.now)).isEqualTo(new WriteVerdict.Refuse(Mastership.READONLY));
    }

    @Test
    void a_fenced_master_does_not_disconnect_its_clients_twice() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(3);
        master.fence(4);
        master.pass(MembershipConfig.PARK_NANOS);
        assertThat(master.effects).contains(new DropClients(Mastership.READONLY));
        master.effects.clear();

        master.accept(master.node.commands().follow(SET, 4, "10.0.0.9", 6379));

        // No second DropClients: clients that connected after the first one got -READONLY immediately.
        assertThat(master.kindsOfEffects()).containsExactly(PersistMeta.class, ConnectUpstream.class, Notify.class);
    }

    @Test
    void a_repeated_follow_is_a_no_op() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(3);

        node.accept(node.node.commands().follow(SET, 3, "10.0.0.9", 6379));

        assertThat(node.effects).isEmpty();
    }

    @Test
    void follow_with_the_current_master_and_its_new_epoch_persists_the_epoch_without_reconnecting() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(3);
        assertThat(node.node.replica().upstreamAnswered(4)).isTrue();

        node.accept(node.node.commands().follow(SET, 4, "10.0.0.9", 6379));

        assertThat(node.kindsOfEffects()).containsExactly(PersistMeta.class);
        assertThat(node.status().epoch()).isEqualTo(4);
    }

    @Test
    void follow_with_a_different_address_reconnects_the_replica() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(3);

        node.accept(node.node.commands().follow(SET, 3, "10.0.0.8", 6379));

        assertThat(node.effects).contains(new ConnectUpstream(new Upstream(3, "10.0.0.8", 6379)));
    }

    @Test
    void rejects_an_invalid_host_or_port() {
        NodeMembership node = NodeUnderTest.async().node;

        assertThat(error(node.commands().follow(SET, 3, "10.0.0.8", 0)))
                .isEqualTo("ERR port: expected 1 to 65535, got 0");
        assertThat(error(node.commands().follow(SET, 3, "", 1))).startsWith("ERR host: expected 1 to 255 printable");
    }

    @Test
    void rejects_an_upstream_with_a_stale_epoch() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(3);

        assertThat(node.node.replica().upstreamAnswered(2)).isFalse();
        assertThat(node.node.replica().upstreamAnswered(3)).isTrue();
        node.fence(5);
        assertThat(node.node.replica().upstreamAnswered(4)).isFalse();
        assertThat(node.node.replica().upstreamAnswered(5)).isTrue();
    }

    @Test
    void a_replica_acks_with_the_epoch_of_its_applied_data_and_not_the_epoch_of_its_master() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(3);
        assertThat(node.node.replica().ack()).isEmpty();
        node.execute(node.node.replica().markerApplied(new HistoryMarker(SET, 2, THREE_VOTERS, 2, 1), 100));

        node.execute(node.node.replica().applied(150));

        assertThat(node.node.replica().ack()).contains(new ReplicaSide.Ack(SELF, 2, 150));
    }

    @Test
    void a_replicated_epoch_is_acked_only_once_it_is_on_disk() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(3);
        node.diskIsSlow = true;

        node.execute(node.node.replica().markerApplied(new HistoryMarker(SET, 4, THREE_VOTERS, 2, 1), 100));

        assertThat(node.node.replica().ack()).isEmpty();
        node.finishWriting(((PersistMeta) node.effects.getFirst()).meta());
        assertThat(node.node.replica().ack()).contains(new ReplicaSide.Ack(SELF, 4, 100));
    }

    @Test
    void a_restarted_replica_acks_only_after_clearing_its_clean_shutdown_record() {
        NodeUnderTest before = NodeUnderTest.async().asReplicaIn(3);
        before.execute(before.node.replica().markerApplied(new HistoryMarker(SET, 3, THREE_VOTERS, 2, 1), 100));
        ReplicationId history = new ReplicationId("d".repeat(40));
        before.execute(before.node.stop(history));
        LoadedHistory loaded = new LoadedHistory(before.node.marker(), Optional.of(history), 100, false);

        NodeUnderTest node = NodeUnderTest.restartedOnSlowDisk(before.disk, loaded);
        node.execute(node.node.replica().applied(150));

        assertThat(node.node.replica().ack()).isEmpty();
        node.finishWriting(((PersistMeta) node.effects.getFirst()).meta());
        assertThat(node.node.replica().ack()).contains(new ReplicaSide.Ack(SELF, 3, 150));
    }

    @Test
    void rejects_a_marker_of_an_older_epoch_or_another_replica_set() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(3);
        node.execute(node.node.replica().markerApplied(new HistoryMarker(SET, 3, THREE_VOTERS, 2, 1), 100));

        assertThatThrownBy(() -> node.node.replica().markerApplied(new HistoryMarker(SET, 2, THREE_VOTERS, 2, 1), 200))
                .hasMessage("marker at offset 200: expected an epoch of at least 3, got 2");
        assertThatThrownBy(
                        () -> node.node.replica().markerApplied(new HistoryMarker("other", 4, THREE_VOTERS, 2, 1), 200))
                .hasMessageContaining("setId of the marker");
    }

    @Test
    void a_replica_rejects_a_full_sync_that_is_older_than_its_own_data() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(3);
        HistoryMarker third = new HistoryMarker(SET, 3, THREE_VOTERS, 2, 1);
        node.execute(node.node.replica().markerApplied(third, 100));

        assertThat(node.node.replica().mayReplaceDataBy(Optional.of(third), 99)).isFalse();
        assertThat(node.node.replica().mayReplaceDataBy(Optional.of(third), 100))
                .isTrue();
        assertThat(node.node.replica().mayReplaceDataBy(Optional.empty(), 1000)).isFalse();
    }

    @Test
    void the_handshake_reports_the_epochs_and_data_state_of_the_replica() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(4);
        node.execute(node.node.replica().markerApplied(new HistoryMarker(SET, 3, THREE_VOTERS, 2, 1), 100));

        ReplicaHello hello = node.node.replica().hello(true);

        assertThat(hello).isEqualTo(new ReplicaHello(SET, 4, SELF, 3, 1, true, "cache-0"));
        assertThat(ReplicaHello.parse(hello.toArguments())).isEqualTo(hello);
    }

    @Test
    void a_replica_adopts_a_newer_epoch_from_the_stream_and_disconnects_when_fenced_above_that_epoch() {
        NodeUnderTest node = NodeUnderTest.async().asReplicaIn(3);

        node.execute(node.node.replica().markerApplied(new HistoryMarker(SET, 4, THREE_VOTERS, 2, 1), 100));

        assertThat(node.node.isFenced()).isFalse();
        assertThat(node.status().epoch()).isEqualTo(4);
        assertThat(NodeUnderTest.restarted(node.disk, LoadedHistory.nothing()).effects)
                .contains(new ConnectUpstream(new Upstream(4, "10.0.0.9", 6379)));
        node.fence(5);
        assertThat(node.effects).contains(new Effect.CloseUpstream());
    }
}
