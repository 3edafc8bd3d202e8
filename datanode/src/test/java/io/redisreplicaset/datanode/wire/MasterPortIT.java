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
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/// Tests `replicaset-master-port`, on which every node of a set routes clients to the master.
final class MasterPortIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration A_MOMENT = Duration.ofMillis(300);

    @TempDir
    Path directory = Path.of("");

    @Test
    void leads_to_the_master_from_every_node_and_the_plain_port_does_not() throws IOException {
        try (Doors doors = new Doors(directory, 3)) {
            doors.set.elect(1, 1);
            doors.set.awaitSynced(1);

            for (int node = 0; node < 3; node++) {
                try (Jedis client = doors.jedis(node)) {
                    assertThat(client.set("from-" + node, "x")).isEqualTo("OK");
                    assertThat(client.info("replication")).contains("role:master");
                }
            }

            try (Wire replica = doors.set.node(0).client()) {
                assertThat(replica.say("SET", "a", "b")).startsWith("-READONLY");
            }
        }
    }

    @Test
    void a_client_that_comes_during_an_election_waits_and_is_served_by_whoever_wins() throws IOException {
        try (Doors doors = new Doors(directory, 3)) {
            doors.set.elect(1, 0);
            doors.set.awaitSynced(0);
            doors.set.all().forEach(each -> each.fence(2, MemberSet.COORDINATOR));

            try (Wire future = doors.client(1);
                    Wire past = doors.client(0)) {
                future.send("SET", "a", "1");
                past.send("SET", "b", "2");
                assertThat(future.poll(A_MOMENT)).isEmpty();
                assertThat(past.poll(A_MOMENT)).isEmpty();

                doors.set.elect(2, 1);

                assertThat(future.readText()).isEqualTo("OK");
                assertThat(past.readText()).isEqualTo("OK");
                assertThat(past.say("GET", "a")).isEqualTo("1");
            }
        }
    }

    @Test
    void a_demoted_master_lets_its_clients_go_and_leads_them_on_when_they_come_back() throws IOException {
        try (Doors doors = new Doors(directory, 3)) {
            doors.set.elect(1, 0);
            doors.set.awaitSynced(0);
            try (Wire before = doors.client(0)) {
                assertThat(before.say("SET", "a", "1")).isEqualTo("OK");

                doors.set.elect(2, 2);

                assertThat(before.isClosedWithin(PATIENCE)).isTrue();
            }
            try (Wire after = doors.client(0)) {
                assertThat(after.say("SET", "a", "2")).isEqualTo("OK");
            }
            try (Wire master = doors.set.node(2).client()) {
                assertThat(master.say("GET", "a")).isEqualTo("2");
            }
        }
    }

    @Test
    void a_client_is_told_after_a_while_that_there_is_no_master() throws IOException {
        try (Doors doors = new Doors(directory, 1);
                Wire client = doors.client(0)) {
            client.send("PING");

            assertThat(client.readText()).isEqualTo("-MASTERDOWN This node knows no master of its set");
            assertThat(client.isClosedWithin(PATIENCE)).isTrue();
        }
    }

    @Test
    void a_passed_on_client_loses_its_connection_with_the_master_and_finds_the_next_one() throws IOException {
        try (Doors doors = new Doors(directory, 3)) {
            doors.set.elect(1, 0);
            doors.set.awaitSynced(0);
            try (Wire client = doors.client(1)) {
                assertThat(client.say("SET", "a", "1")).isEqualTo("OK");

                ProcessSignal.send(doors.set.node(0).process().pid(), "KILL");

                assertThat(client.isClosedWithin(PATIENCE)).isTrue();
            }
            try (Wire client = doors.client(1)) {
                client.send("SET", "a", "2");
                assertThat(client.poll(A_MOMENT)).isEmpty();

                for (int node : new int[] {1, 2}) {
                    doors.set.node(node).fence(2, MemberSet.COORDINATOR);
                }
                doors.set
                        .node(2)
                        .promote(
                                2,
                                MemberSet.COORDINATOR,
                                1,
                                List.of(doors.set.node(2).nodeId()));
                doors.set.node(1).follow(2, doors.set.node(2));

                assertThat(client.readText()).isEqualTo("OK");
            }
        }
    }

    @Test
    void a_client_that_closes_its_side_is_still_answered() throws IOException {
        try (Doors doors = new Doors(directory, 2)) {
            doors.set.elect(1, 0);
            doors.set.awaitSynced(0);
            for (int port : List.of(doors.set.node(0).port(), doors.ports.get(0), doors.ports.get(1))) {
                try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    OutputStream out = client.getOutputStream();
                    out.write("PING\r\nSET a b\r\n".getBytes(StandardCharsets.US_ASCII));
                    client.shutdownOutput();

                    assertThat(client.getInputStream().readAllBytes())
                            .asString(StandardCharsets.US_ASCII)
                            .as("port %d of %s", port, doors.ports)
                            .isEqualTo("+PONG\r\n+OK\r\n");
                }
            }
        }
    }

    @Test
    void a_worker_that_is_gone_takes_no_element() throws IOException {
        try (Doors doors = new Doors(directory, 2)) {
            doors.set.elect(1, 0);
            doors.set.awaitSynced(0);
            // BLPOP is already blocked at EOF, or blocks only after a WAIT, or only after a pause.
            for (String before : List.of("PING", "WAIT 9 100", "CLIENT PAUSE 100 WRITE")) {
                try (Socket worker = new Socket(InetAddress.getLoopbackAddress(), doors.ports.get(1));
                        Wire master = doors.set.node(0).client()) {
                    worker.setSoTimeout((int) PATIENCE.toMillis());
                    worker.getOutputStream().write((before + "\r\nBLPOP q 0\r\n").getBytes(StandardCharsets.US_ASCII));
                    worker.shutdownOutput();

                    assertThat(worker.getInputStream().readAllBytes())
                            .asString(StandardCharsets.US_ASCII)
                            .matches("[+:]\\w+\r\n");
                    assertThat(master.say("RPUSH", "q", "job")).isEqualTo("1");
                    assertThat(master.say("LPOP", "q")).as(before).isEqualTo("job");
                }
            }
        }
    }

    @Test
    void the_master_wants_the_clients_own_password() throws IOException {
        try (Doors doors = new Doors(directory, 1)) {
            doors.set.elect(1, 0);
            try (Wire plain = doors.set.node(0).client()) {
                assertThat(plain.say("ACL", "SETUSER", "default", ">secret")).isEqualTo("OK");
            }
            try (Wire other = doors.set.node(0).client()) {
                assertThat(other.say("AUTH", "replicaset:node", NodeProcess.NODE_PASSWORD))
                        .isEqualTo("OK");
                assertThat(other.say("REPLICASET", "CLIENT", MemberSet.SET_ID, "1"))
                        .isEqualTo("OK");

                assertThat(other.say("GET", "a")).startsWith("-NOAUTH");
            }
        }
    }

    @Test
    void all_that_was_asked_is_answered_before_a_passed_on_connection_is_ended() throws IOException {
        String value = "v".repeat(4 * 1024 * 1024);
        int requests = 8;
        try (Doors doors = new Doors(directory, 2)) {
            doors.set.elect(1, 0);
            doors.set.awaitSynced(0);
            try (Wire client = doors.client(1)) {
                assertThat(client.say("SET", "a", value)).isEqualTo("OK");
                for (int i = 0; i < requests; i++) {
                    client.send("GET", "a");
                }
                // The client does not read yet, so the master must wait and the proxying node buffers almost nothing.
                // Meanwhile the connection becomes old enough to be closed.
                Awaitility.await()
                        .pollDelay(Duration.ofSeconds(6))
                        .atMost(PATIENCE)
                        .untilAsserted(() -> {
                            try (Wire replica = doors.set.node(1).client()) {
                                assertThat(replica.say("PING")).isEqualTo("PONG");
                            }
                        });
                for (int i = 0; i < requests; i++) {
                    assertThat(client.read().asText()).hasSize(value.length());
                }
                assertThat(client.isClosedWithin(PATIENCE)).isTrue();
            }
        }
    }

    @Test
    void a_persistent_proxied_connection_outlives_a_younger_ordinary_one() throws IOException {
        try (Doors doors = new Doors(directory, 2)) {
            doors.set.elect(1, 0);
            doors.set.awaitSynced(0);
            try (Wire proxy = doors.set.node(1).client()) {
                assertThat(proxy.say("CONFIG", "SET", "replicaset-proxy-persistent", "yes"))
                        .isEqualTo("OK");
                try (Wire persistent = doors.client(1)) {
                    assertThat(persistent.say("SET", "a", "1")).isEqualTo("OK");
                    assertThat(proxy.say("CONFIG", "SET", "replicaset-proxy-persistent", "no"))
                            .isEqualTo("OK");
                    try (Wire ordinary = doors.client(1)) {
                        assertThat(ordinary.say("GET", "a")).isEqualTo("1");

                        assertThat(ordinary.isClosedWithin(PATIENCE)).isTrue();
                    }

                    assertThat(persistent.say("INCR", "a")).isEqualTo("2");
                }
            }
        }
    }

    @Test
    void a_write_that_the_master_holds_is_answered_behind_the_end_of_the_requests() throws IOException {
        try (Doors doors = new Doors(directory, 2)) {
            doors.set.elect(1, 0);
            doors.set.awaitSynced(0);
            doors.set.node(0).pause(1_500);
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), doors.ports.get(1))) {
                client.getOutputStream().write("SET a b\r\n".getBytes(StandardCharsets.US_ASCII));
                client.shutdownOutput();

                assertThat(client.getInputStream().readAllBytes())
                        .asString(StandardCharsets.US_ASCII)
                        .isEqualTo("+OK\r\n");
            }
        }
    }

    @Test
    void takes_as_many_clients_as_maxclients_says_and_answers_the_next_one() throws IOException {
        int max = 200;
        try (Doors doors = new Doors(directory, 1, "--maxclients", Integer.toString(max))) {
            List<Wire> waiting = new ArrayList<>();
            try {
                // The coordinator's connection and the INFO query below also count as clients.
                while (doors.passing(0) < max - 2 && waiting.size() < max) {
                    waiting.add(doors.client(0));
                }
                for (int i = 0; i < 4; i++) {
                    waiting.add(doors.client(0));
                }
                assertThat(waiting.getLast().poll(PATIENCE).map(RespValue::asText))
                        .isEqualTo(Optional.of("ERR max number of clients reached"));

                doors.set.elect(1, 0);

                assertThat(waiting.getFirst().say("SET", "a", "b")).isEqualTo("OK");
            } finally {
                waiting.forEach(Wire::close);
            }
        }
    }

    @Test
    void thousands_of_clients_are_passed_on_at_once() throws IOException {
        int count = 3_000;
        try (Doors doors = new Doors(directory, 2)) {
            doors.set.elect(1, 0);
            doors.set.awaitSynced(0);
            InetSocketAddress door = new InetSocketAddress(InetAddress.getLoopbackAddress(), doors.ports.get(1));
            List<SocketChannel> clients = new ArrayList<>(count);
            try {
                for (int i = 0; i < count; i++) {
                    clients.add(SocketChannel.open(door));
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
    void a_node_that_is_told_to_end_lets_a_passed_on_client_go_between_two_requests() throws IOException {
        try (Doors doors = new Doors(directory, 2)) {
            doors.set.elect(1, 0);
            doors.set.awaitSynced(0);
            try (Wire client = doors.client(1)) {
                assertThat(client.say("SET", "a", "1")).isEqualTo("OK");

                ProcessSignal.send(doors.set.node(1).process().pid(), "TERM");

                assertThat(client.isClosedWithin(PATIENCE)).isTrue();
            }
            doors.set.node(1).process().awaitExit();
        }
    }
}
