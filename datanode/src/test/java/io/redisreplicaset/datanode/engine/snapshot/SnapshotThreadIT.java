package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.persistence.disk.Disks;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.persistence.disk.SnapshotThreads;
import io.redisreplicaset.testing.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Saves on a real snapshot thread while the test thread changes the data at random. Each RDB file must hold the data
/// as of the start of its save.
final class SnapshotThreadIT {
    private static final int SNAPSHOTS = 300;

    @TempDir
    Path directory = Path.of("");

    @Test
    void every_rdb_file_is_point_in_time_despite_concurrent_writes() throws IOException {
        long seed = TestSeed.next();
        Random random = new Random(seed);
        ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        try (Memory memory = Memory.reserve(Memory.DEFAULT_CAPACITY)) {
            SnapshotFixture node = new SnapshotFixture(random, new Settings(), memory);
            node.settings.set(Directives.DIR, directory.toString());
            SnapshotDisk disk = Disks.SYSTEM.newSnapshotDisk(tasks::add);
            SnapshotScheduler scheduler = new SnapshotScheduler(
                    node.core.env(),
                    node.core.diagnostics().stats(),
                    node.core.dataset(),
                    node.core.memoryLimits(),
                    disk,
                    new SnapshotThreads(),
                    tasks::add);
            Snapshots snapshots = new Snapshots(
                    node.core.env(),
                    node.core.diagnostics(),
                    node.core.dataset().state(),
                    node.core.writePath().aofBuffer(),
                    scheduler,
                    node.loads,
                    RdbMetadataSource.NONE);
            for (int snapshot = 0; snapshot < SNAPSHOTS; snapshot++) {
                String expected = node.digest();
                snapshots.saveInBackground(false, false);
                while (!scheduler.isIdle()) {
                    for (int i = 0; i < 100; i++) {
                        node.change(random);
                    }
                    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                        task.run();
                    }
                    scheduler.endOfIteration(node.clock.nanos());
                }
                SnapshotFixture other = new SnapshotFixture();
                other.load(Files.readAllBytes(directory.resolve("dump.rdb")), false);
                assertThat(other.digest())
                        .as("seed %d, snapshot %d", seed, snapshot)
                        .isEqualTo(expected);
                other.core.dataset().keyspace().memory().close();
            }
        }
    }
}
