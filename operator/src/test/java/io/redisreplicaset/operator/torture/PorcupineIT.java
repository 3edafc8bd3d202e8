package io.redisreplicaset.operator.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import io.redisreplicaset.operator.torture.Violation.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The controls for Porcupine: histories that it must reject. The test elects the masters itself, so no verdict
/// depends on timing.
final class PorcupineIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SET = "control";
    private static final ConnectionInfo MASTER = new ConnectionInfo(0, SET, 0, false, true);

    private final List<RealNode> nodes = new ArrayList<>();
    private final List<Operation> history = new ArrayList<>();
    private final Work work = new Work(0, new SplittableRandom(1), true);

    @TempDir
    Path directory = Path.of("");

    @BeforeAll
    static void build() throws IOException, InterruptedException {
        Process build = new ProcessBuilder(
                        Sandbox.program("config/torture/porcupine/build").toString())
                .redirectErrorStream(true)
                .start();
        List<String> output = build.inputReader().lines().toList();
        assertThat(build.waitFor()).as("%s", output).isZero();
    }

    @AfterEach
    void stopNodes() {
        nodes.forEach(RealNode::kill);
    }

    @Test
    void an_async_failover_is_not_linearizable() throws IOException, InterruptedException {
        startPair("async", 1);
        load(0);
        assertThat(check(0, true)).isEmpty();

        promoteReplica();
        load(0);

        assertThat(check(1, false)).containsOnly(Kind.NOT_LINEARIZABLE);
        assertThat(directory.resolve("porcupine.html")).isNotEmptyFile();
    }

    @Test
    void a_quorum_failover_is_linearizable_except_for_default_reads() throws IOException, InterruptedException {
        startPair("quorum", 2);
        load(0);
        promoteReplica();
        load(1);
        assertThat(check(1, true)).isEmpty();

        try (NodeConnection replaced = connect(0, Optional.empty())) {
            long began = System.nanoTime();
            long length = ((RespReply.IntegerReply) replaced.call(TIMEOUT, GrowingList.LIST.measuring())).value();
            history.add(new Operation(
                    Verb.READ_LENGTH, GrowingList.LIST.key, 0, length, Outcome.OK, began, System.nanoTime(), MASTER));
        }

        assertThat(check(1, false)).isEmpty();
        assertThat(check(1, true)).containsOnly(Kind.NOT_LINEARIZABLE);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            true,  counter,  increment 1 4 0 2; increment 2 3 0 1
            false, counter,  increment 1 2 0 2; increment 3 4 0 1
            false, counter,  increment 1 4 0 1; increment 2 3 0 1
            true,  counter,  increment 1 ? 0 0; read 2 3 0 0; increment 4 5 0 2
            false, counter,  increment 1 ? 0 0; read 2 3 0 1; read 4 5 0 0
            false, counter,  increment 1 ? 0 0; read 2 3 0 2
            false, counter,  read 1 2 0 1; increment 3 ? 0 0
            true,  register, swap 1 ? 7 0; swap 2 ? 8 7; swap 3 ? 9 0; read 4 5 0 8
            false, register, swap 1 4 7 0; swap 2 3 8 0
            false, register, swap 1 ? 7 0; swap 2 3 8 0; read 4 5 0 7
            true,  element,  add 1 ? 0 0; read 2 3 0 0
            true,  element,  add 1 2 0 0; remove 3 ? 0 0; read 4 5 0 0
            false, element,  add 1 2 0 0; remove 3 4 0 0
            false, element,  add 1 2 0 0; remove 3 4 0 1; read 5 6 0 1
            """)
    void the_linearizability_models_reject_impossible_replies(boolean isLinearizable, String model, String operations)
            throws IOException, InterruptedException {
        assertThat(new Porcupine(directory).check(lines(model, operations)))
                .extracting(Violation::kind)
                .isEqualTo(isLinearizable ? List.of() : List.of(Kind.NOT_LINEARIZABLE));
    }

    @Test
    void an_inconclusive_linearizability_check_does_not_pass() throws IOException, InterruptedException {
        assertThat(new Porcupine(directory, 1).check(lines("counter", "increment 1 2 0 1")))
                .extracting(Violation::kind)
                .containsExactly(Kind.UNDECIDED);
        assertThatThrownBy(() -> new Porcupine(directory).check(Stream.of())).hasMessageContaining("history is empty");
        assertThatThrownBy(() -> new Porcupine(directory).check(Stream.of("counter")))
                .hasMessageContaining("line 1");
    }

    /// @param operations each as its verb, call time, return time or `?`, argument and reply
    private static Stream<String> lines(String model, String operations) {
        return Stream.of(operations.replace("?", String.valueOf(Long.MAX_VALUE)).split("; "))
                .map(operation -> (model + " key " + operation.replaceFirst(" ", " 0 ")).replace(' ', '\t'));
    }

    private void startPair(String durability, int writeQuorum) throws IOException {
        int port = FreePorts.findConsecutive(2);
        for (int node = 0; node < 2; node++) {
            String name = SET + "-" + node;
            nodes.add(RealNode.start(
                    Files.createDirectory(directory.resolve(name)),
                    port + node,
                    SET,
                    name,
                    "--replicaset-durability",
                    durability,
                    "--replicaset-isolation",
                    "keep-writing",
                    "--repl-diskless-sync-delay",
                    "0",
                    "--repl-ping-replica-period",
                    "3600"));
        }
        nodes.forEach(RealNode::awaitAnswer);
        control(0, "FENCE", "1 test");
        control(0, "PROMOTE", "1 test " + writeQuorum + " " + info(0, "node_id") + " " + info(1, "node_id"));
        control(1, "FOLLOW", "1 127.0.0.1 " + port);
        await("the full sync")
                .atMost(TIMEOUT)
                .until(() -> info(1, "master_link_status").equals("up"));
    }

    /// Makes node 1 the master of a new epoch, without the knowledge of node 0.
    private void promoteReplica() throws IOException {
        control(1, "FENCE", "2 test");
        control(1, "PROMOTE", "2 test 1 " + info(1, "node_id"));
    }

    private void control(int node, String command, String arguments) throws IOException {
        try (NodeConnection connection = connect(node, Optional.of(RealNode.SET_PASSWORD))) {
            List<String> words = List.of(
                    String.join(" ", "REPLICASET", command, SET, arguments).split(" "));
            assertThat(connection.call(TIMEOUT, words)).isNotInstanceOf(RespReply.Failure.class);
        }
    }

    private String info(int node, String field) throws IOException {
        try (NodeConnection connection = connect(node, Optional.empty())) {
            RespReply reply = connection.call(TIMEOUT, List.of("INFO", "replicaset", "replication"));
            return new Info(((RespReply.Bulk) reply).value()).value(field);
        }
    }

    /// Each operation has its own connection, so that a late reply cannot be taken for the next one.
    private void load(int node) throws IOException {
        for (int i = 0; i < 100; i++) {
            try (NodeConnection connection = connect(node, Optional.empty())) {
                history.addAll(work.next(connection, MASTER, 2));
            }
        }
    }

    private List<Kind> check(int master, boolean includesReads) throws IOException, InterruptedException {
        try (NodeConnection connection = connect(master, Optional.empty())) {
            Content content = new ContentReader(connection).read(history);
            Stream<String> lines = new PorcupineHistory(history, content, includesReads).lines();
            return new Porcupine(directory)
                    .check(lines).stream().map(Violation::kind).toList();
        }
    }

    private NodeConnection connect(int node, Optional<String> password) throws IOException {
        return NodeConnection.open("127.0.0.1", nodes.get(node).port(), password, TIMEOUT);
    }
}
