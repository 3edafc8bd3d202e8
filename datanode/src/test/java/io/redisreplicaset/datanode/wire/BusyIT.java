package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import io.redisreplicaset.datanode.tls.Authority;
import io.redisreplicaset.datanode.tls.Authority.Pair;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocketFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A member whose main thread runs a long command or an endless script. The detection timeout is 400 ms.
final class BusyIT {
    private static final String SET = MemberSet.SET_ID;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String ENDLESS_WRITER = "redis.call('SET', 'half', 1) while true do end";

    /// Longer than any test: the process is killed in the middle of it.
    private static final String FOREVER = "3600";

    @TempDir
    Path directory = Path.of("");

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(condition);
    }

    private static Wire loggedIn(Wire wire) {
        assertThat(wire.callText("AUTH", "replicaset", NodeProcess.SET_PASSWORD))
                .isEqualTo("OK");
        return wire;
    }

    private static Status status(Wire operator) {
        return Status.of(operator.call("REPLICASET", "STATUS"));
    }

    private static void awaitPush(Wire watcher, String event, Predicate<Status> condition) {
        await(() -> watcher.read() instanceof RespValue.Sequence(List<RespValue> push)
                && push.get(1).asText().equals(event)
                && condition.test(Status.of(push.get(2))));
    }

    private static int probe(int adminPort, String path) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            URI uri = URI.create("http://127.0.0.1:" + adminPort + path);
            return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    @ParameterizedTest
    @CsvSource({"no, 1", "required, 3"})
    void status_requests_are_answered_while_a_long_command_blocks_the_main_thread(String tls, String ioThreads)
            throws IOException {
        Authority authority = Authority.in(directory, "authority");
        Pair pair = authority.issue("node");
        List<String> directives = new ArrayList<>(authority.directives(pair));
        directives.addAll(List.of("--replicaset-id", SET, "--replicaset-name", "kv-0", "--replicaset-tls", tls));
        directives.addAll(List.of("--io-threads", ioThreads));
        directives.addAll(List.of("--replicaset-detection-timeout", "400"));
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, directives.toArray(String[]::new)));
                Wire operator = loggedIn(connect(node, tls, authority.sockets(pair)));
                Wire watcher = loggedIn(connect(node, tls, authority.sockets(pair)));
                Wire client = connect(node, tls, authority.sockets(pair))) {
            assertThat(watcher.callText("REPLICASET", "WATCH")).isEqualTo("OK");

            client.send("DEBUG", "SLEEP", "1.5");
            awaitPush(watcher, "busy", status -> status.text("busyWith").equals("command"));
            try (Wire late = connect(node, tls, authority.sockets(pair)).send("ECHO", "late");
                    Wire lateOperator = loggedIn(connect(node, tls, authority.sockets(pair)))) {
                // The main thread sees the authenticated user, whichever thread answered AUTH.
                assertThat(late.readText()).isEqualTo("late");
                assertThat(client.readText()).isEqualTo("OK");
                assertThat(lateOperator.callText("ACL", "WHOAMI")).isEqualTo("replicaset");
            }
            awaitPush(watcher, "busy", status -> status.number("busyMs") == 0);

            client.send("DEBUG", "SLEEP", FOREVER);
            await(() -> status(operator).number("busyMs") > 500);
            assertThat(operator.callText("REPLICASET", "FENCE", SET, "1", "test"))
                    .startsWith("-BUSY ");
            try (Wire lateWatcher = loggedIn(connect(node, tls, authority.sockets(pair)))) {
                assertThat(status(lateWatcher).text("busyWith")).isEqualTo("command");
                assertThat(lateWatcher.callText("REPLICASET", "WATCH")).isEqualTo("OK");
                awaitPush(lateWatcher, "alive", status -> status.number("busyMs") > 500);
            }
        }
    }

    private static Wire connect(NodeProcess node, String tls, SSLSocketFactory sockets) throws IOException {
        return tls.equals("no") ? new Wire(node.port()) : new Wire(sockets.createSocket(), node.port());
    }

    @Test
    void a_quorum_write_survives_long_commands_on_the_master_and_then_on_both_replicas() throws IOException {
        try (MemberSet set = MemberSet.start(
                        directory,
                        3,
                        "--replicaset-durability",
                        "quorum",
                        "--replicaset-quorum-timeout",
                        "1500",
                        "--replicaset-isolation-timeout",
                        "2000");
                Wire writer = set.node(0).client();
                Wire first = set.node(1).client();
                Wire second = set.node(2).client()) {
            set.elect(1, 0);
            set.awaitSynced(0);

            // The lease of 2 s and the timeout of the first reply both run out during the sleep.
            writer.sendText("SET a 1\r\nDEBUG SLEEP 2.5\r\nSET b 1\r\n");
            assertThat(List.of(writer.readText(), writer.readText(), writer.readText()))
                    .containsOnly("OK");

            try (Wire watcher = set.node(2).coordinator()) {
                assertThat(watcher.callText("REPLICASET", "WATCH")).isEqualTo("OK");
                first.send("DEBUG", "SLEEP", "2.5");
                second.send("DEBUG", "SLEEP", "2.5");
                awaitPush(watcher, "busy", status -> status.number("busyMs") > 0);
            }
            assertThat(writer.callText("SET", "c", "1")).isEqualTo("OK");

            String transaction = "MULTI\r\nDEBUG SLEEP 2.1\r\nEVAL \"return redis.call('INCR','n')\" 0\r\nEXEC\r\n";
            assertThat(writer.sendText(transaction).readText()).isEqualTo("OK");
            assertThat(List.of(writer.readText(), writer.readText())).containsOnly("QUEUED");
            assertThat(writer.read())
                    .isInstanceOfSatisfying(
                            RespValue.Sequence.class,
                            replies -> assertThat(replies.elements().getLast().asText())
                                    .isEqualTo("1"));

            writer.send("DEBUG", "SLEEP", FOREVER);
            await(() -> set.node(0).number("busyMs") > 1000);
            await(() -> set.node(1).status().silenceMillis("kv-0") < 400);
            assertThat(set.node(1).status("linkStatus")).isEqualTo("up");
        }
    }

    @Test
    void endless_scripts_are_killed_and_every_node_recovers_with_its_data() throws IOException {
        try (MemberSet set = MemberSet.start(
                        directory, 3, "--replicaset-durability", "quorum", "--replicaset-busy-timeout", "1000");
                Wire client = set.node(0).client()) {
            set.elect(1, 0);
            set.awaitSynced(0);
            assertThat(client.callText("SET", "kept", "1")).isEqualTo("OK");

            assertThat(client.callText("EVAL", "while true do end", "0"))
                    .startsWith("-ERR Script killed because it ran longer than replicaset-busy-timeout.");
            assertThat(client.callText("EVAL", "while true do end", "0")).startsWith("-ERR Script refused");

            client.send("EVAL", ENDLESS_WRITER, "0");
            await(() -> set.node(0).number("busyMs") > 1000);
            assertThat(set.node(0).status("busyWith")).isEqualTo("script-write");
            set.replaceMaster(set.node(0), 2, mostAdvancedReplica(set));
            set.node(0).await("busyWith", "");
            assertThat(client.isClosedWithin(TIMEOUT)).isTrue();
            assertThat(set.node(0).status("intact")).isEqualTo("1");

            Member master = set.node(set.node(1).status("role").equals("master") ? 1 : 2);
            set.node(0).follow(2, master);
            set.node(0).await("historyEpoch", "2");
            try (Wire reader = set.node(0).client()) {
                assertThat(reader.callText("GET", "kept")).isEqualTo("1");
                assertThat(reader.callText("EXISTS", "half")).isEqualTo("0");
            }
        }
    }

    private static int mostAdvancedReplica(MemberSet set) {
        return set.node(1).number("offset") >= set.node(2).number("offset") ? 1 : 2;
    }

    @Test
    void a_replica_that_does_not_apply_its_stream_is_stalled_and_not_ready() throws IOException {
        int admin = PeerServer.freePort();
        try (MemberSet set = MemberSet.start(directory, 1);
                Wire writer = set.node(0).client()) {
            Member replica = set.add(directory, "--admin-port", Integer.toString(admin), "--admin-bind", "127.0.0.1");
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire client = replica.client()) {
                assertThat(client.callText("CLIENT", "PAUSE", "3600000", "WRITE"))
                        .isEqualTo("OK");
                assertThat(writer.callText("SET", "a", "1")).isEqualTo("OK");
                await(() -> probe(admin, "/readyz") == 503 && replica.number("stalledMs") >= 400);
                assertThat(replica.status("stallReason")).isEqualTo("CLIENT PAUSE");

                assertThat(client.callText("CLIENT", "UNPAUSE")).isEqualTo("OK");
                await(() -> probe(admin, "/readyz") == 200 && replica.number("stalledMs") == 0);

                client.send("DEBUG", "SLEEP", FOREVER);
                await(() -> probe(admin, "/readyz") == 503 && probe(admin, "/livez") == 200);
                assertThat(replica.status("stallReason")).isEqualTo("a long command is running");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"while true do end", ENDLESS_WRITER})
    void sigterm_kills_a_running_script_and_the_node_restarts_with_its_data(String script) throws IOException {
        try (MemberSet set = MemberSet.start(
                        directory, 1, "--shutdown-timeout", "1", "--replicaset-busy-timeout", "3600000");
                Wire client = set.node(0).client()) {
            Member member = set.node(0);
            set.elect(1, 0);
            assertThat(client.callText("SET", "kept", "1")).isEqualTo("OK");
            client.send("EVAL", script, "0");
            await(() -> member.status("busyWith").startsWith("script"));

            ProcessHandle.of(member.process().pid()).orElseThrow().destroy();

            assertThat(client.readText()).startsWith("-ERR Script killed because the server is shutting down.");
            assertThat(member.process().exitCode()).isZero();
            member.startAgain();
            assertThat(member.status("intact")).isEqualTo("1");
            assertThat(member.status("empty")).isEqualTo("0");
        }
    }
}
