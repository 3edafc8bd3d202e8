package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.SentinelClients.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import io.redisreplicaset.datanode.tls.Authority;
import io.redisreplicaset.datanode.tls.Authority.Pair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the `replicaset-tls` modes through which a running set migrates to TLS.
final class SetTlsIT {
    private static final String SET = MemberSet.SET_ID;
    private static final String REFUSAL = "-NOTLS This node takes connections with TLS only";

    private final List<Node> nodes = new ArrayList<>();

    @TempDir
    Path directory = Path.of("");

    private Authority authority;
    private Pair pair;
    private SSLSocketFactory certified;

    private record Node(String name, NodeProcess process, int masterPort, int sentinelPort, Wire control) {
        Status callReplicaset(String... words) {
            List<String> all = new ArrayList<>(List.of("REPLICASET"));
            all.addAll(List.of(words));
            return Status.of(control.call(all.toArray(String[]::new)));
        }

        String port() {
            return Integer.toString(process.port());
        }
    }

    @BeforeEach
    void certify() {
        authority = Authority.in(directory, "authority");
        pair = authority.issue("node");
        certified = authority.sockets(pair);
    }

    @AfterEach
    void end() {
        nodes.forEach(node -> node.control.close());
        nodes.forEach(node -> node.process.close());
    }

    private Node start(String mode, String... more) throws IOException {
        String name = "kv-" + nodes.size();
        int masterPort = PeerServer.freePort();
        int sentinelPort = PeerServer.freePort();
        List<String> all = new ArrayList<>(authority.directives(pair));
        all.addAll(List.of("--replicaset-id", SET, "--replicaset-name", name, "--replicaset-tls", mode));
        all.addAll(
                List.of("--replicaset-master-port", masterPort + "", "--replicaset-sentinel-port", sentinelPort + ""));
        all.addAll(List.of("--repl-diskless-sync-delay", "0", "--replicaset-isolation", "keep-writing"));
        all.addAll(List.of(more));
        NodeProcess process = NodeProcess.serving(
                LaunchOptions.in(Files.createDirectory(directory.resolve(name)), all.toArray(String[]::new)));
        nodes.add(new Node(name, process, masterPort, sentinelPort, connect(mode, process.port())));
        assertThat(nodes.getLast().control.callText("AUTH", "replicaset", NodeProcess.SET_PASSWORD))
                .isEqualTo("OK");
        return nodes.getLast();
    }

    private Wire connect(String mode, int port) throws IOException {
        return mode.equals("no") ? new Wire(port) : new Wire(certified.createSocket(), port);
    }

    private static void join(Node master, Node replica) {
        master.control.callText("REPLICASET", "PEERS", SET, replica.name, "127.0.0.1", replica.port());
        replica.control.callText("REPLICASET", "PEERS", SET, master.name, "127.0.0.1", master.port());
        String voter = master.callReplicaset("FENCE", SET, "1", "test").text("nodeId");
        master.callReplicaset("PROMOTE", SET, "1", "test", "1", voter);
        replica.callReplicaset("FOLLOW", SET, "1", "127.0.0.1", master.port());
        await(() -> replica.callReplicaset("STATUS").text("synced").equals("1"));
        for (Node each : List.of(master, replica)) {
            await(() -> each.callReplicaset("STATUS")
                    .rows("peers")
                    .getFirst()
                    .get(3)
                    .equals("1"));
        }
    }

    @Test
    void a_tls_client_that_used_sentinel_discovery_survives_repeated_switchovers() throws IOException {
        List<Node> both =
                List.of(start("required", "--replicaset-sentinel-announce-master-port", "yes"), start("required"));
        join(both.getFirst(), both.getLast());
        int masterPort = both.getFirst().masterPort;
        try (Wire sentinel = connect("required", both.getFirst().sentinelPort)) {
            assertThat(sentinel.callText("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "kv"))
                    .isEqualTo("[127.0.0.1, " + masterPort + "]");
        }

        try (Wire client = connect("required", masterPort)) {
            assertThat(client.callText("ROLE")).startsWith("[master");
            assertThat(client.callText("SELECT", "3")).isEqualTo("OK");
            for (int round = 1; round <= 3; round++) {
                Node from = both.get((round - 1) % 2);
                Node to = both.get(round % 2);
                String epoch = Integer.toString(round + 1);
                from.callReplicaset("PAUSE", SET, "60000");
                await(() -> to.callReplicaset("STATUS").number("offset")
                        == from.callReplicaset("STATUS").number("offset"));
                client.send("APPEND", "k", "x".repeat(200_000));

                from.callReplicaset("FENCE", SET, epoch, "test");
                String voter = to.callReplicaset("FENCE", SET, epoch, "test").text("nodeId");
                to.callReplicaset("PROMOTE", SET, epoch, "test", "1", voter);
                from.callReplicaset("FOLLOW", SET, epoch, "127.0.0.1", to.port());

                assertThat(client.readText()).isEqualTo(Integer.toString(round * 200_000));
            }
        }
    }

    @Test
    void a_switchover_announced_in_advance_moves_clients_over_already_open_tls_connections() throws IOException {
        Node from = start("required");
        Node to = start("required");
        join(from, to);

        try (Wire client = connect("required", from.masterPort)) {
            assertThat(client.callText("INCR", "n")).isEqualTo("1");
            long before = connectionsOf(to);
            from.callReplicaset("EXPECT", SET, "127.0.0.1", to.port());
            from.callReplicaset("EXPECT", SET, "127.0.0.1", to.port());
            // One connection for replication and one for the client.
            await(() -> connectionsOf(to) == before + 2);
            from.callReplicaset("PAUSE", SET, "60000");
            await(() -> to.callReplicaset("STATUS").number("offset")
                    == from.callReplicaset("STATUS").number("offset"));
            client.send("INCR", "n");

            from.callReplicaset("FENCE", SET, "2", "test");
            to.callReplicaset(
                    "PROMOTE",
                    SET,
                    "2",
                    "test",
                    "1",
                    to.callReplicaset("FENCE", SET, "2", "test").text("nodeId"));
            from.callReplicaset("FOLLOW", SET, "2", "127.0.0.1", to.port());

            assertThat(client.readText()).isEqualTo("2");
            await(() -> from.callReplicaset("STATUS").text("synced").equals("1"));
            assertThat(connectionsOf(to)).isEqualTo(before + 2);
        }
    }

    private static long connectionsOf(Node node) {
        return Long.parseLong(
                node.control.callText("INFO", "stats").replaceFirst("(?s).*total_connections_received:(\\d+).*", "$1"));
    }

    @ParameterizedTest
    @CsvSource({"no, allowed", "allowed, preferred", "preferred, required"})
    void nodes_one_step_apart_in_a_tls_rollout_can_replicate_and_proxy_clients(String ofMaster, String ofReplica)
            throws IOException {
        Node master = start(ofMaster);
        // The other handshakes can outlast the five seconds after which the replica would close a proxied connection.
        Node replica = start(ofReplica, "--replicaset-proxy-persistent", "yes");
        join(master, replica);

        try (Wire client = connect(ofReplica, replica.masterPort);
                Wire reader = connect(ofReplica, replica.process.port());
                Wire asker = connect(ofReplica, replica.sentinelPort);
                Wire plain = new Wire(master.masterPort)) {
            String large = "x".repeat(1_000_000);
            assertThat(client.send("SET", "k", large).send("GET", "k").readText())
                    .isEqualTo("OK");
            assertThat(client.readText()).isEqualTo(large);
            assertThat(plain.callText("STRLEN", "k")).isEqualTo("1000000");
            await(() -> reader.callText("STRLEN", "k").equals("1000000"));
            await(() ->
                    asker.callText("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "kv").contains(master.port()));
        }
        assertThat(master.callReplicaset("STATUS").text("tlsCertificate"))
                .isEqualTo(ofMaster.equals("no") ? "" : pair.fingerprint());
        assertThat(replica.callReplicaset("STATUS").texts("tlsAuthorities"))
                .containsExactly(authority.own().fingerprint());
    }

    @Test
    void more_clients_than_the_concurrent_handshake_limit_are_proxied() throws IOException {
        // The deadline of a handshake grows with the detection timeout, and a new JVM's first ones are slow.
        Node master = start("preferred", "--replicaset-detection-timeout", "10000");
        Node replica = start("preferred", "--replicaset-detection-timeout", "10000");
        join(master, replica);
        List<Wire> crowd = new ArrayList<>();
        try {
            for (int i = 0; i < 24; i++) {
                crowd.add(new Wire(replica.masterPort));
            }
            crowd.forEach(client -> client.send("PING"));

            crowd.forEach(client -> assertThat(client.readText()).isEqualTo("PONG"));
        } finally {
            crowd.forEach(Wire::close);
        }
    }

    @Test
    void no_client_bypasses_the_masters_tls_requirements_through_a_replica() throws IOException {
        Node master = start("required");
        Node replica = start("preferred", "--tls-auth-clients", "no", "--io-threads", "2");
        join(master, replica);

        for (int port : List.of(master.process.port(), master.masterPort, master.sentinelPort, replica.masterPort)) {
            try (Wire plain = new Wire(port)) {
                assertThat(plain.send("PING").everythingWithin(Server.TIMEOUT)).isEqualTo(REFUSAL + "\r\n(closed)");
            }
        }
        try (Wire anonymous = new Wire(authority.sockets(null).createSocket(), replica.masterPort);
                Wire known = connect("required", master.masterPort)) {
            assertThat(anonymous.callText("PING")).startsWith("-NOTLS").endsWith("show a certificate");
            assertThat(known.callText("PING")).isEqualTo("PONG");
        }
    }
}
