package io.redisreplicaset.operator.local;

import static io.redisreplicaset.operator.local.ImportSteps.awaitReply;
import static io.redisreplicaset.operator.local.ImportSteps.awaitState;
import static io.redisreplicaset.operator.local.ImportSteps.dataName;
import static io.redisreplicaset.operator.local.ImportSteps.moveWrites;
import static io.redisreplicaset.operator.local.ImportSteps.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.RealRedis;
import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Import from an external source that fails, and cut-over between two sets.
final class LocalImportIT {
    @TempDir
    private Path directory;

    private final List<RunningSet> sets = new ArrayList<>();

    @AfterEach
    void stop() throws InterruptedException {
        for (RunningSet set : sets) {
            set.stop();
        }
    }

    @Test
    void adding_a_source_or_an_empty_restart_of_the_source_does_not_erase_the_sets_data() throws IOException {
        try (RealRedis redis = new RealRedis(directory.resolve("redis"), FreePorts.findConsecutive(1))) {
            redis.ask("SET", "theirs", "1");
            RunningSet set = start("set", RunningSet.spec(1)).awaitHealthy(1);
            awaitReply(set, "OK", "SET", "ours", "1");

            set.save(spec(1, redis.port(), "replace-data: guessed"));
            set.awaitPrinted("got 'guessed'");
            awaitState(set, SourceState.HOLDS_DATA);
            assertThat(TestNodeClient.ask(set.port(), "INCR", "ours")).isEqualTo("2");

            set.save(spec(1, redis.port(), "replace-data: '" + dataName(set) + "'"));
            awaitReply(set, "(nil) 1", "MGET", "ours", "theirs");
            awaitState(set, SourceState.FOLLOWING);
            assertThat(TestNodeClient.ask(set.port(), "INFO", "replication"))
                    .contains("role:slave", "master_port:" + redis.port(), "master_link_status:up");
            assertThat(TestNodeClient.ask(set.port(), "ROLE"))
                    .startsWith("slave 127.0.0.1 " + redis.port() + " connected");

            redis.killAndStart();
            awaitState(set, SourceState.DIVERGED);
            assertThat(TestNodeClient.ask(set.port(), "INFO", "replication")).contains("master_link_status:down");
            redis.kill();
            set.awaitPrinted("can't be reached");
            set.save(RunningSet.spec(1));
            awaitState(set, SourceState.DETACHED);
            set.awaitDegraded(1, "is read-only and follows no source");
            assertThat(TestNodeClient.ask(set.port(), "INCR", "theirs")).startsWith("-READONLY");

            set.save(spec(1, redis.port(), "cutover: 'force:" + dataName(set) + "'"));
            awaitReply(set, "2", "INCR", "theirs");
        }
    }

    @Test
    void changing_a_cutover_from_unfenced_to_safe_blocks_source_writes_and_retries_after_errors() throws IOException {
        try (RealRedis redis = new RealRedis(directory.resolve("redis"), FreePorts.findConsecutive(1))) {
            RunningSet set = start("set", spec(1, redis.port()));
            awaitState(set, SourceState.FOLLOWING);
            redis.ask("ACL", "SETUSER", "default", "-psync", "-sync");
            redis.ask("CLIENT", "KILL", "TYPE", "replica");
            awaitState(set, SourceState.FAILING);
            set.awaitDegraded(1, "is read-only and follows no source");

            set.save(spec(1, redis.port(), "cutover: unfenced"));
            awaitStatusOfNode(set, "cutover waiting cutoverKind unfenced");
            set.save(spec(1, redis.port(), "cutover: safe"));
            awaitStatusOfNode(set, "cutover waiting cutoverKind safe");

            // Leave the source as a master would that died after fencing it. The ACL also blocks this attempt's CONFIG
            // SET.
            redis.ask("CONFIG", "SET", "min-replicas-to-write", ownFence(set));
            redis.ask("ACL", "SETUSER", "default", "+psync", "-config|set");
            awaitStatusOfNode(set, "cutover fencing cutoverKind safe cutoverNote can't block writes on the source");

            redis.ask("ACL", "SETUSER", "default", "+config|set");
            set.awaitPrinted("no write was lost");
            awaitReply(set, "OK", "SET", "open", "1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "yes"})
    void a_reported_cutover_survives_a_kill_of_all_data_nodes(String appendOnly) throws IOException {
        try (RealRedis redis = new RealRedis(directory.resolve("redis"), FreePorts.findConsecutive(1))) {
            String config = "  config: {appendonly: '" + appendOnly + "'}\n";
            RunningSet set = start("set", spec(2, redis.port()) + config);
            awaitState(set, SourceState.FOLLOWING);
            set.awaitHealthy(2);
            redis.ask("SET", "streamed", "1");
            set.save(spec(2, redis.port(), "cutover: unfenced") + config);
            awaitState(set, SourceState.CUT_OVER);

            long epoch = set.status().masterEpoch();
            redis.kill();
            for (long pid : set.nodePids()) {
                UnixSignal.KILL.to(pid);
            }
            set.awaitThat("a later master", () -> set.status().masterEpoch() > epoch);
            set.awaitHealthy(2);

            assertThat(TestNodeClient.ask(set.port(), "INCR", "streamed")).isEqualTo("2");
        }
    }

    @Test
    void writes_are_cut_over_from_one_set_to_another_and_back() throws IOException {
        RunningSet east = start("east", RunningSet.spec(2));
        RunningSet west = start("west", spec(1, east.port()));
        east.awaitHealthy(2);
        awaitState(west, SourceState.FOLLOWING);

        // A switchover in the source set sends an epoch marker down the replication stream.
        String next = east.master().equals("cache-0") ? "cache-1" : "cache-0";
        east.save(RunningSet.spec(2, List.of("redisreplicaset.io/switchover-to: " + next)));
        east.awaitThat("another master", () -> east.master().equals(next));
        east.save(RunningSet.spec(2));
        east.awaitHealthy(2);
        awaitReply(east, "OK", "SET", "before", "1");
        moveWrites(east, west, spec(1, east.port(), "cutover: safe"));

        long epoch = east.status().masterEpoch();
        UnixSignal.KILL.to(east.pidOf(east.master()));
        east.awaitThat("a later master", () -> east.status().masterEpoch() > epoch);
        east.awaitDegraded(2, "is read-only and follows no source");
        awaitReply(east, "-READONLY This set was cut over to another one", "SET", "late", "1");

        TestNodeClient.ask(west.port(), "FLUSHALL");
        TestNodeClient.ask(west.port(), "SET", "between", "1");
        east.save(spec(2, west.port(), "replace-data: '" + dataName(east) + "'"));
        awaitReply(east, "(nil) 1", "MGET", "before", "between");
        east.awaitHealthy(2);
        moveWrites(west, east, spec(2, west.port(), "cutover: safe"));
        assertThat(Objects.requireNonNull(east.status().origin()).from()).isEqualTo("127.0.0.1:" + west.port());

        east.save(spec(2, FreePorts.findConsecutive(1)));
        awaitState(east, SourceState.HOLDS_DATA);
        assertThat(Objects.requireNonNull(east.status().origin()).from()).isEqualTo("127.0.0.1:" + west.port());
    }

    private RunningSet start(String name, String spec) throws IOException {
        RunningSet set = RunningSet.start(Files.createDirectories(directory.resolve(name)), spec);
        sets.add(set);
        return set;
    }

    private static String ownFence(RunningSet set) throws IOException {
        try (NodeConnection open = NodeConnection.open(
                "127.0.0.1", set.nodePort("cache-0"), List.of(set.password()), RunningSet.TIMEOUT)) {
            String status = TestNodeClient.ask(open, "REPLICASET", "STATUS");
            return status.replaceFirst("(?s).*sourceFence (\\d+).*", "$1");
        }
    }

    private static void awaitStatusOfNode(RunningSet set, String words) {
        set.awaitThat(words, () -> {
            try (NodeConnection open = NodeConnection.open(
                    "127.0.0.1", set.nodePort("cache-0"), List.of(set.password()), RunningSet.TIMEOUT)) {
                return TestNodeClient.ask(open, "REPLICASET", "STATUS").contains(words);
            } catch (IOException notYet) {
                return false;
            }
        });
    }
}
