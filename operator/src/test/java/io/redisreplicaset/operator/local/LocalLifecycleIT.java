package io.redisreplicaset.operator.local;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Startup and shutdown of `rrs local`, and the processes and data that it leaves behind.
final class LocalLifecycleIT {
    /// Limits how long a master whose supervisor has died waits for a replica to take over.
    private static final String SHORT_SHUTDOWN = "config: {shutdown-timeout: \"2\"}";

    @TempDir
    private Path directory = Path.of("");

    private final List<RunningSet> runs = new ArrayList<>();

    /// Stops all processes, even after a failed test.
    @AfterEach
    void stopAll() throws InterruptedException {
        for (RunningSet run : runs) {
            run.stop();
        }
    }

    @Test
    void ctrl_c_stops_all_nodes_and_the_next_start_has_the_data() throws IOException, InterruptedException {
        RunningSet set = start(RunningSet.spec(3)).awaitHealthy(3);
        TestNodeClient.ask(set.port(), "SET", "greeting", "hello");
        List<Long> nodes = set.nodePids();
        // Check only the output of the shutdown.
        set.skipOutput();

        int code = set.pressCtrlC();

        assertThat(code).isEqualTo(130);
        for (int node = 0; node < 3; node++) {
            assertThat(set.dataDirectory().resolve("cache-" + node + ".log"))
                    .content()
                    .contains("User requested shutdown")
                    .doesNotContain("Waiting for another node to take over");
        }
        assertThat(nodes).hasSize(3).noneMatch(LocalLifecycleIT::isAlive);
        assertThat(set.printed()).endsWith("Stopping 3 nodes", "All nodes have stopped");
        assertThat(set.printed()).noneMatch(line -> line.contains("Switchover") || line.contains("Warning"));
        assertThat(set.stderrLines()).isEmpty();

        RunningSet again = startOn(set.port()).awaitHealthy(3);
        assertThat(TestNodeClient.ask(again.port(), "GET", "greeting")).isEqualTo("hello");
        assertThat(again.printed())
                .as("what was so in the run before is not shown")
                .filteredOn(line -> line.startsWith("cache "))
                .first()
                .asString()
                .matches("cache +3 +0 .*");
        assertThat(again.status().nodes()).allMatch(DataNodeStatus::intact);
    }

    @Test
    void killing_rrs_local_stops_its_nodes_and_allows_an_immediate_restart() throws IOException, InterruptedException {
        RunningSet set = start(RunningSet.spec(3, SHORT_SHUTDOWN)).awaitHealthy(3);
        TestNodeClient.ask(set.port(), "SET", "greeting", "hello");
        List<Long> nodes = set.nodePids();

        UnixSignal.KILL.to(set.pid());
        assertThat(set.awaitExit()).isEqualTo(137);
        RunningSet again = startOn(set.port());

        awaitEnd(nodes);
        again.awaitHealthy(3);
        assertThat(TestNodeClient.ask(again.port(), "GET", "greeting")).isEqualTo("hello");
    }

    @Test
    void ctrl_c_in_the_midst_of_a_failover_leaves_nothing_running() throws IOException, InterruptedException {
        RunningSet set = start(RunningSet.spec(3)).awaitHealthy(3);
        List<Long> nodes = set.nodePids();
        UnixSignal.KILL.to(set.pidOf(set.master()));
        set.awaitPrinted("FailoverStarted");

        set.pressCtrlC();

        assertThat(nodes).noneMatch(LocalLifecycleIT::isAlive);
        assertThat(set.printed().getLast()).isEqualTo("All nodes have stopped");
        startOn(set.port()).awaitHealthy(3);
    }

    @Test
    void ctrl_c_while_the_nodes_are_being_started_leaves_nothing_running() throws IOException, InterruptedException {
        RunningSet set = start(RunningSet.spec(3));
        set.awaitPrinted("Creating node");
        List<Long> nodes = set.nodePids();

        set.pressCtrlC();

        assertThat(nodes).noneMatch(LocalLifecycleIT::isAlive);
        assertThat(FreePorts.areFree(set.port(), 2)).isTrue();
        assertThat(FreePorts.areFree(set.nodePort("cache-0"), 3)).isTrue();
    }

    @Test
    void a_run_whose_stdout_is_closed_exits_with_a_message() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("cache.yaml"), RunningSet.spec(1));
        Process process =
                RunningSet.command(directory, FreePorts.findConsecutive(130)).start();
        try {
            try (BufferedReader head = process.inputReader()) {
                assertThat(head.readLine()).startsWith("Set cache: ");
            }
            // rrs local notices a closed stdout only when it prints, and an idle set prints nothing.
            RunningSet.save(directory, RunningSet.spec(1, "paused: true"));

            assertThat(process.waitFor(RunningSet.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();

            assertThat(process.exitValue()).isEqualTo(1);
            assertThat(process.children()).isEmpty();
            assertThat(process.errorReader().lines())
                    .containsExactly("rrs local: standard output was closed; the set was stopped");
        } finally {
            // SIGTERM rather than SIGKILL, so that rrs local stops its data nodes.
            process.destroy();
        }
    }

    @Test
    void a_second_run_on_the_same_directory_is_refused_and_the_first_continues()
            throws IOException, InterruptedException {
        RunningSet first = start(RunningSet.spec(1)).awaitHealthy(1);
        List<Long> nodes = first.nodePids();
        RunningSet second = startOn(FreePorts.findConsecutive(130));

        assertThat(second.awaitExit()).isEqualTo(1);
        assertThat(second.printed()).isEmpty();
        assertThat(second.stderrLines())
                .containsExactly("rrs local: " + first.dataDirectory()
                        + " is in use by another rrs local (process " + first.pid()
                        + "): stop it, or choose another directory with --dir");
        assertThat(first.nodePids()).isEqualTo(nodes);
        assertThat(TestNodeClient.ask(first.port(), "PING")).isEqualTo("PONG");
    }

    private RunningSet start(String spec) throws IOException {
        return stoppedInTheEnd(RunningSet.start(directory, spec));
    }

    /// Starts `rrs local` with the spec and data of the previous run.
    private RunningSet startOn(int port) throws IOException {
        return stoppedInTheEnd(RunningSet.startOn(directory, port));
    }

    private RunningSet stoppedInTheEnd(RunningSet run) {
        runs.add(run);
        return run;
    }

    private static boolean isAlive(long pid) {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent();
    }

    private static void awaitEnd(List<Long> pids) {
        await("the end of " + pids)
                .atMost(RunningSet.TIMEOUT)
                .pollInterval(ofMillis(50))
                .pollDelay(ZERO)
                .until(() -> pids.stream().noneMatch(LocalLifecycleIT::isAlive));
    }
}
