package io.redisreplicaset.datanode.membership;

import static io.redisreplicaset.datanode.membership.NodeUnderTest.ONE;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SECOND;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SET;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.THREE_VOTERS;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ReplicaCatchUpTest {
    private static final long BYTES_PER_HEARTBEAT = 50_000_000;

    private final NodeUnderTest replica = NodeUnderTest.quorum().withTwoPeers();
    private long masterOffset = 20 * BYTES_PER_HEARTBEAT;

    @BeforeEach
    void resumeBelowAnotherReplica() {
        replica.accept(replica.node.commands().follow(SET, 1, "10.0.0.2", 6379));
        replica.execute(replica.node.replica().markerApplied(new HistoryMarker(SET, 1, THREE_VOTERS, 2, 1), 100));
        reconnect();
    }

    private void reconnect() {
        replica.node.replica().linkCameUp(replica.now);
    }

    /// Runs five seconds of steady writes, with four heartbeats a second.
    private void lagBy(int heartbeats) {
        for (int i = 0; i < 20; i++) {
            replica.pass(SECOND / 4);
            masterOffset += BYTES_PER_HEARTBEAT;
            replica.receiveMasterHeartbeat(1, masterOffset);
            replica.execute(replica.node
                    .replica()
                    .applied(Math.max(replica.status().offset(), masterOffset - heartbeats * BYTES_PER_HEARTBEAT)));
        }
    }

    @Test
    void a_replica_becomes_ready_once_its_lag_measured_in_time_is_small() {
        lagBy(8);
        assertThat(replica.node.readiness().obstacle("up", replica.now))
                .contains("the replica is catching up with the master");

        lagBy(2);
        assertThat(replica.node.readiness().obstacle("up", replica.now)).isEmpty();
        assertThat(replica.effects).containsOnlyOnce(new Effect.Notify(StatusEvent.SYNCED));
    }

    @Test
    void a_caught_up_replica_is_marked_catching_up_again_only_after_a_reconnect() {
        lagBy(0);
        lagBy(10);
        assertThat(replica.status().catchingUp()).isFalse();

        reconnect();
        assertThat(replica.status().catchingUp()).isTrue();
    }

    @Test
    void after_a_long_disconnect_a_replica_counts_as_caught_up_only_after_a_new_master_heartbeat() {
        lagBy(0);
        reconnect();
        assertThat(replica.status().catchingUp()).isFalse();

        replica.pass(60 * SECOND);
        reconnect();
        assertThat(replica.status().catchingUp()).isTrue();

        replica.receiveMasterHeartbeat(1, masterOffset);
        assertThat(replica.status().catchingUp()).isFalse();
    }

    @Test
    void a_replica_in_an_earlier_epoch_is_not_caught_up_whatever_its_offset() {
        replica.receiveMasterHeartbeat(2, 50);

        assertThat(replica.status().catchingUp()).isTrue();
    }

    @Test
    void without_master_heartbeats_lag_is_measured_only_against_the_upstream() {
        lagBy(8);
        replica.pass(SECOND);
        replica.receiveHeartbeat("cache-2", TWO, replica.now, 1);
        assertThat(replica.status().catchingUp()).isTrue();

        replica.pass(10 * SECOND);
        replica.receiveHeartbeat("cache-1", ONE, replica.now, 1);
        assertThat(replica.status().catchingUp()).isTrue();

        replica.receiveHeartbeat("cache-2", TWO, replica.now, 1);
        assertThat(replica.status().catchingUp()).isFalse();
    }
}
