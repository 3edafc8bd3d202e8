package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Configuration changes under `rrs local`, including settings that the data nodes reject.
@Tag("smoke")
final class LocalConfigIT {
    private static final String REFUSED = "config: {appendfsync: sometimes}";
    private static final String TAKEN = "config: {repl-backlog-size: 2mb}";

    @TempDir
    private Path directory = Path.of("");

    private @Nullable RunningSet started;

    @AfterEach
    void stop() throws InterruptedException {
        if (started != null) {
            started.stop();
        }
    }

    private RunningSet start(String spec) throws IOException {
        RunningSet set = RunningSet.start(directory, spec);
        started = set;
        return set;
    }

    @Test
    void an_invalid_config_in_a_new_set_starts_only_one_node_and_reports_its_error() throws IOException {
        RunningSet set = start(RunningSet.spec(3, REFUSED));

        awaitQuoted(set, "cache-0 exited with code 1: ", "appendfsync");
        assertThat(set.status().replicas()).isEqualTo(1);
        assertThat(set.dataDirectory().resolve("cache-1.log")).doesNotExist();

        set.save(RunningSet.spec(3, TAKEN));
        set.awaitHealthy(3);
    }

    @Test
    void an_invalid_config_in_a_running_set_restarts_only_one_replica() throws IOException {
        RunningSet set = start(RunningSet.spec(3)).awaitHealthy(3);
        String tried = set.master().equals("cache-2") ? "cache-1" : "cache-2";
        List<Long> before = set.nodePids();
        long ofTried = set.pidOf(tried);

        set.save(RunningSet.spec(3, REFUSED));
        set.awaitPrinted(tried + " refuses spec.config[appendfsync]");
        set.save(RunningSet.spec(3, TAKEN));
        await().atMost(RunningSet.TIMEOUT)
                .until(() -> TestNodeClient.ask(set.port(), "CONFIG", "GET", "repl-backlog-size")
                        .endsWith(" 2097152"));
        assertThat(set.nodePids()).containsExactlyInAnyOrderElementsOf(before);

        set.save(RunningSet.spec(3, "config: {transport: pigeon}"));
        set.awaitPrinted("RollingUpdateHalted");

        awaitQuoted(set, tried + " exited with code 1: ", "transport");
        assertThat(set.nodePids())
                .containsAll(before.stream().filter(pid -> pid != ofTried).toList());

        set.save(RunningSet.spec(3, TAKEN));
        set.awaitPrinted("RollingUpdateCompleted");
        set.awaitHealthy(3);
    }

    @Test
    void scripts_and_notify_keyspace_events_survive_restarts_and_other_config_set_calls_emit_a_warning()
            throws IOException {
        RunningSet set = start(RunningSet.spec(3)).awaitHealthy(3);
        List<Long> before = set.nodePids();
        TestNodeClient.ask(set.port(), "CONFIG", "SET", "notify-keyspace-events", "Egx", "timeout", "4711");
        String digest = TestNodeClient.ask(set.port(), "SCRIPT", "LOAD", "return 'kept'");
        set.awaitPrinted("put it into spec.config: 'timeout'");

        set.save(RunningSet.spec(3, "config: {databases: 8}"));
        set.awaitPrinted("RollingUpdateCompleted");
        set.awaitHealthy(3);

        assertThat(set.nodePids()).doesNotContainAnyElementsOf(before);
        assertThat(TestNodeClient.ask(set.port(), "CONFIG", "GET", "notify-keyspace-events"))
                .endsWith(" gxE");
        assertThat(TestNodeClient.ask(set.port(), "EVALSHA", digest, "0")).isEqualTo("kept");
        assertThat(set.printed())
                .filteredOn(line -> line.contains("RuntimeChangeDetected"))
                .singleElement()
                .asString()
                .contains("Warning");
    }

    private static void awaitQuoted(RunningSet set, String beginning, String key) {
        set.awaitThat("the words of the node", () -> {
            String reason = String.valueOf(set.status().phaseReason());
            return reason.contains(beginning) && reason.contains(key);
        });
    }
}
