package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.SentinelClients.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.Wish;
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
        Status steer(String... words) {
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
                Wish.in(Files.createDirectory(directory.resolve(name)), all.toArray(String[]::new)));
        nodes.add(new Node(name, process, masterPort, sentinelPort, connect(mode, process.port())));
        assertThat(nodes.getLast().control.say("AUTH", "replicaset", NodeProcess.SET_PASSWORD))
                .isEqualTo("OK");
        return nodes.getLast();
    }

    private Wire connect(String mode, int port) throws IOException {
        return mode.equals("no") ? new Wire(port) : new Wire(certified.createSocket(), port);
    }

    private static void join(Node master, Node replica) {
        master.control.say("REPLICASET", "PEERS", SET, replica.name, "127.0.0.1", replica.port());
        replica.control.say("REPLICASET", "PEERS", SET, master.name, "127.0.0.1", master.port());
        String voter = master.steer("FENCE", SET, "1", "test").text("nodeId");
        master.steer("PROMOTE", SET, "1", "test", "1", voter);
        replica.steer("FOLLOW", SET, "1", "127.0.0.1", master.port());
        await(() -> replica.steer("STATUS").text("synced").equals("1"));
        for (Node each : List.of(master, replica)) {
            await(() -> each.steer("STATUS").rows("peers").getFirst().get(3).equals("1"));
        }
    }

    @Test
    void a_client_that_asked_the_sentinel_port_is_carried_over_and_given_back_with_tls() throws IOException {
        List<Node> both =
                List.of(start("required", "--replicaset-sentinel-announce-master-port", "yes"), start("required"));
        join(both.getFirst(), both.getLast());
        int masterPort = both.getFirst().masterPort;
        try (Wire sentinel = connect("required", both.getFirst().sentinelPort)) {
            assertThat(sentinel.say("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "kv"))
                    .isEqualTo("[127.0.0.1, " + masterPort + "]");
        }

        try (Wire client = connect("required", masterPort)) {
            assertThat(client.say("ROLE")).startsWith("[master");
            assertThat(client.say("SELECT", "3")).isEqualTo("OK");
            for (int round = 1; round <= 3; round++) {
                Node from = both.get((round - 1) % 2);
                Node to = both.get(round % 2);
                String epoch = Integer.toString(round + 1);
                from.steer("PAUSE", SET, "60000");
                await(() -> to.steer("STATUS").number("offset")
                        == from.steer("STATUS").number("offset"));
                client.send("APPEND", "k", "x".repeat(200_000));

                from.steer("FENCE", SET, epoch, "test");
                String voter = to.steer("FENCE", SET, epoch, "test").text("nodeId");
                to.steer("PROMOTE", SET, epoch, "test", "1", voter);
                from.steer("FOLLOW", SET, epoch, "127.0.0.1", to.port());

                assertThat(client.readText()).isEqualTo(Integer.toString(round * 200_000));
            }
        }
    }

    @Test
    void a_switchover_that_was_expected_opens_no_connection() throws IOException {
        Node from = start("required");
        Node to = start("required");
        join(from, to);

        try (Wire client = connect("required", from.masterPort)) {
            assertThat(client.say("INCR", "n")).isEqualTo("1");
            long before = connectionsOf(to);
            from.steer("EXPECT", SET, "127.0.0.1", to.port());
            from.steer("EXPECT", SET, "127.0.0.1", to.port());
            // One connection for replication and one for the client.
            await(() -> connectionsOf(to) == before + 2);
            from.steer("PAUSE", SET, "60000");
            await(() ->
                    to.steer("STATUS").number("offset") == from.steer("STATUS").number("offset"));
            client.send("INCR", "n");

            from.steer("FENCE", SET, "2", "test");
            to.steer(
                    "PROMOTE",
                    SET,
                    "2",
                    "test",
                    "1",
                    to.steer("FENCE", SET, "2", "test").text("nodeId"));
            from.steer("FOLLOW", SET, "2", "127.0.0.1", to.port());

            assertThat(client.readText()).isEqualTo("2");
            await(() -> from.steer("STATUS").text("synced").equals("1"));
            assertThat(connectionsOf(to)).isEqualTo(before + 2);
        }
    }

    private static long connectionsOf(Node node) {
        return Long.parseLong(
                node.control.say("INFO", "stats").replaceFirst("(?s).*total_connections_received:(\\d+).*", "$1"));
    }

    @ParameterizedTest
    @CsvSource({"no, allowed", "allowed, preferred", "preferred, required"})
    void neighbours_replicate_hear_each_other_and_pass_clients_on(String ofMaster, String ofReplica)
            throws IOException {
        Node master = start(ofMaster);
        Node replica = start(ofReplica);
        join(master, replica);

        try (Wire client = connect(ofReplica, replica.masterPort);
                Wire reader = connect(ofReplica, replica.process.port());
                Wire asker = connect(ofReplica, replica.sentinelPort);
                Wire plain = new Wire(master.masterPort)) {
            String large = "x".repeat(1_000_000);
            assertThat(client.send("SET", "k", large).send("GET", "k").readText())
                    .isEqualTo("OK");
            assertThat(client.readText()).isEqualTo(large);
            assertThat(plain.say("STRLEN", "k")).isEqualTo("1000000");
            await(() -> reader.say("STRLEN", "k").equals("1000000"));
            await(() -> asker.say("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "kv").contains(master.port()));
        }
        assertThat(master.steer("STATUS").text("tlsCertificate"))
                .isEqualTo(ofMaster.equals("no") ? "" : pair.fingerprint());
        assertThat(replica.steer("STATUS").texts("tlsAuthorities"))
                .containsExactly(authority.own().fingerprint());
    }

    @Test
    void more_clients_than_shake_hands_at_once_are_passed_on() throws IOException {
        Node master = start("preferred");
        Node replica = start("preferred");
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
    void nobody_gets_past_what_the_master_requires_by_way_of_a_replica() throws IOException {
        Node master = start("required");
        Node replica = start("preferred", "--tls-auth-clients", "no", "--io-threads", "2");
        join(master, replica);

        for (int port : List.of(master.process.port(), master.masterPort, master.sentinelPort, replica.masterPort)) {
            try (Wire plain = new Wire(port)) {
                assertThat(plain.send("PING").everythingWithin(Server.PATIENCE)).isEqualTo(REFUSAL + "\r\n(closed)");
            }
        }
        try (Wire anonymous = new Wire(authority.sockets(null).createSocket(), replica.masterPort);
                Wire known = connect("required", master.masterPort)) {
            assertThat(anonymous.say("PING")).startsWith("-NOTLS").endsWith("show a certificate");
            assertThat(known.say("PING")).isEqualTo("PONG");
        }
    }
}
