package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.SentinelClients.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Connections that are handed over in a switchover must not run the old master out of memory.
final class ClientHandoverMemoryIT {
    private static final int SUBSCRIBERS = 16;

    private static MasterPortSet pods(Path directory, int bufferMib) throws IOException {
        List<String> options =
                List.of("-Xmx51m", "-XX:MaxDirectMemorySize=" + bufferMib + "m", "-XX:+ExitOnOutOfMemoryError");
        MasterPortSet cluster = new MasterPortSet(directory, 2, options, "--replicaset-isolation-timeout", "30000");
        cluster.set.awaitHeartbeats();
        cluster.set.elect(1, 0);
        cluster.set.awaitSynced(0);
        return cluster;
    }

    private static void hold(MasterPortSet cluster, Wire client, int bytes, int waiting) {
        client.send("SET", "k" + waiting, "x".repeat(bytes));
        try (Wire direct = cluster.set.node(0).client()) {
            await(() -> direct.callText("INFO", "clients").contains("blocked_clients:" + waiting));
        }
    }

    @Test
    void large_paused_writes_are_handed_over_or_rejected_with_readonly(@TempDir Path directory) throws IOException {
        try (MasterPortSet cluster = pods(directory, 51);
                Wire largest = cluster.client(0);
                Wire large = cluster.client(0)) {
            List.of(largest, large).forEach(client -> client.callText("PING"));
            cluster.holdWrites(0, 1);
            hold(cluster, largest, 12_000_000, 1);
            hold(cluster, large, 6_000_000, 2);

            cluster.set.elect(2, 1);

            assertThat(largest.readText()).matches("OK|-READONLY .*");
            assertThat(large.readText()).isEqualTo("OK");
        }
    }

    @Test
    void proxied_subscribers_that_never_read_do_not_exhaust_memory(@TempDir Path directory) throws IOException {
        List<Wire> subscribers = new ArrayList<>();
        try (MasterPortSet cluster = pods(directory, 32);
                Wire publisher = cluster.set.node(1).client();
                Wire between = cluster.set.node(0).peer()) {
            for (int i = 0; i < SUBSCRIBERS; i++) {
                Socket socket = new Socket();
                socket.setReceiveBufferSize(4096);
                subscribers.add(new Wire(socket, cluster.ports.getFirst()));
                subscribers.getLast().callText("SUBSCRIBE", "news");
            }
            cluster.holdWrites(0, 1);
            cluster.set.elect(2, 1);
            cluster.set.awaitSynced(1);
            await(() -> publisher.callText("PUBSUB", "NUMSUB", "news").contains(Integer.toString(SUBSCRIBERS)));

            // Publish more than the kernel's socket buffers hold.
            for (int i = 0; i < 5000; i++) {
                publisher.callText("PUBLISH", "news", "x".repeat(900));
                // The round trip makes the old master receive each message in a separate read.
                between.callText("PING");
            }

            assertThat(cluster.proxiedClients(0)).isEqualTo(SUBSCRIBERS);
        } finally {
            subscribers.forEach(Wire::close);
        }
    }
}
