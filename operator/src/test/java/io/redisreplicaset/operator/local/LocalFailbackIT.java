package io.redisreplicaset.operator.local;

import static io.redisreplicaset.operator.local.ImportSteps.awaitReply;
import static io.redisreplicaset.operator.local.ImportSteps.awaitState;
import static io.redisreplicaset.operator.local.ImportSteps.moveWrites;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// After a safe cut-over between two sets, the old primary follows the new one by partial resync.
final class LocalFailbackIT {
    private static final int NODES = 2;

    private static final String DEBUG = "  config: {enable-debug-command: 'yes'}\n";

    @TempDir
    private Path directory;

    private final List<RunningSet> sets = new ArrayList<>();
    private RunningSet east;
    private RunningSet west;

    @BeforeEach
    void start() throws IOException {
        east = start("east", RunningSet.spec(NODES) + DEBUG);
        west = start("west", spec(NODES, east.port()));
        awaitReply(east.awaitHealthy(NODES), "OK", "SET", "first", "1");
        awaitState(west, SourceState.FOLLOWING);
        west.awaitHealthy(NODES);
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (RunningSet set : sets) {
            set.stop();
        }
    }

    @Test
    void ten_role_swaps_under_load_need_no_full_sync_and_lose_no_write() throws IOException {
        long fullSyncs = fullSyncs();
        for (int swap = 0; swap < 10; swap++) {
            RunningSet from = sets.get(swap % 2);
            RunningSet to = sets.get(1 - swap % 2);
            TestNodeClient.ask(from.port(), "EVAL", "redis.call('SELECT', 3) redis.call('FLUSHDB')", "0");
            moveWrites(from, to, spec(NODES, from.port(), "cutover: safe"));
            to.save(spec(NODES, from.port()));
            from.save(spec(NODES, to.port()));
            awaitState(from, SourceState.FOLLOWING);
            awaitEqualData(to, from);
        }

        assertThat(fullSyncs()).isEqualTo(fullSyncs);
    }

    @Test
    void the_old_primary_follows_after_both_sets_have_changed_their_masters() throws IOException {
        moveWrites(east, west, spec(NODES, east.port(), "cutover: safe"));
        for (RunningSet set : sets) {
            long epoch = set.status().masterEpoch();
            UnixSignal.KILL.to(set.pidOf(set.master()));
            set.awaitThat("a later master", () -> set.status().masterEpoch() > epoch);
        }
        awaitReply(west, "1", "DEL", "first");

        east.save(spec(NODES, west.port()));

        awaitState(east, SourceState.FOLLOWING);
        awaitEqualData(west, east);
    }

    @Test
    void the_old_primary_keeps_its_data_if_the_source_did_not_take_over_from_it() throws IOException {
        moveWrites(east, west, spec(NODES, east.port(), "cutover: safe"));
        RunningSet other = start("other", RunningSet.spec(1));
        awaitReply(other, "OK", "SET", "first", "2");

        east.save(spec(NODES, other.port()));

        east.awaitThat(
                "a refusal",
                () -> east.status()
                        .condition(ConditionType.SOURCE_LINKED)
                        .filter(linked ->
                                linked.message().contains("the source has no record of a safe cut-over from this set"))
                        .isPresent());
        assertThat(TestNodeClient.ask(east.port(), "GET", "first")).isEqualTo("1");
    }

    /// Waits until a further write, and all before it, are on every data node of both sets.
    private static void awaitEqualData(RunningSet primary, RunningSet standby) throws IOException {
        TestNodeClient.ask(primary.port(), "INCR", "checks");
        String digest = TestNodeClient.ask(primary.port(), "DEBUG", "DIGEST");
        assertThat(digest).matches("[0-9a-f]{40}");
        for (int i = 0; i < NODES; i++) {
            int port = standby.nodePort("cache-" + i);
            await().atMost(RunningSet.TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> TestNodeClient.ask(port, "DEBUG", "DIGEST"), digest::equals);
        }
    }

    private long fullSyncs() throws IOException {
        long sum = 0;
        for (RunningSet set : sets) {
            for (int i = 0; i < NODES; i++) {
                String stats = TestNodeClient.ask(set.nodePort("cache-" + i), "INFO", "stats");
                sum += Long.parseLong(stats.replaceAll("(?s).*sync_full:(\\d+).*", "$1"));
            }
        }
        return sum;
    }

    private static String spec(int replicas, int sourcePort, String... annotations) {
        return ImportSteps.spec(replicas, sourcePort, annotations) + DEBUG;
    }

    private RunningSet start(String name, String spec) throws IOException {
        RunningSet set = RunningSet.start(Files.createDirectories(directory.resolve(name)), spec);
        sets.add(set);
        return set;
    }
}
