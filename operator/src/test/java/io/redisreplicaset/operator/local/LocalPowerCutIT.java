package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With durability QuorumFsync, a set whose data nodes are all killed at once recovers by itself with every
/// acknowledged write. With `appendfsync everysec` it keeps the writes that `WAITAOF` has confirmed, and
/// `AofCrashTest` checks in virtual time that it loses at most one second. `make power-cuts` runs the long version.
///
/// SIGKILL leaves the page cache intact. `PowerCutSimTest` and the data node's `AofCrashTest` cover the loss of data
/// that was not fsynced.
final class LocalPowerCutIT {
    private static final int ROUNDS = Integer.getInteger("powercut.rounds", 2);
    private static final int EVERYSEC_ROUNDS = Integer.getInteger("powercut.rounds", 1);
    private static final int WRITERS = 4;
    private static final int SOME_WRITES = 100;

    /// Triggers frequent AOF rewrites, so that kills happen during a rewrite.
    private static String spec(String durability) {
        return RunningSet.spec(
                3,
                "durability: " + durability,
                "persistence: {enabled: true, size: 1Gi}",
                "config: {auto-aof-rewrite-min-size: 8kb, auto-aof-rewrite-percentage: \"5\"}");
    }

    @Test
    void a_set_switched_to_quorum_fsync_at_runtime_loses_nothing_when_all_nodes_are_killed(@TempDir Path directory)
            throws IOException, InterruptedException {
        RunningSet set = RunningSet.start(directory, spec("Quorum"));
        List<Writer> writers = new ArrayList<>();
        try {
            set.awaitHealthy(3);
            writers.add(new Writer(set.port(), "first"));
            awaitWrites(set, writers);
            writers.getFirst().pace().slowDown();
            set.save(spec("QuorumFsync"));
            set.awaitPrinted("RollingUpdateCompleted");
            set.awaitHealthy(3);
            while (writers.size() < WRITERS) {
                writers.add(new Writer(set.port(), "writer" + writers.size()));
            }

            for (int round = 0; round < ROUNDS; round++) {
                awaitWrites(set, writers);
                killAll(set);
            }

            set.awaitHealthy(3);
            for (Writer writer : writers) {
                writer.stop();
            }
            for (Writer writer : writers) {
                assertThat(writer.lost()).isEmpty();
            }
            assertThat(set.status().lastDataLoss()).isNull();
            System.out.println(ROUNDS + " power cuts, " + accepted(writers) + " writes answered, none lost");
        } finally {
            for (Writer writer : writers) {
                writer.stop();
            }
            set.stop();
        }
    }

    @Test
    void a_set_with_everysec_keeps_the_writes_before_its_last_fsync_when_all_are_killed(@TempDir Path directory)
            throws IOException, InterruptedException {
        RunningSet set = RunningSet.start(
                directory,
                RunningSet.spec(
                        3,
                        "durability: Async",
                        "persistence: {enabled: true, size: 1Gi}",
                        "config: {appendonly: \"yes\", appendfsync: everysec}"));
        try {
            set.awaitHealthy(3);
            for (int round = 0; round < EVERYSEC_ROUNDS; round++) {
                killAllAfterFsync(set, "round" + round);
            }
        } finally {
            set.stop();
        }
    }

    private static void killAllAfterFsync(RunningSet set, String prefix) throws IOException, InterruptedException {
        Writer writer = new Writer(set.port(), prefix);
        List<String> fsynced;
        try (NodeConnection master = TestNodeClient.open(set.port())) {
            awaitWrites(set, List.of(writer));
            fsynced = writer.acceptedKeys();
            // WAITAOF covers the replication stream up to the last write of its own connection.
            assertThat(TestNodeClient.ask(master, "SET", prefix, "barrier")).isEqualTo("OK");
            set.awaitThat("an fsync on every data node", () -> haveAllFsynced(master));
            killAll(set);
        } finally {
            writer.stop();
        }
        set.awaitHealthy(3);
        List<String> lost = writer.lost();
        assertThat(lost).doesNotContainAnyElementsOf(fsynced);
        System.out.println(lost.size() + " of " + writer.accepted() + " writes lost");
    }

    private static boolean haveAllFsynced(NodeConnection master) {
        try {
            return TestNodeClient.ask(master, "WAITAOF", "1", "2", "1000").equals("1 2");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void killAll(RunningSet set) {
        long epoch = set.status().epoch();
        set.nodePids().stream().flatMap(pid -> ProcessHandle.of(pid).stream()).forEach(ProcessHandle::destroyForcibly);
        set.awaitThat("a later epoch", () -> set.status().epoch() > epoch);
    }

    private static int accepted(List<Writer> writers) {
        return writers.stream().mapToInt(Writer::accepted).sum();
    }

    private static void awaitWrites(RunningSet set, List<Writer> writers) {
        writers.forEach(writer -> writer.pace().speedUp());
        int before = accepted(writers);
        set.awaitThat("writes that are accepted", () -> accepted(writers) > before + SOME_WRITES);
    }
}
