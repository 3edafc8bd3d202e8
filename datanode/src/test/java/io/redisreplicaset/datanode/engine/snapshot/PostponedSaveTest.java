package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a background save waits for before it begins.
final class PostponedSaveTest {
    private final SnapshotFixture node = new SnapshotFixture();
    private final SnapshotsOnDisk disk;

    PostponedSaveTest(@TempDir Path directory) {
        disk = SnapshotsOnDisk.withTwoUnsavedKeys(node, directory);
    }

    @Test
    void bgsave_is_postponed_until_a_running_defragmentation_finishes() {
        Keyspace keyspace = fragmentMemory();

        assertThat(disk.snapshots.saveInBackground(false, false)).isEqualTo("Background saving scheduled");
        disk.runIterations(3);
        assertThat(disk.info()).contains("rdb_saves:0");

        while (keyspace.isCompacting()) {
            keyspace.compact();
        }
        disk.runIterations(3);
        assertThat(disk.info()).contains("rdb_saves:1");
    }

    @Test
    void a_background_save_waits_for_defragmentation_for_at_most_a_minute() {
        fragmentMemory();
        disk.snapshots.saveInBackground(false, false);

        node.clock.advanceMillis(60_000);
        disk.runIterations(3);

        assertThat(disk.info()).contains("rdb_saves:1");
    }

    @Test
    void a_background_save_waits_up_to_five_seconds_for_an_upload_that_takes_the_spare_memory() {
        Keyspace keyspace = node.core.dataset().keyspace();
        SharedBytes upload = keyspace.allocateDetached(SharedBytes.MIN_BYTES);
        node.core
                .memoryLimits()
                .use()
                .budget(MemoryBudget.ofStore(keyspace.memory().takenBytes()));

        assertThat(disk.snapshots.saveInBackground(false, false)).isEqualTo("Background saving scheduled");
        node.clock.advanceMillis(5000);
        disk.runIterations(3);

        assertThat(disk.info()).contains("rdb_saves:1");
        upload.release();
    }

    /// Leaves no memory free but the unused slots, and starts defragmentation.
    private Keyspace fragmentMemory() {
        Keyspace keyspace = node.core.dataset().keyspace();
        node.core
                .memoryLimits()
                .use()
                .budget(MemoryBudget.ofStore(keyspace.memory().takenBytes()));
        keyspace.beginCompaction(true);
        return keyspace;
    }

    @Test
    void bgsave_is_postponed_after_a_snapshot_that_delayed_writes_unless_it_is_marked_urgent() {
        disk.snapshots.saveInBackground(false, false);
        node.core.memoryLimits().use().budget(new MemoryBudget(1, true, 1, 1, 1, 1, 1));
        assertThat(node.core.memoryLimits().writeThrottle().waitsForSnapshot()).isTrue();
        node.clock.advanceMillis(100);
        disk.tick();
        disk.runIterations(5);
        assertThat(disk.snapshots.saveInBackground(false, false)).isEqualTo("Background saving scheduled");

        assertThat(disk.snapshots.saveUrgently(false, false)).isEqualTo("Background saving started");
    }
}
