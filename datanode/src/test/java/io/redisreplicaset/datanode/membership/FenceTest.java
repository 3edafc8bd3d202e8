package io.redisreplicaset.datanode.membership;

import static io.redisreplicaset.datanode.membership.NodeUnderTest.COORDINATOR;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SECOND;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SET;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.membership.Effect.CloseUpstream;
import io.redisreplicaset.datanode.membership.Effect.DropClients;
import io.redisreplicaset.datanode.membership.Effect.HandOffClients;
import io.redisreplicaset.datanode.membership.Effect.Log;
import io.redisreplicaset.datanode.membership.Effect.Notify;
import io.redisreplicaset.datanode.membership.Effect.PersistMeta;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FenceTest {
    @Test
    void fencing_a_master_stops_writes_and_persists_the_promised_epoch() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);

        master.fence(2);

        assertThat(master.kindsOfEffects()).containsExactly(Log.class, PersistMeta.class, Notify.class);
        assertThat(master.effects).startsWith(new Log(ClientStatusMessage.CLIENTS_WAIT));
        assertThat(master.status().role()).isEqualTo(Role.FENCED);
        assertThat(master.writesAreOpen()).isFalse();
        assertThat(master.disk.orElseThrow().promisedEpoch()).isEqualTo(2);
        assertThat(master.disk.orElseThrow().promisedTo()).isEqualTo(COORDINATOR);
    }

    @Test
    void a_replica_disconnects_from_its_old_master_before_persisting_the_new_epoch() {
        NodeUnderTest replica = NodeUnderTest.async().asReplicaIn(1);

        replica.fence(2);

        assertThat(replica.kindsOfEffects()).containsExactly(CloseUpstream.class, PersistMeta.class, Notify.class);
        assertThat(replica.status().role()).isEqualTo(Role.REPLICA);
    }

    @Test
    void a_replica_keeps_its_link_to_a_master_already_in_the_new_epoch() {
        NodeUnderTest replica = NodeUnderTest.async().asReplicaIn(1);
        assertThat(replica.node.replica().upstreamAnswered(2)).isTrue();

        replica.fence(2);

        assertThat(replica.kindsOfEffects()).containsExactly(PersistMeta.class, Notify.class);
    }

    @Test
    void a_joining_node_becomes_fenced() {
        NodeUnderTest node = NodeUnderTest.async();

        node.fence(1);

        assertThat(node.status().role()).isEqualTo(Role.FENCED);
        assertThat(node.status().epoch()).isZero();
    }

    @Test
    void a_fenced_master_still_reports_which_epoch_it_was_master_of() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(4);

        master.fence(5);

        assertThat(master.status().epoch()).isEqualTo(4);
    }

    @Test
    void status_reports_the_promised_epoch_only_once_it_is_on_disk() {
        NodeUnderTest node = NodeUnderTest.async();
        node.diskIsSlow = true;

        node.fence(1);

        assertThat(node.status().promisedEpoch()).isZero();
        node.finishWriting(((PersistMeta) node.effects.get(1)).meta());
        assertThat(node.status().promisedEpoch()).isEqualTo(1);
    }

    @Test
    void a_repeated_fence_retries_persisting_the_epoch() {
        NodeUnderTest node = NodeUnderTest.async();
        node.diskIsSlow = true;
        node.fence(1);
        node.effects.clear();

        node.fence(1);

        assertThat(node.kindsOfEffects()).containsExactly(PersistMeta.class);
    }

    private static NodeUnderTest fencedOnABadDisk() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);
        master.diskIsSlow = true;
        master.fence(2);
        return master;
    }

    @Test
    void a_master_that_failed_to_persist_the_fence_resumes_on_unpause() {
        NodeUnderTest master = fencedOnABadDisk();
        assertThat(master.writesAreOpen()).isFalse();

        master.accept(master.node.commands().pause(SET, 0, master.now));

        assertThat(master.status().role()).isEqualTo(Role.MASTER);
        assertThat(master.status().epoch()).isEqualTo(1);
        assertThat(master.writesAreOpen()).isTrue();
        assertThat(master.effects).contains(new Log(ClientStatusMessage.CLIENTS_RESUMED));
    }

    @Test
    void a_master_that_resumed_after_a_failed_fence_is_fenced_again_when_the_epoch_reaches_the_disk() {
        NodeUnderTest master = fencedOnABadDisk();
        PersistMeta promise = (PersistMeta) master.effects.get(1);
        master.accept(master.node.commands().pause(SET, 0, master.now));

        master.finishWriting(promise.meta());

        assertThat(master.status().promisedEpoch()).isEqualTo(2);
        assertThat(master.status().role()).isEqualTo(Role.FENCED);
        assertThat(master.writesAreOpen()).isFalse();
        assertThat(error(master.node.commands().pause(SET, 0, master.now)))
                .isEqualTo("ERR PAUSE is for a master; this node is fenced");
    }

    @Test
    void a_master_that_shut_down_after_a_failed_fence_cannot_be_unpaused() {
        NodeUnderTest master = fencedOnABadDisk();
        master.execute(master.node.stop(new ReplicationId("a".repeat(40))));

        assertThat(error(master.node.commands().pause(SET, 0, master.now))).startsWith("ERR PAUSE is for a master");
    }

    @Test
    void a_repeated_fence_is_a_no_op() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);

        master.fence(1);

        assertThat(master.effects).isEmpty();
        assertThat(master.writesAreOpen()).isTrue();
    }

    @Test
    void fence_with_an_epoch_below_the_promised_epoch_is_rejected() {
        NodeUnderTest node = NodeUnderTest.async();
        node.fence(3);

        assertThat(error(node.node.commands().fence(SET, 2, COORDINATOR, 0)))
                .isEqualTo("STALEEPOCH promised 3 to operator/1");
    }

    @Test
    void fence_is_rejected_if_its_epoch_was_promised_to_another_coordinator() {
        NodeUnderTest node = NodeUnderTest.async();
        node.fence(3);

        assertThat(error(node.node.commands().fence(SET, 3, "operator/2", 0)))
                .isEqualTo("STALEEPOCH promised 3 to operator/1");
        assertThat(node.disk.orElseThrow().promisedTo()).isEqualTo(COORDINATOR);
    }

    @Test
    void rejects_an_invalid_set_id_epoch_or_coordinator_name() {
        NodeMembership node = NodeUnderTest.async().node;

        assertThat(error(node.commands().fence("other", 1, COORDINATOR, 0)))
                .isEqualTo("WRONGSET This node belongs to set 'set-1'");
        assertThat(error(node.commands().fence(SET, 0, COORDINATOR, 0)))
                .isEqualTo("ERR epoch: expected an integer from 1 up, got 0");
        assertThat(error(node.commands().fence(SET, 1, "a b", 0)))
                .isEqualTo("ERR coordinator: expected 1 to 128 printable characters without spaces, got 'a b'");
    }

    @Test
    void clients_of_a_fenced_master_wait_one_second_and_are_then_disconnected() {
        NodeUnderTest master = NodeUnderTest.quorum().asMasterOf(1);
        master.fence(2);
        assertThat(master.node.writeVerdict(master.now)).isEqualTo(new WriteVerdict.Park());
        assertThat(master.node.readsAreParked()).isTrue();
        master.effects.clear();

        master.pass(SECOND - 1);
        assertThat(master.effects).isEmpty();
        assertThat(master.node.nextDeadlineNanos()).isEqualTo(master.now + 1);

        master.pass(1);
        assertThat(master.kindsOfEffects()).containsExactly(DropClients.class);
        assertThat(master.node.readsAreParked()).isFalse();
        assertThat(master.node.writeVerdict(master.now)).isEqualTo(new WriteVerdict.Refuse(Mastership.READONLY));
    }

    @Test
    void a_switchover_moves_clients_to_the_new_master_only_once_the_new_epoch_is_on_disk() {
        NodeUnderTest master = NodeUnderTest.quorum().asMasterOf(1);
        master.accept(master.node.commands().pause(SET, 5_000, master.now));
        master.diskIsSlow = true;
        master.fence(2);
        assertThat(master.kindsOfEffects()).doesNotContain(DropClients.class, HandOffClients.class);

        List<Effect> persistEffects = master.node.persisted(master.lastRequestedMeta(), master.now);

        assertThat(persistEffects).contains(new HandOffClients(Mastership.READONLY));
        assertThat(master.node.readsAreParked())
                .as("reads of reconnecting clients wait")
                .isTrue();
    }

    @Test
    void a_switchover_hands_off_clients_after_one_second_on_a_slow_disk() {
        NodeUnderTest master = NodeUnderTest.quorum().asMasterOf(1);
        master.accept(master.node.commands().pause(SET, 5_000, master.now));
        master.diskIsSlow = true;
        master.fence(2);
        master.effects.clear();

        master.pass(SECOND);

        assertThat(master.effects).containsExactly(new HandOffClients(Mastership.READONLY));
    }

    @Test
    void the_old_master_does_not_disconnect_clients_again_when_it_becomes_a_replica_after_a_switchover() {
        NodeUnderTest master = NodeUnderTest.quorum().asMasterOf(1);
        master.accept(master.node.commands().pause(SET, 5_000, master.now));
        master.fence(2);
        master.effects.clear();

        master.accept(master.node.commands().follow(SET, 2, "10.0.0.9", 6379));

        assertThat(master.effects).contains(new Log(ClientStatusMessage.CLIENTS_RESUMED));
        assertThat(master.kindsOfEffects()).doesNotContain(DropClients.class);
        assertThat(master.node.writeVerdict(master.now)).isEqualTo(new WriteVerdict.Refuse(Mastership.READONLY));
    }

    @Test
    void a_fence_without_a_switchover_pause_does_not_hand_off_clients() {
        NodeUnderTest master = NodeUnderTest.quorum().asMasterOf(1);
        master.diskIsSlow = true;
        master.fence(2);

        assertThat(master.node.persisted(master.lastRequestedMeta(), master.now))
                .containsExactly(new Notify(StatusEvent.ROLE));
    }

    @Test
    void clients_stay_connected_if_the_same_node_is_promoted_again() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);
        master.fence(2);
        master.effects.clear();

        master.promote(2);

        assertThat(master.kindsOfEffects())
                .containsSubsequence(Effect.AppendMarker.class, Log.class)
                .doesNotContain(DropClients.class);
        assertThat(master.node.writeVerdict(master.now)).isEqualTo(new WriteVerdict.Execute());
    }

    @Test
    void clients_are_disconnected_immediately_when_the_fenced_master_becomes_a_replica() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);
        master.fence(2);
        master.effects.clear();

        master.accept(master.node.commands().follow(SET, 2, "10.0.0.1", 6379));

        assertThat(master.effects.getFirst()).isEqualTo(new DropClients(Mastership.READONLY));
    }

    @Test
    void an_ack_that_arrives_after_fencing_does_not_release_a_reply_awaiting_the_quorum() {
        NodeUnderTest master = NodeUnderTest.quorum().asMasterOf(1);
        master.write();
        master.fence(2);

        master.execute(master.node.acked(NodeUnderTest.ONE, 1, master.offset));

        assertThat(master.node.repliesReleasedUpToOffset()).isLessThan(master.offset);
    }

    @Test
    void a_reply_awaiting_the_quorum_is_sent_when_the_next_epoch_is_committed() {
        NodeUnderTest master = NodeUnderTest.quorum().asMasterOf(1);
        master.write();
        long held = master.offset;
        master.fence(2);
        master.promote(2);
        assertThat(master.node.repliesReleasedUpToOffset()).isLessThan(held);

        master.execute(master.node.acked(NodeUnderTest.ONE, 2, master.offset));

        assertThat(master.node.repliesReleasedUpToOffset()).isGreaterThanOrEqualTo(held);
    }

    @Test
    void a_heartbeat_reply_with_a_higher_epoch_fences_the_master() {
        NodeUnderTest master = NodeUnderTest.async().withTwoPeers().asMasterOf(1);

        master.receiveHeartbeat("cache-1", NodeUnderTest.ONE, master.now, 2);

        assertThat(master.status().role()).isEqualTo(Role.FENCED);
        assertThat(master.effects).startsWith(new Log(ClientStatusMessage.CLIENTS_WAIT));
        // The master does not adopt the peer's promise, and a repeated PROMOTE does not unfence it.
        assertThat(master.status().promisedEpoch()).isEqualTo(1);
        assertThat(error(master.node.commands().promote(SET, 1, COORDINATOR, 2, NodeUnderTest.THREE_VOTERS)))
                .startsWith("NOPROMISE");
    }

    @Test
    void a_heartbeat_request_with_a_higher_epoch_fences_the_master() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);

        master.accept(master.node.heartbeat(SET, 2, master.now));

        assertThat(master.status().role()).isEqualTo(Role.FENCED);
        assertThat(error(master.node.heartbeat("other", 2, master.now))).startsWith("WRONGSET");
    }

    @Test
    void a_replica_handshake_with_a_higher_epoch_fences_the_master() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);

        master.accept(master.node.onReplicaHello(
                new ReplicaHello(SET, 2, NodeUnderTest.ONE, 1, 1, true, "cache-1"), master.now));

        assertThat(master.status().role()).isEqualTo(Role.FENCED);
        assertThat(master.node.upstreamEpoch()).isZero();
    }

    @Test
    void a_fenced_master_does_not_resume_once_a_peer_has_promised_a_later_epoch() {
        NodeUnderTest master = fencedOnABadDisk().withTwoPeers();
        master.receiveHeartbeat("cache-1", NodeUnderTest.ONE, master.now, 2);

        master.node.commands().pause(SET, 0, master.now);

        assertThat(master.status().role()).isEqualTo(Role.FENCED);
    }
}
