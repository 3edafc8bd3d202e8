package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.keyspace.KeyspaceReader;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.persistence.disk.ManualSnapshotExecutor;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Writes snapshots on a second thread while commands of every kind run. Each must be byte-identical to one that the
/// main thread wrote at the same point in time: a digest would miss TTLs, consumer groups and functions.
final class SnapshotOfCommandsIT {
    private static final long SEED = Long.getLong("test.seed", 1);
    private static final int MAX_CONCURRENT_ITERATIONS = 20;
    private static final int COMMANDS_PER_ITERATION = 25;

    /// Only every nth snapshot is loaded, because loading it and computing both digests costs far more than writing it.
    private static final int LOADED_EVERY = 25;

    @Test
    void snapshots_are_point_in_time_under_every_write_command() {
        try (Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            RandomWrites writes = compare(memory, 1000);

            assertThat(writes.effective).as("commands that changed something").containsAll(commandsThatWrite());
        }
    }

    @Test
    void every_write_command_follows_the_copy_on_write_protocol() {
        try (Memory memory = CheckedMemory.reserve()) {
            compare(memory, 150);
        }
    }

    /// Memory references are unsigned. The lower half is allocated but never written, so it uses no physical memory.
    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @ValueSource(longs = {Memory.DEFAULT_CAPACITY, Memory.MAX_CAPACITY})
    void snapshots_are_correct_for_data_in_the_upper_half_of_the_address_space(long capacity) {
        try (Memory memory = Memory.reserve(capacity)) {
            memory.allocateString(capacity / 2 - memory.takenBytes());
            assertThat(memory.allocate(16)).isNegative();

            compare(memory, 150);
        }
    }

    /// All write commands except MIGRATE, which needs a second node and deletes keys as DEL does.
    private static List<String> commandsThatWrite() {
        return EngineUnderTest.everyCommand().all().stream()
                .flatMap(spec -> Stream.concat(Stream.of(spec), spec.subcommands().values().stream()))
                .filter(spec -> spec.has(CommandFlag.WRITE))
                .map(CommandSpec::name)
                .filter(name -> !name.equals("migrate"))
                .toList();
    }

    private static RandomWrites compare(Memory memory, int snapshots) {
        EngineUnderTest node = EngineUnderTest.on(
                memory, "rdbcompression no", "list-max-listpack-size 16", "stream-node-max-entries 4");
        RandomWrites writes = new RandomWrites(node, new Random(SEED));
        for (int snapshot = 0; snapshot < snapshots; snapshot++) {
            byte[] wanted =
                    snapshotJob(node, node.core.dataset().keyspace().reader()).get();
            if (snapshot % LOADED_EVERY == 0) {
                assertThat(digestOf(wanted))
                        .as("seed %d, snapshot %d", SEED, snapshot)
                        .isEqualTo(node.digest());
            }
            Supplier<byte[]> snapshotJob = snapshotJob(node, new KeyspaceReader(memory.beginSnapshot(1L << 30)));
            runWrites(node, writes); // these writes precede the snapshot job under any thread schedule
            CompletableFuture<byte[]> written = CompletableFuture.supplyAsync(snapshotJob);
            int iterations = 0;
            do {
                runWrites(node, writes);
            } while (!written.isDone() && ++iterations < MAX_CONCURRENT_ITERATIONS);

            assertThat(Arrays.mismatch(written.join(), wanted))
                    .as("first byte that differs, seed %d, snapshot %d", SEED, snapshot)
                    .isEqualTo(-1);
            memory.endSnapshot();
            node.core.dataset().keyspace().beginCompaction(false);
            node.runIteration();
        }
        return writes;
    }

    private static void runWrites(EngineUnderTest node, RandomWrites writes) {
        for (int i = 0; i < COMMANDS_PER_ITERATION; i++) {
            writes.next();
        }
        node.advanceTime(50);
        node.takePropagated(); // drain the replication stream, which retains unread bytes
    }

    /// Writes the RDB header now. The returned supplier writes the keys and returns the snapshot.
    private static Supplier<byte[]> snapshotJob(EngineUnderTest node, KeyspaceReader keyspace) {
        SnapshotFixture.RecordingTarget target = new SnapshotFixture.RecordingTarget();
        SnapshotJob snapshotJob = new SnapshotJob(
                keyspace,
                SnapshotScheduler.writer(
                        node.core.env().settings(),
                        node.core.env().clock(),
                        node.core.dataset(),
                        RdbMetadataSource.NONE),
                target,
                new ManualSnapshotExecutor(_ -> {}),
                () -> {});
        return () -> {
            ManualSnapshotExecutor.finish(snapshotJob);
            assertThat(snapshotJob.end()).isEqualTo(new SnapshotJob.End.Complete());
            return target.bytes();
        };
    }

    private static String digestOf(byte[] snapshot) {
        try (Memory memory = Memory.reserve(64 << 20)) {
            SnapshotFixture other = new SnapshotFixture(new Random(1), new Settings(), memory);
            assertThat(other.load(snapshot, false).failure()).isEmpty();
            return other.digest();
        }
    }
}
