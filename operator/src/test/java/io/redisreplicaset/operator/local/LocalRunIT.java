package io.redisreplicaset.operator.local;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// All tests share one running set, which is restored to health before each test.
@Tag("smoke")
final class LocalRunIT {
    private static RunningSet set;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        set = RunningSet.start(directory, RunningSet.spec(3));
    }

    @AfterAll
    static void end() throws InterruptedException {
        set.stop();
    }

    @BeforeEach
    void resetSet() throws IOException {
        set.save(RunningSet.spec(3));
        set.awaitHealthy(3);
        set.awaitThat("a star again", () -> upstreams().equals(star(3)));
        set.skipOutput();
    }

    @Test
    void data_written_to_the_master_port_can_be_read_from_the_replica_port() throws IOException {
        writeToAll("greeting", "hello", 2);

        for (int connection = 0; connection < 4; connection++) {
            assertThat(TestNodeClient.ask(set.replicaPort(), "GET", "greeting")).isEqualTo("hello");
        }
        assertThat(TestNodeClient.ask(set.replicaPort(), "SET", "greeting", "no"))
                .startsWith("-READONLY");
    }

    @Test
    void each_node_reports_the_master_on_its_sentinel_port() throws IOException {
        int master = set.nodePort(set.master()) + LocalOptions.MASTER_PORT_OFFSET;

        for (int ordinal = 0; ordinal < 3; ordinal++) {
            int port = set.nodePort("cache-" + ordinal) + LocalOptions.SENTINEL_OFFSET;
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(TestNodeClient.ask(port, "INFO", "sentinel"))
                            .contains("name=cache,status=ok,address=127.0.0.1:" + master + ","));
        }
    }

    @Test
    void the_set_and_its_nodes_are_displayed_as_a_kubectl_style_table() {
        set.rewindOutput();
        await().atMost(RunningSet.TIMEOUT)
                .untilAsserted(() -> assertThat(set.printed())
                        .anyMatch(
                                line -> line.matches(
                                        "NAME +REPLICAS +READY +MASTER +PHASE +AGE +EPOCH +DURABILITY +TOPOLOGY +LAST-FAILOVER"))
                        .anyMatch(line -> line.matches("cache +3 +3 +cache-\\d +Running +\\S+ +\\d+ +Async +Star.*"))
                        .anyMatch(line -> line.matches(" {2}NODE +ROLE +UPSTREAM +READY +LINK +PORT +PID"))
                        .anyMatch(line -> line.matches(" {2}cache-\\d +replica +cache-\\d +true +up +\\d+ +\\d+")));
        assertThat(set.stderrLines()).isEmpty();
    }

    @Test
    void a_master_that_is_killed_is_replaced_and_comes_back_as_a_replica() throws IOException {
        writeToAll("before", "it", 2);
        String killed = set.master();
        long epoch = set.status().epoch();

        UnixSignal.KILL.to(set.pidOf(killed));
        set.awaitPrinted(killed + " exited with signal 9");
        // No retry is needed: the proxy holds a new connection until there is a new master.
        String reply = TestNodeClient.ask(set.port(), "SET", "after", "it");

        assertThat(reply).isEqualTo("OK");
        set.awaitThat("another master", () -> !set.master().equals(killed));
        assertThat(set.status().epoch()).isGreaterThan(epoch);
        set.awaitThat("all in their places", () -> upstreams().equals(star(3)));
        set.awaitHealthy(3);
        assertThat(TestNodeClient.ask(set.nodePort(killed), "GET", "before")).isEqualTo("it");
        set.awaitPrinted("FailoverCompleted");
        assertThat(set.printed())
                .anyMatch(
                        line -> line.contains("Warning  NodeFailed") && line.contains(killed + " exited with signal 9"))
                .anyMatch(line -> line.contains("Warning  FailoverStarted"))
                .anyMatch(line -> line.contains("Normal   FailoverCompleted"));
    }

    @Test
    void a_frozen_master_is_failed_over_and_later_rejoins_as_a_replica() throws IOException {
        String frozen = set.master();
        long pid = set.pidOf(frozen);

        try (NodeConnection earlier = TestNodeClient.open(set.port())) {
            assertThat(TestNodeClient.ask(earlier, "PING")).isEqualTo("PONG");
            UnixSignal.STOP.to(pid);
            set.awaitThat(
                    "another master",
                    () -> !set.master().equals(frozen) && set.status().failover() == null);
            assertThat(TestNodeClient.ask(set.port(), "SET", "meanwhile", "it")).isEqualTo("OK");
            assertThatIOException()
                    .as("the connection is closed, not left waiting for the frozen process")
                    .isThrownBy(() -> earlier.poll(RunningSet.TIMEOUT, RunningSet.TIMEOUT));
        } finally {
            UnixSignal.CONT.to(pid);
        }

        set.awaitThat("all in their places", () -> upstreams().equals(star(3)));
        set.awaitHealthy(3);
        assertThat(set.pidOf(frozen)).as("the same process").isEqualTo(pid);
        await().atMost(RunningSet.TIMEOUT)
                .untilAsserted(() -> assertThat(TestNodeClient.ask(set.nodePort(frozen), "GET", "meanwhile"))
                        .isEqualTo("it"));
    }

    @Test
    void a_replica_that_is_killed_is_started_again_and_the_master_stays() throws IOException {
        String master = set.master();
        long epoch = set.status().masterEpoch();
        String killed = replicas().getFirst();

        UnixSignal.KILL.to(set.pidOf(killed));

        set.awaitPrinted(killed + " exited with signal 9");
        set.awaitHealthy(3);
        assertThat(set.master()).isEqualTo(master);
        assertThat(set.status().masterEpoch()).isEqualTo(epoch);
    }

    @Test
    void editing_the_manifest_scales_the_set_up_and_down() throws IOException {
        set.save(RunningSet.spec(5));
        set.awaitHealthy(5);
        writeToAll("five", "nodes", 4);
        assertThat(set.nodePids()).hasSize(5);

        set.save(RunningSet.spec(3));
        set.awaitHealthy(3);

        set.awaitThat("the end of the others", () -> set.nodePids().size() == 3);
        assertThat(set.printed())
                .anyMatch(line -> line.endsWith("Scaling from 3 to 5 nodes"))
                .anyMatch(line -> line.endsWith("Scaling from 5 to 3 nodes"));
        assertThat(set.warnings()).isEmpty();
    }

    @Test
    void a_master_removed_by_scaling_down_hands_over_first() throws IOException {
        String last = "cache-2";
        set.save(RunningSet.spec(3, List.of("redisreplicaset.io/switchover-to: " + last)));
        set.awaitThat("the last one as master", () -> set.master().equals(last));

        set.save(RunningSet.spec(2));

        set.awaitHealthy(2);
        assertThat(set.master()).isNotEqualTo(last);
        set.awaitPrinted("scale-down of the master's node");
    }

    @Test
    void a_spec_change_switches_the_topology_from_star_to_chain() throws IOException {
        set.save(RunningSet.spec(3, "topology: {type: Chain}"));

        set.awaitThat(
                "a chain",
                () -> new ArrayList<>(upstreams().values()).stream().distinct().count() == 2);
        set.awaitHealthy(3);
        List<String> replicas = replicas();
        set.awaitThat(
                "the nodes in their new places",
                () -> set.printed().stream()
                        .anyMatch(line -> line.matches(
                                " {2}" + replicas.getLast() + " +replica +" + replicas.getFirst() + " +true +up.*")));
    }

    @Test
    void setting_an_annotation_changes_the_master() throws IOException {
        String wanted = replicas().getLast();

        set.save(RunningSet.spec(3, List.of("redisreplicaset.io/switchover-to: " + wanted)));

        set.awaitThat("the switchover", () -> set.master().equals(wanted));
        set.awaitPrinted("SwitchoverCompleted");
        set.awaitHealthy(3);
        assertThat(set.printed()).anyMatch(line -> line.contains("SwitchoverStarted"));
        assertThat(set.warnings()).isEmpty();
    }

    @Test
    void switchover_keeps_master_port_connections_and_closes_direct_ones_to_the_old_master() throws IOException {
        String wanted = replicas().getFirst();
        try (FrameworkConnections ofFront = new FrameworkConnections(set.port(), "front");
                FrameworkConnections ofSentinel = new FrameworkConnections(portFromSentinel(), "sentinel");
                NodeConnection ofNode = TestNodeClient.open(set.nodePort(set.master()))) {
            assertThat(TestNodeClient.ask(ofNode, "PING")).isEqualTo("PONG");

            set.save(RunningSet.spec(3, List.of("redisreplicaset.io/switchover-to: " + wanted)));
            set.awaitPrinted("SwitchoverStarted");
            ofFront.sendPipeline();
            ofSentinel.sendPipeline();
            set.awaitPrinted("SwitchoverCompleted");

            ofFront.assertAllContinue();
            ofSentinel.assertAllContinue();
            assertThat(TestNodeClient.ask(set.nodePort(wanted), "GET", "front:n"))
                    .isEqualTo("3");
            assertThatIOException().isThrownBy(() -> TestNodeClient.ask(ofNode, "PING"));
        }
    }

    @Test
    void an_invalid_manifest_edit_is_reported_with_its_field_name_and_has_no_effect() throws IOException {
        List<?> before = stableSpecDependentState();

        set.save(RunningSet.spec(3, "durability: Sometimes"));

        set.awaitPrinted("Warning  SpecRejected");
        assertThat(set.printed())
                .filteredOn(line -> line.contains("SpecRejected"))
                .singleElement()
                .asString()
                .contains("spec.durability: expected one of Async, Quorum, QuorumFsync, got \"Sometimes\"");
        assertThat(specDependentState()).isEqualTo(before);
    }

    @Test
    void a_paused_replica_set_is_left_unchanged_until_resumed() throws IOException {
        set.save(RunningSet.spec(3, "paused: true"));
        set.awaitPrinted("Paused");
        String master = set.master();

        UnixSignal.KILL.to(set.pidOf(master));
        set.awaitPrinted(master + " exited with signal 9");
        assertThat(set.master()).isEqualTo(master);
        assertThat(set.status().failover()).isNull();

        set.save(RunningSet.spec(3));
        set.awaitPrinted("Resumed");
        set.awaitHealthy(3);
    }

    @Test
    void clients_are_not_routed_to_a_restarted_master_with_stale_data() throws IOException {
        writeToAll("greeting", "hello", 2);
        set.save(RunningSet.spec(3, "paused: true"));
        set.awaitPrinted("Paused");
        String master = set.master();

        UnixSignal.KILL.to(set.pidOf(master));
        // The restarted node has loaded its last snapshot, which predates the key "greeting".
        set.awaitThat("the master's node again", () -> role(master).equals("joining"));
        CompletableFuture<String> answer = CompletableFuture.supplyAsync(() -> greeting(set.port()));
        set.save(RunningSet.spec(3));

        assertThat(answer).succeedsWithin(RunningSet.TIMEOUT).isEqualTo("hello");
        set.awaitHealthy(3);
    }

    @Test
    void a_state_file_that_cannot_be_written_blocks_elections_until_it_is_writable_again() throws IOException {
        String master = set.master();
        Path inTheWay = set.dataDirectory().resolve("state.json.new");
        // A file of this name exists while the state is being written.
        set.awaitThat("a directory in the way", () -> inTheWay.toFile().mkdir());

        UnixSignal.KILL.to(set.pidOf(master));
        set.awaitPrinted("ReconcileFailed");
        assertThat(set.master()).as("no epoch is taken that is not written").isEqualTo(master);

        Files.delete(inTheWay);
        set.awaitHealthy(3);
        assertThat(TestNodeClient.ask(set.port(), "SET", "written", "again")).isEqualTo("OK");
    }

    // ------------------------------------------------------------------ commands

    /// Sends SET and WAIT on one connection, because WAIT covers only that connection's writes.
    private static void writeToAll(String key, String value, int replicas) throws IOException {
        try (NodeConnection connection = TestNodeClient.open(set.port())) {
            assertThat(TestNodeClient.ask(connection, "SET", key, value)).isEqualTo("OK");
            assertThat(TestNodeClient.ask(connection, "WAIT", String.valueOf(replicas), "5000"))
                    .isEqualTo(String.valueOf(replicas));
        }
    }

    /// Asks the master itself, whose answer cannot be stale.
    private static int portFromSentinel() throws IOException {
        int sentinel = set.nodePort(set.master()) + LocalOptions.SENTINEL_OFFSET;
        String address = TestNodeClient.ask(sentinel, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "cache");
        return Integer.parseInt(address.substring(address.indexOf(' ') + 1));
    }

    private static String greeting(int port) {
        try {
            return TestNodeClient.ask(port, "GET", "greeting");
        } catch (IOException noAnswer) {
            throw new UncheckedIOException(noAnswer);
        }
    }

    // ------------------------------------------------------------------ observed state

    /// The role that the data node reports, or an empty string if it reports none.
    private static String role(String node) {
        try {
            return TestNodeClient.status(set.nodePort(node), set.password()).text("role");
        } catch (IOException notYet) {
            return "";
        }
    }

    /// The values that applying a spec could change. Other status fields can change on their own, for example after
    /// a late reply.
    private static List<?> specDependentState() {
        RedisReplicaSetStatus status = set.status();
        return Arrays.asList(
                status.observedGeneration(),
                status.revision(),
                status.epoch(),
                status.master(),
                status.voters(),
                set.nodePids());
    }

    /// Waits until the values are stable, because the test's initial spec may still be taking effect.
    private static List<?> stableSpecDependentState() {
        List<List<?>> samples = new ArrayList<>();
        await("a set at rest")
                .atMost(RunningSet.TIMEOUT)
                .pollInterval(ofSeconds(1))
                .pollDelay(ZERO)
                .until(() -> {
                    samples.add(specDependentState());
                    return samples.size() > 1 && samples.getLast().equals(samples.get(samples.size() - 2));
                });
        return samples.getLast();
    }

    private static Map<String, String> upstreams() {
        Map<String, String> upstreams = new TreeMap<>();
        for (DataNodeStatus node : set.status().nodes()) {
            String upstream = node.upstream();
            if (upstream != null) {
                upstreams.put(node.name(), upstream);
            }
        }
        return upstreams;
    }

    private static Map<String, String> star(int nodes) {
        Map<String, String> upstreams = new TreeMap<>();
        for (int ordinal = 0; ordinal < nodes; ordinal++) {
            upstreams.put("cache-" + ordinal, set.master());
        }
        upstreams.remove(set.master());
        return upstreams;
    }

    /// The names of the replicas, sorted by ordinal.
    private static List<String> replicas() {
        return List.copyOf(upstreams().keySet());
    }
}
