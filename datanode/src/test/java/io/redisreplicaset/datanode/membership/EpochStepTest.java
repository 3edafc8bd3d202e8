package io.redisreplicaset.datanode.membership;

import static io.redisreplicaset.datanode.membership.NodeUnderTest.COORDINATOR;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.ONE;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SET;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.THREE_VOTERS;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/// An epoch near `Long.MAX_VALUE` would leave the set no later epochs. A node must reject it from every sender, and the
/// set must be able to continue with the next regular epoch.
final class EpochStepTest {
    private static final long FAR = Long.MAX_VALUE - 1;

    private static void assertAcceptsEpoch(NodeUnderTest node, long next) {
        node.fence(next);
        node.promote(next);
        assertThat(node.status().role()).isEqualTo(Role.MASTER);
        assertThat(node.status().promisedEpoch()).isEqualTo(next);
        assertThat(node.status().historyEpoch()).isEqualTo(next);
    }

    @Test
    void fence_rejects_an_epoch_too_far_ahead() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(1);

        assertThat(error(master.node.commands().fence(SET, FAR, COORDINATOR, master.now)))
                .isEqualTo("EPOCHJUMP epoch: expected at most 1000000001, got " + FAR);

        assertThat(master.writesAreOpen()).isTrue();
        assertAcceptsEpoch(master, 2);
    }

    @Test
    void fence_accepts_the_largest_allowed_epoch_jump() {
        assertAcceptsEpoch(NodeUnderTest.async().asMasterOf(1), 1_000_000_001);
    }

    @Test
    void follow_rejects_an_epoch_too_far_ahead() {
        NodeUnderTest replica = NodeUnderTest.async().asReplicaIn(1);

        assertThat(error(replica.node.commands().follow(SET, FAR, "10.0.0.1", 6379)))
                .startsWith("EPOCHJUMP");
        assertThat(replica.node.replica().upstreamAnswered(FAR)).isFalse();

        assertAcceptsEpoch(replica, 2);
    }

    @Test
    void a_peer_with_an_epoch_too_far_ahead_does_not_depose_the_master() {
        NodeUnderTest master = NodeUnderTest.async().withTwoPeers().asMasterOf(1);

        master.receiveHeartbeat("cache-1", ONE, master.now, FAR);
        master.receiveMasterHeartbeat(FAR, 1);
        master.accept(master.node.heartbeat(SET, FAR, master.now));
        master.accept(master.node.onReplicaHello(new ReplicaHello(SET, FAR, ONE, FAR, 1, true, "cache-1"), master.now));

        assertThat(master.status().role()).isEqualTo(Role.MASTER);
        assertAcceptsEpoch(master, 2);
    }

    @Test
    void a_marker_with_an_epoch_too_far_ahead_is_ignored() {
        NodeUnderTest replica = NodeUnderTest.async().asReplicaIn(1);
        replica.execute(replica.node.replica().markerApplied(new HistoryMarker(SET, 1, THREE_VOTERS, 2, 1), 100));

        replica.execute(replica.node.replica().markerApplied(new HistoryMarker(SET, FAR, THREE_VOTERS, 2, 1), 200));

        assertThat(replica.status().historyEpoch()).isEqualTo(1);
        assertThat(replica.status().offset()).isEqualTo(200);
        assertAcceptsEpoch(replica, 2);
    }

    @Test
    void a_snapshot_with_an_epoch_too_far_ahead_is_rejected() {
        NodeUnderTest replica = NodeUnderTest.async().asReplicaIn(1);

        assertThat(replica.node
                        .replica()
                        .mayReplaceDataBy(Optional.of(new HistoryMarker(SET, FAR, THREE_VOTERS, 2, 1)), 100))
                .isFalse();
    }

    @Test
    void startup_fails_on_data_with_an_epoch_too_far_ahead() {
        LoadedHistory loaded = new LoadedHistory(
                Optional.of(new HistoryMarker(SET, FAR, THREE_VOTERS, 2, 1)), Optional.empty(), 100, false);

        assertThatThrownBy(() -> NodeUnderTest.restarted(Optional.empty(), loaded))
                .hasMessage("epoch of the data: expected at most 1000000000, got " + FAR);
    }
}
