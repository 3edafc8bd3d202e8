package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.MasterPortSet.TIMEOUT;
import static io.redisreplicaset.datanode.wire.SentinelClients.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.resp.RespValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests which connection state a switchover hands over to the new master, and which connections it closes. Three
/// switchovers cover every route: to a second node, back through the first to a third, and back to the first.
final class ClientHandoverIT {
    private static final int NODES = 3;

    private static MasterPortSet cluster;
    private static int master;
    private static long epoch = 1;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = new MasterPortSet(
                directory, NODES, "--replicaset-durability", "quorum", "--replicaset-isolation-timeout", "30000");
        cluster.set.elect(epoch, master);
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    @BeforeEach
    void isWholeAndEmpty() {
        cluster.set.awaitHeartbeats();
        cluster.set.awaitSynced(master);
        assertThat(callOn(master, "FLUSHALL")).isEqualTo("OK");
        // The quorum includes only one replica. The other one may still have the previous test's keys.
        await(() -> IntStream.range(0, NODES)
                .allMatch(node -> callOn(node, "DBSIZE").equals("0")));
    }

    private static String callOn(int node, String... words) {
        try (Wire direct = cluster.set.node(node).client()) {
            return direct.callText(words);
        }
    }

    private static int next() {
        return (master + 1) % NODES;
    }

    private static void switchOver(Runnable whileWritesAreHeld) {
        cluster.holdWrites(master, next());
        whileWritesAreHeld.run();
        master = next();
        cluster.set.elect(++epoch, master);
        cluster.set.awaitSynced(master);
    }

    private static void switchOver() {
        switchOver(() -> {});
    }

    private static Wire served(String... first) {
        Wire client = cluster.client(master);
        assertThat(client.callText(first)).doesNotStartWith("-");
        return client;
    }

    @Test
    void a_switchover_preserves_user_database_protocol_and_client_name() {
        for (int node = 0; node < NODES; node++) {
            callOn(node, "ACL", "SETUSER", "shop", "on", ">secret", "~cart:*", "+@all");
        }
        try (Wire client = served("HELLO", "3", "AUTH", "shop", "secret", "SETNAME", "till")) {
            client.callText("SELECT", "5");
            for (int round = 1; round <= NODES; round++) {
                switchOver(() -> client.send("INCR", "cart:1"));

                assertThat(client.readText()).isEqualTo(Integer.toString(round));
                assertThat(client.callText("CLIENT", "INFO")).contains("name=till", "db=5", "user=shop", "resp=3");
                assertThat(client.callText("GET", "order:1")).startsWith("-NOPERM");
                assertThat(client.callText("REPLICASET", "STATUS")).startsWith("-NOPERM");
            }
        }
    }

    @Test
    void client_reply_skip_survives_a_switchover() {
        try (Wire client = served("PING")) {
            for (int round = 1; round <= NODES; round++) {
                switchOver(() -> client.sendText("CLIENT REPLY SKIP\r\nINCR n\r\nINCR n\r\n"));

                assertThat(client.readText()).isEqualTo(Integer.toString(2 * round));
            }
        }
    }

    @Test
    void paused_and_partially_sent_large_requests_survive_a_switchover() {
        String half = "x".repeat(400_000);
        try (Wire client = served("PING")) {
            for (int round = 1; round <= NODES; round++) {
                switchOver(() -> client.send("SET", "k", half + half + half)
                        .sendText("*3\r\n$6\r\nAPPEND\r\n$1\r\nk\r\n$800000\r\n" + half));
                client.sendText(half + "\r\n");

                assertThat(client.readText()).isEqualTo("OK");
                assertThat(client.readText()).isEqualTo("2000000");
            }
            client.sendText("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$800000\r\n" + half);
            switchOver();
            assertThat(client.sendText(half + "\r\n").readText()).isEqualTo("OK");
            assertThat(client.callText("GET", "k")).isEqualTo(half + half);
        }
    }

    @Test
    void a_switchover_preserves_an_open_transaction_but_aborts_exec_if_watch_was_used() {
        try (Wire plain = served("MULTI");
                Wire watching = served("WATCH", "n")) {
            for (int round = 1; round <= NODES; round++) {
                assertThat(plain.callText("INCR", "n")).isEqualTo("QUEUED");
                switchOver();
            }
            watching.callText("MULTI");
            watching.callText("SET", "n", "lost");

            assertThat(watching.call("EXEC")).isInstanceOf(RespValue.Absent.class);
            assertThat(plain.callText("EXEC")).isEqualTo("[1, 2, 3]");
        }
    }

    @Test
    void blpop_stays_blocked_across_switchovers_and_is_then_served() {
        try (Wire worker = served("PING")) {
            worker.send("BLPOP", "jobs", "0");
            await(() -> callOn(master, "INFO", "clients").contains("blocked_clients:1"));
            for (int round = 1; round <= NODES; round++) {
                switchOver();
            }

            callOn(master, "RPUSH", "jobs", "first");

            assertThat(worker.readText()).contains("first");
        }
    }

    @Test
    void a_blocked_command_reaches_the_next_master_with_the_rest_of_its_timeout() {
        try (Wire worker = served("PING");
                Wire monitor = cluster.set.node(next()).client()) {
            worker.send("BLPOP", "jobs", "1000");
            await(() -> callOn(master, "INFO", "clients").contains("blocked_clients:1"));
            monitor.callText("MONITOR");

            switchOver();

            String seen = monitor.readText();
            while (!seen.contains("BLPOP")) {
                seen = monitor.readText();
            }
            assertThat(seen).containsPattern("\"jobs\" \"9\\d\\d\\.\\d{3}\"");
        }
    }

    @Test
    void a_subscriber_receives_messages_published_during_its_handover() {
        Member from = cluster.set.node(master);
        try (Wire subscriber = served("PSUBSCRIBE", "news.*")) {
            cluster.holdWrites(master, next());
            // Without peers, the old master learns of the new master only from FOLLOW.
            from.peers(List.of());
            master = next();
            Member to = cluster.set.node(master);
            epoch++;
            cluster.set.all().forEach(each -> each.fence(epoch, MemberSet.COORDINATOR));
            to.promote(epoch, MemberSet.COORDINATOR, cluster.set.majority(), cluster.set.voters());
            cluster.set.node(next()).follow(epoch, to);
            String listeners = callOn(master, "PUBLISH", "news.today", "early");

            from.follow(epoch, to);

            assertThat(listeners).isEqualTo("0");
            assertThat(subscriber.readText()).contains("news.today", "early");
        } finally {
            cluster.set.updatePeers();
        }
    }

    @Test
    void a_switchover_closes_clients_whose_state_cannot_be_handed_over() {
        callOn(master, "ACL", "SETUSER", "local", "on", "nopass", "+@all");
        try (Wire ofNode = cluster.set.node(master).client();
                Wire tracking = served("CLIENT", "TRACKING", "ON");
                Wire unknown = served("AUTH", "local", "any")) {
            ofNode.callText("PING");

            switchOver();

            assertThat(unknown.readText()).startsWith("-READONLY").contains("the client's user is unknown");
            assertThat(List.of(ofNode, tracking, unknown)).allMatch(client -> client.isClosedWithin(TIMEOUT));
        }
    }

    /// The client would keep trusting its cache, and the REDIRECT id would name another connection on the new master.
    @Test
    void a_switchover_closes_a_tracking_redirect_target() {
        try (Wire listener = served("SUBSCRIBE", "__redis__:invalidate");
                Wire pushed = served("HELLO", "3");
                Wire _ = served("CLIENT", "TRACKING", "ON", "REDIRECT", pushed.callText("CLIENT", "ID"))) {
            switchOver();

            assertThat(List.of(listener, pushed)).allMatch(client -> client.isClosedWithin(TIMEOUT));
        }
    }

    @Test
    void a_client_in_the_last_step_of_migrate_is_closed_instead_of_handed_over() throws IOException {
        try (ServerSocket target = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Wire client = served("SET", "k", "v")) {
            target.setSoTimeout((int) TIMEOUT.toMillis());
            client.send("MIGRATE", "127.0.0.1", Integer.toString(target.getLocalPort()), "k", "0", "60000");
            try (Socket transfer = target.accept()) {
                transfer.setSoTimeout((int) TIMEOUT.toMillis());
                assertThat(transfer.getInputStream().read()).isEqualTo('*');
                cluster.holdWrites(master, next());
                transfer.getOutputStream().write("+OK\r\n+OK\r\n".getBytes(StandardCharsets.US_ASCII));
                // Each PING forces an event-loop iteration: one reads the target's reply, the next acts on it.
                callOn(master, "PING");
                callOn(master, "PING");

                switchOver();

                assertThat(client.isClosedWithin(TIMEOUT)).isTrue();
            }
        }
    }

    @Test
    void a_blpop_client_that_disconnects_during_its_handover_consumes_no_element() {
        Member from = cluster.set.node(master);
        int entryNode = master;
        try (Wire worker = served("PING")) {
            worker.send("BLPOP", "jobs", "0");
            await(() -> callOn(master, "INFO", "clients").contains("blocked_clients:1"));
            cluster.holdWrites(master, next());
            from.peers(List.of());
            master = next();
            epoch++;
            cluster.set.all().forEach(each -> each.fence(epoch, MemberSet.COORDINATOR));
        }
        try {
            Member to = cluster.set.node(master);
            to.promote(epoch, MemberSet.COORDINATOR, cluster.set.majority(), cluster.set.voters());
            cluster.set.node(next()).follow(epoch, to);
            callOn(master, "RPUSH", "jobs", "first");

            from.follow(epoch, to);

            await(() -> cluster.proxiedClients(entryNode) == 0);
            assertThat(callOn(master, "LLEN", "jobs")).isEqualTo("1");
        } finally {
            cluster.set.updatePeers();
        }
    }

    /// On the new master, WAIT would count replicas for a write that none of them has.
    @Test
    void a_switchover_closes_a_client_whose_write_did_not_reach_the_new_master() {
        try (Wire client = served("PING")) {
            List<Integer> replicas = List.of(next(), (master + 2) % NODES);
            Member from = cluster.set.node(master);
            replicas.forEach(node -> callOn(node, "CLIENT", "PAUSE", "60000", "WRITE"));
            long before = from.number("offset");
            // Skip the reply so that none is held for the quorum, as in a set without `Quorum` durability.
            client.sendText("CLIENT REPLY SKIP\r\nSET k v\r\n");
            await(() -> from.number("offset") > before);
            from.pause(60_000);
            master = next();
            cluster.set.elect(++epoch, master);
            replicas.forEach(node -> callOn(node, "CLIENT", "UNPAUSE"));

            assertThat(callOn(master, "EXISTS", "k")).isEqualTo("0");
            assertThat(client.readText()).startsWith("-READONLY").contains("last write");
        }
    }

    @Test
    void an_uncommitted_write_is_never_answered_with_ok() {
        try (Wire client = served("PING")) {
            List<Integer> replicas = List.of(next(), (master + 2) % NODES);
            replicas.forEach(node -> callOn(node, "CLIENT", "PAUSE", "60000", "WRITE"));
            long before = cluster.set.node(master).number("offset");
            client.send("SET", "k", "v");
            await(() -> cluster.set.node(master).number("offset") > before);

            cluster.set.node(master).pause(60_000);
            cluster.set.elect(++epoch, master);
            replicas.forEach(node -> callOn(node, "CLIENT", "UNPAUSE"));

            assertThat(client.everythingWithin(TIMEOUT)).doesNotContain("+OK").endsWith("(closed)");
        }
    }

    @Test
    void only_a_peer_can_hand_over_a_client_and_never_as_the_internal_user() {
        String state = "*2\r\n$4\r\nuser\r\n$10\r\nreplicaset\r\n";
        String[] carry = {"REPLICASET", "CARRY", MemberSet.SET_ID, Long.toString(epoch), "plain", state};
        try (Wire ordinary = cluster.client(next());
                Wire node = cluster.set.node(master).peer()) {
            assertThat(ordinary.callText(carry)).startsWith("-NOPERM");

            assertThat(node.send(carry).everythingWithin(TIMEOUT))
                    .contains("the client's user is unknown")
                    .endsWith("(closed)");
        }
    }

    @Test
    void without_a_new_master_a_client_gets_masterdown_and_its_write_never_runs() {
        try (Wire client = served("PING")) {
            cluster.holdWrites(master, next());
            client.send("SET", "k", "v");

            cluster.set.node(master).fence(++epoch, MemberSet.COORDINATOR);

            assertThat(client.readText()).startsWith("-MASTERDOWN");
            assertThat(client.isClosedWithin(TIMEOUT)).isTrue();
        }
        cluster.set.elect(epoch, master);
        assertThat(callOn(master, "EXISTS", "k")).isEqualTo("0");
    }
}
