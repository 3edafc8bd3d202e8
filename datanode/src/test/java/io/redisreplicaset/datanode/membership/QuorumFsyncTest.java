package io.redisreplicaset.datanode.membership;

import static io.redisreplicaset.datanode.membership.NodeUnderTest.ONE;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SELF;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SET;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.THREE_VOTERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// With durability `quorum-fsync`, a node counts towards the write quorum only for data that it has fsynced.
final class QuorumFsyncTest {
    private static final ReplicationId REPLID = new ReplicationId("d".repeat(40));
    private static final HistoryMarker THIRD = new HistoryMarker(SET, 3, THREE_VOTERS, 2, 1);

    private final NodeUnderTest it = NodeUnderTest.quorumFsync(Optional.empty(), LoadedHistory.nothing());

    private void followTo(long offset) {
        it.asReplicaIn(3).execute(it.node.replica().markerApplied(THIRD, offset));
    }

    private NodeUnderTest restartedAt(long offset, boolean isKnownComplete) {
        return NodeUnderTest.quorumFsync(
                it.disk, new LoadedHistory(Optional.of(THIRD), Optional.of(REPLID), offset, isKnownComplete));
    }

    @Test
    void a_master_commits_only_what_it_has_fsynced_locally() {
        it.asMasterOf(3).write();
        it.execute(it.node.acked(ONE, 3, 110));
        it.execute(it.node.stored(2, 500));
        assertThat(it.node.repliesReleasedUpToOffset()).isZero();

        it.execute(it.node.stored(3, 100));

        assertThat(it.node.repliesReleasedUpToOffset()).isEqualTo(100);
        assertThat(it.status().committedEpoch()).isEqualTo(3);
    }

    @Test
    void a_replica_acks_only_the_fsynced_offset_of_its_current_epoch() {
        followTo(150);
        it.execute(it.node.stored(2, 140));
        assertThat(it.node.replica().ack()).isEmpty();

        it.execute(it.node.stored(3, 120));

        assertThat(it.node.replica().ack()).contains(new ReplicaSide.Ack(SELF, 3, 120));
        assertThat(it.node.awaitsDisk()).isTrue();
    }

    @Test
    void an_offset_fsynced_before_a_full_sync_is_not_acked_after_the_full_sync() {
        followTo(150);
        it.execute(it.node.stored(3, 150));

        it.execute(it.node.replica().historyDiscarded(it.now));
        followTo(120);

        assertThat(it.node.replica().ack()).isEmpty();
        assertThat(it.node.aofHoldsAllAcks()).isFalse();
    }

    @Test
    void a_restarted_replica_sends_no_ack_before_its_first_fsync() {
        followTo(150);

        assertThat(restartedAt(150, true).node.replica().ack()).isEmpty();
    }

    @Test
    void the_aof_is_trusted_to_hold_all_acked_writes_only_on_an_intact_node_in_quorum_fsync_mode() {
        followTo(150);

        assertThat(restartedAt(150, true).node.aofHoldsAllAcks()).isTrue();
        assertThat(restartedAt(150, false).node.aofHoldsAllAcks()).isFalse();
        assertThat(NodeUnderTest.quorum().node.aofHoldsAllAcks()).isFalse();
    }

    @Test
    void a_node_is_not_intact_if_its_aof_ends_before_the_offset_recorded_at_shutdown() {
        followTo(150);
        it.execute(it.node.stop(REPLID));

        assertThat(restartedAt(140, true).status().intact()).isFalse();
    }
}
