package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/// Tests `replicaset-master-port`, on which every node of a set routes clients to the master.
final class MasterPortIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SHORT_WAIT = Duration.ofMillis(300);

    @TempDir
    Path directory = Path.of("");

    @Test
    void the_master_port_of_every_node_reaches_the_master_but_the_regular_port_does_not() throws IOException {
        try (MasterPortSet cluster = new MasterPortSet(directory, 3)) {
            cluster.set.elect(1, 1);
            cluster.set.awaitSynced(1);

            for (int node = 0; node < 3; node++) {
                try (Jedis client = cluster.jedis(node)) {
                    assertThat(client.set("from-" + node, "x")).isEqualTo("OK");
                    assertThat(client.info("replication")).contains("role:master");
                }
            }

            try (Wire replica = cluster.set.node(0).client()) {
                assertThat(replica.callText("SET", "a", "b")).startsWith("-READONLY");
            }
        }
    }

    @Test
    void a_client_that_connects_during_an_election_is_served_by_the_winner() throws IOException {
        try (MasterPortSet cluster = new MasterPortSet(directory, 3)) {
            cluster.set.elect(1, 0);
            cluster.set.awaitSynced(0);
            cluster.set.all().forEach(each -> each.fence(2, MemberSet.COORDINATOR));

            try (Wire future = cluster.client(1);
                    Wire past = cluster.client(0)) {
                future.send("SET", "a", "1");
                past.send("SET", "b", "2");
                assertThat(future.poll(SHORT_WAIT)).isEmpty();
                assertThat(past.poll(SHORT_WAIT)).isEmpty();

                cluster.set.elect(2, 1);

                assertThat(future.readText()).isEqualTo("OK");
                assertThat(past.readText()).isEqualTo("OK");
                assertThat(past.callText("GET", "a")).isEqualTo("1");
            }
        }
    }

    @Test
    void a_demoted_master_closes_its_clients_and_proxies_them_after_they_reconnect() throws IOException {
        try (MasterPortSet cluster = new MasterPortSet(directory, 3)) {
            cluster.set.elect(1, 0);
            cluster.set.awaitSynced(0);
            try (Wire before = cluster.client(0)) {
                assertThat(before.callText("SET", "a", "1")).isEqualTo("OK");

                cluster.set.elect(2, 2);

                assertThat(before.isClosedWithin(TIMEOUT)).isTrue();
            }
            try (Wire after = cluster.client(0)) {
                assertThat(after.callText("SET", "a", "2")).isEqualTo("OK");
            }
            try (Wire master = cluster.set.node(2).client()) {
                assertThat(master.callText("GET", "a")).isEqualTo("2");
            }
        }
    }

    @Test
    void without_a_master_a_client_gets_masterdown_after_a_timeout() throws IOException {
        try (MasterPortSet cluster = new MasterPortSet(directory, 1);
                Wire client = cluster.client(0)) {
            client.send("PING");

            assertThat(client.readText()).isEqualTo("-MASTERDOWN This node knows no master of its set");
            assertThat(client.isClosedWithin(TIMEOUT)).isTrue();
        }
    }

    @Test
    void a_proxied_client_is_closed_when_the_master_dies_and_finds_the_next_one() throws IOException {
        try (MasterPortSet cluster = new MasterPortSet(directory, 3)) {
            cluster.set.elect(1, 0);
            cluster.set.awaitSynced(0);
            try (Wire client = cluster.client(1)) {
                assertThat(client.callText("SET", "a", "1")).isEqualTo("OK");

                ProcessSignal.send(cluster.set.node(0).process().pid(), "KILL");

                assertThat(client.isClosedWithin(TIMEOUT)).isTrue();
            }
            try (Wire client = cluster.client(1)) {
                client.send("SET", "a", "2");
                assertThat(client.poll(SHORT_WAIT)).isEmpty();

                for (int node : new int[] {1, 2}) {
                    cluster.set.node(node).fence(2, MemberSet.COORDINATOR);
                }
                cluster.set
                        .node(2)
                        .promote(
                                2,
                                MemberSet.COORDINATOR,
                                1,
                                List.of(cluster.set.node(2).nodeId()));
                cluster.set.node(1).follow(2, cluster.set.node(2));

                assertThat(client.readText()).isEqualTo("OK");
            }
        }
    }

    @Test
    void a_half_closed_client_still_gets_its_replies() throws IOException {
        try (MasterPortSet cluster = new MasterPortSet(directory, 2)) {
            cluster.set.elect(1, 0);
            cluster.set.awaitSynced(0);
            for (int port : List.of(cluster.set.node(0).port(), cluster.ports.get(0), cluster.ports.get(1))) {
                try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    OutputStream out = client.getOutputStream();
                    out.write("PING\r\nSET a b\r\n".getBytes(StandardCharsets.US_ASCII));
                    client.shutdownOutput();

                    assertThat(client.getInputStream().readAllBytes())
                            .asString(StandardCharsets.US_ASCII)
                            .as("port %d of %s", port, cluster.ports)
                            .isEqualTo("+PONG\r\n+OK\r\n");
                }
            }
        }
    }

    @Test
    void a_disconnected_blpop_client_consumes_no_element() throws IOException {
        try (MasterPortSet cluster = new MasterPortSet(directory, 2)) {
            cluster.set.elect(1, 0);
            cluster.set.awaitSynced(0);
            // BLPOP is already blocked at EOF, or blocks only after a WAIT, or only after a pause.
            for (String before : List.of("PING", "WAIT 9 100", "CLIENT PAUSE 100 WRITE")) {
                try (Socket worker = new Socket(InetAddress.getLoopbackAddress(), cluster.ports.get(1));
                        Wire master = cluster.set.node(0).client()) {
                    worker.setSoTimeout((int) TIMEOUT.toMillis());
                    worker.getOutputStream().write((before + "\r\nBLPOP q 0\r\n").getBytes(StandardCharsets.US_ASCII));
                    worker.shutdownOutput();

                    assertThat(worker.getInputStream().readAllBytes())
                            .asString(StandardCharsets.US_ASCII)
                            .matches("[+:]\\w+\r\n");
                    assertThat(master.callText("RPUSH", "q", "job")).isEqualTo("1");
                    assertThat(master.callText("LPOP", "q")).as(before).isEqualTo("job");
                }
            }
        }
    }

    @Test
    void a_proxied_client_must_authenticate_with_the_master() throws IOException {
        try (MasterPortSet cluster = new MasterPortSet(directory, 1)) {
            cluster.set.elect(1, 0);
            try (Wire plain = cluster.set.node(0).client()) {
                assertThat(plain.callText("ACL", "SETUSER", "default", ">secret"))
                        .isEqualTo("OK");
            }
            try (Wire other = cluster.set.node(0).client()) {
                assertThat(other.callText("AUTH", "replicaset:node", NodeProcess.NODE_PASSWORD))
                        .isEqualTo("OK");
                assertThat(other.callText("REPLICASET", "CLIENT", MemberSet.SET_ID, "1"))
                        .isEqualTo("OK");

                assertThat(other.callText("GET", "a")).startsWith("-NOAUTH");
            }
        }
    }

    @Test
    void all_requests_are_answered_before_a_proxied_connection_is_closed() throws IOException {
        String value = "v".repeat(4 * 1024 * 1024);
        int requests = 8;
        try (MasterPortSet cluster = new MasterPortSet(directory, 2)) {
            cluster.set.elect(1, 0);
            cluster.set.awaitSynced(0);
            try (Wire client = cluster.client(1)) {
                assertThat(client.callText("SET", "a", value)).isEqualTo("OK");
                for (int i = 0; i < requests; i++) {
                    client.send("GET", "a");
                }
                // The client does not read yet, so the master must wait and the proxying node buffers almost nothing.
                // Once a younger connection has been closed, this one is old enough too.
                try (Wire younger = cluster.client(1)) {
                    assertThat(younger.callText("EXISTS", "a")).isEqualTo("1");
                    assertThat(younger.isClosedWithin(TIMEOUT)).isTrue();
                }
                try (Wire replica = cluster.set.node(1).client()) {
                    assertThat(replica.callText("PING")).isEqualTo("PONG");
                }
                for (int i = 0; i < requests; i++) {
                    assertThat(client.read().asText()).hasSize(value.length());
                }
                assertThat(client.isClosedWithin(TIMEOUT)).isTrue();
            }
        }
    }

    @Test
    void a_persistent_proxied_connection_is_exempt_from_the_maximum_age() throws IOException {
        try (MasterPortSet cluster = new MasterPortSet(directory, 2)) {
            cluster.set.elect(1, 0);
            cluster.set.awaitSynced(0);
            try (Wire proxy = cluster.set.node(1).client()) {
                assertThat(proxy.callText("CONFIG", "SET", "replicaset-proxy-persistent", "yes"))
                        .isEqualTo("OK");
                try (Wire persistent = cluster.client(1)) {
                    assertThat(persistent.callText("SET", "a", "1")).isEqualTo("OK");
                    assertThat(proxy.callText("CONFIG", "SET", "replicaset-proxy-persistent", "no"))
                            .isEqualTo("OK");
                    try (Wire ordinary = cluster.client(1)) {
                        assertThat(ordinary.callText("GET", "a")).isEqualTo("1");

                        assertThat(ordinary.isClosedWithin(TIMEOUT)).isTrue();
                    }

                    assertThat(persistent.callText("INCR", "a")).isEqualTo("2");
                }
            }
        }
    }

    @Test
    void a_paused_write_is_answered_after_the_client_half_closes() throws IOException {
        try (MasterPortSet cluster = new MasterPortSet(directory, 2)) {
            cluster.set.elect(1, 0);
            cluster.set.awaitSynced(0);
            cluster.set.node(0).pause(1_500);
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), cluster.ports.get(1))) {
                client.getOutputStream().write("SET a b\r\n".getBytes(StandardCharsets.US_ASCII));
                client.shutdownOutput();

                assertThat(client.getInputStream().readAllBytes())
                        .asString(StandardCharsets.US_ASCII)
                        .isEqualTo("+OK\r\n");
            }
        }
    }

    @Test
    void clients_beyond_maxclients_are_rejected_with_an_error() throws IOException {
        // The first client waits for a master while the others connect, and that wait grows with the detection timeout.
        int max = 20;
        try (MasterPortSet cluster = new MasterPortSet(
                directory, 1, "--maxclients", Integer.toString(max), "--replicaset-detection-timeout", "10000")) {
            List<Wire> waiting = new ArrayList<>();
            try {
                // The coordinator's connection and the INFO query below also count as clients.
                while (cluster.proxiedClients(0) < max - 2 && waiting.size() < max) {
                    waiting.add(cluster.client(0));
                }
                for (int i = 0; i < 4; i++) {
                    waiting.add(cluster.client(0));
                }
                assertThat(waiting.getLast().poll(TIMEOUT).map(RespValue::asText))
                        .isEqualTo(Optional.of("ERR max number of clients reached"));

                cluster.set.elect(1, 0);

                assertThat(waiting.getFirst().callText("SET", "a", "b")).isEqualTo("OK");
            } finally {
                waiting.forEach(Wire::close);
            }
        }
    }

    @Test
    void thousands_of_clients_are_proxied_at_once() throws IOException {
        int count = 3_000;
        try (MasterPortSet cluster = new MasterPortSet(directory, 2)) {
            cluster.set.elect(1, 0);
            cluster.set.awaitSynced(0);
            InetSocketAddress proxyAddress =
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), cluster.ports.get(1));
            List<SocketChannel> clients = new ArrayList<>(count);
            try {
                for (int i = 0; i < count; i++) {
                    clients.add(SocketChannel.open(proxyAddress));
                    clients.getLast().write(ByteBuffer.wrap("PING\r\n".getBytes(StandardCharsets.US_ASCII)));
                }
                ByteBuffer reply = ByteBuffer.allocate(64);
                for (SocketChannel client : clients) {
                    client.read(reply.clear());
                    assertThat(StandardCharsets.US_ASCII.decode(reply.flip()).toString())
                            .isEqualTo("+PONG\r\n");
                }
            } finally {
                for (SocketChannel client : clients) {
                    client.close();
                }
            }
        }
    }

    @Test
    void sigterm_closes_a_proxied_client_between_two_requests() throws IOException {
        try (MasterPortSet cluster = new MasterPortSet(directory, 2)) {
            cluster.set.elect(1, 0);
            cluster.set.awaitSynced(0);
            try (Wire client = cluster.client(1)) {
                assertThat(client.callText("SET", "a", "1")).isEqualTo("OK");

                ProcessSignal.send(cluster.set.node(1).process().pid(), "TERM");

                assertThat(client.isClosedWithin(TIMEOUT)).isTrue();
            }
            cluster.set.node(1).process().awaitExit();
        }
    }
}
