package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.MemberSet.SET_ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// After a partition or a power-off, a data node replaces its half-open connections without waiting for the kernel or
/// for `repl-timeout`.
final class HealedPartitionIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int CONNECTED = 3;
    private static final int HEARTBEAT_AGE_MILLIS = 4;

    @TempDir
    private Path directory = Path.of("");

    private MemberSet set;
    private LossyRelay network;
    private Member master;
    private Member replica;

    @BeforeEach
    void replicateThroughRelay() throws IOException {
        // A silent heartbeat connection is closed after the isolation timeout.
        set = MemberSet.start(directory, 2, "--repl-timeout", "3600", "--replicaset-isolation-timeout", "2000");
        master = set.node(0);
        replica = set.node(1);
        network = new LossyRelay(master.port());
        set.elect(1, 0, List.of(master));
        assertThat(replica.command("PEERS", SET_ID, master.name(), "127.0.0.1", network.port()))
                .isEqualTo("+OK");
        assertThat(replica.command("FOLLOW", SET_ID, "1", "127.0.0.1", network.port()))
                .startsWith("+");
        set.awaitSynced(0);
        await().atMost(TIMEOUT).until(() -> ofMaster(CONNECTED) == 1);
    }

    @AfterEach
    void stop() throws IOException {
        set.close();
        network.close();
    }

    @Test
    void heartbeats_and_replication_resume_on_new_connections() {
        network.partition();
        try (Wire client = master.client()) {
            assertThat(client.callText("SET", "written", "during the partition"))
                    .isEqualTo("OK");
        }
        await("the heartbeat connection is closed").atMost(TIMEOUT).until(() -> ofMaster(CONNECTED) == 0);
        assertThat(ofMaster(HEARTBEAT_AGE_MILLIS)).isPositive();

        network.heal();

        await("the master is heard again").atMost(TIMEOUT).until(() -> ofMaster(CONNECTED) == 1);
        replica.await("offset", master.status("offset"));
        try (Wire client = replica.client()) {
            assertThat(client.callText("GET", "written")).isEqualTo("during the partition");
        }
    }

    private long ofMaster(int column) {
        return Long.parseLong(replica.status().rows("peers").getFirst().get(column));
    }
}
