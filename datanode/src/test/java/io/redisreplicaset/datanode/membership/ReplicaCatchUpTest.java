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
    void a_replica_is_ready_once_its_lag_is_short_however_many_bytes_that_is() {
        lagBy(8);
        assertThat(replica.node.readiness().obstacle("up", replica.now))
                .contains("the replica is catching up with the master");

        lagBy(2);
        assertThat(replica.node.readiness().obstacle("up", replica.now)).isEmpty();
        assertThat(replica.effects).containsOnlyOnce(new Effect.Notify(StatusEvent.SYNCED));
    }

    @Test
    void later_lag_counts_only_on_a_new_link() {
        lagBy(0);
        lagBy(10);
        assertThat(replica.status().catchingUp()).isFalse();

        reconnect();
        assertThat(replica.status().catchingUp()).isTrue();
    }

    @Test
    void a_brief_reconnect_needs_no_new_heartbeat_but_an_outage_does() {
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
    void an_offset_of_an_earlier_epoch_does_not_reach_the_target() {
        replica.receiveMasterHeartbeat(2, 50);

        assertThat(replica.status().catchingUp()).isTrue();
    }

    @Test
    void only_the_upstream_stands_in_for_a_master_that_is_not_heard() {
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
