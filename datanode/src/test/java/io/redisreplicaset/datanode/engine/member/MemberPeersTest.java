package io.redisreplicaset.datanode.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import org.junit.jupiter.api.Test;

final class MemberPeersTest {
    private static final String PEER_DISK = "1".repeat(40);

    private final MemberUnderTest node = new MemberUnderTest();

    private void receiveHeartbeat(long promisedEpoch) {
        HeartbeatAnswer answer = new HeartbeatAnswer(PEER_DISK, "cache-1", promisedEpoch, "joining", 0, 0);
        node.member.peers().answered("cache-1", node.engine.clock.nanos(), answer);
    }

    @Test
    void a_heartbeat_names_its_sender_and_the_promised_epoch() {
        node.coordinator().send("REPLICASET FENCE set-1 2 me");
        node.disk.run();

        assertThat(node.member.peers().requestArguments()).containsExactly("set-1", node.nodeId(), "cache-0", "2");
    }

    @Test
    void watchers_are_notified_once_when_a_peer_times_out() {
        ClientUnderTest watcher = node.coordinator();
        watcher.send("REPLICASET PEERS set-1 cache-1 10.0.0.1 6379");
        watcher.send("REPLICASET WATCH");
        receiveHeartbeat(0);
        node.engine.clock.advanceMillis(1999);
        node.runIteration();
        assertThat(watcher.received()).doesNotContain("\"replicaset\", \"peer\"");

        node.engine.clock.advanceMillis(1);
        node.runIteration();
        node.runIteration();

        assertThat(watcher.received()).containsOnlyOnce("\"replicaset\", \"peer\"");
    }

    @Test
    void the_last_master_contact_is_remembered_after_the_master_restarts_or_changes_address() {
        ClientUnderTest coordinator = node.coordinator();
        coordinator.send("REPLICASET PEERS set-1 cache-1 10.0.0.1 6379");
        HeartbeatAnswer ofMaster = new HeartbeatAnswer(PEER_DISK, "cache-1", 1, "master", 1, 0);
        node.member.peers().answered("cache-1", node.engine.clock.nanos(), ofMaster);
        node.engine.clock.advanceMillis(30_000);
        receiveHeartbeat(1);
        coordinator.send("REPLICASET PEERS set-1 cache-1 10.0.0.9 6379");

        assertThat(coordinator.send("REPLICASET STATUS"))
                .containsPattern("heardMasterEpoch\\D+1\\D+heardMasterMs\\D+30000\\D");
    }
}
