package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.state.DatasetState;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a background save waits for before it begins.
final class PostponedSaveTest {
    private final SnapshotFixture node = new SnapshotFixture();
    private final Path directory;
    private final SnapshotsOnDisk disk;
    private final List<String> digestOutcomes = new ArrayList<>();
    private boolean hasKeptFiles;

    PostponedSaveTest(@TempDir Path directory) {
        this.directory = directory;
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

    /// Leaves enough memory afterwards, so that only the cooldown postpones the next save.
    private void runSaveThatDelaysWrites(long millis) {
        disk.snapshots.saveInBackground(false, false);
        MemoryUse use = node.core.memoryLimits().use();
        MemoryBudget ample = use.budget();
        use.budget(new MemoryBudget(1, true, 1, 1, 1, 1, 1));
        assertThat(node.core.memoryLimits().writeThrottle().waitsForSnapshot()).isTrue();
        use.budget(ample);
        node.clock.advanceMillis(millis);
        disk.tick();
        disk.runIterations(5);
    }

    @Test
    void bgsave_is_postponed_after_a_snapshot_that_delayed_writes_unless_it_is_marked_urgent() {
        runSaveThatDelaysWrites(100);
        assertThat(disk.snapshots.saveInBackground(false, false)).isEqualTo("Background saving scheduled");

        assertThat(disk.snapshots.saveUrgently(false, false)).isEqualTo("Background saving started");
    }

    @Test
    void the_cooldown_after_a_save_runs_out_during_a_digest() {
        runSaveThatDelaysWrites(200);
        beginDigest();
        assertThat(disk.snapshots.saveInBackground(false, false)).isEqualTo("Background saving scheduled");

        passTimeWithBusyDisk(100);
        assertThat(digestOutcomes).isEmpty();
        assertThat(disk.info()).contains("rdb_saves:1");

        passTimeWithBusyDisk(100);
        assertThat(digestOutcomes).containsExactly("CANCELLED");
        assertThat(disk.info()).contains("rdb_saves:2");
    }

    private void passTimeWithBusyDisk(long millis) {
        node.clock.advanceMillis(millis);
        disk.tick();
        disk.runIterationsWithBusyDisk(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bgsave_is_postponed_while_old_files_are_being_kept_even_if_it_is_urgent(boolean isUrgent) throws IOException {
        beginKeepingFiles();

        String reply =
                isUrgent ? disk.snapshots.saveUrgently(false, false) : disk.snapshots.saveInBackground(false, false);
        disk.runIterationsWithBusyDisk(3);

        assertThat(reply).isEqualTo("Background saving scheduled");
        assertThat(hasKeptFiles).as("the main thread waited for the disk").isFalse();
        assertThat(disk.info()).contains("rdb_bgsave_in_progress:1", "rdb_saves:0");

        disk.runIterations(5);
        assertThat(disk.loaded()).isEqualTo(node.digest());
    }

    @Test
    void save_blocks_until_old_files_are_kept_but_a_digest_does_not() {
        beginKeepingFiles();

        beginDigest();
        assertThat(hasKeptFiles).isFalse();

        disk.snapshots.saveNow();
        assertThat(hasKeptFiles).isTrue();
    }

    /// Queues the work on the disk thread, as a full sync does.
    private void beginKeepingFiles() {
        DatasetState state = node.core.dataset().state();
        state.beginKeepingFiles();
        disk.worker.execute(() -> {
            hasKeptFiles = true;
            state.endKeepingFiles();
        });
    }

    /// Starts a snapshot job with the priority of a digest.
    private void beginDigest() {
        SnapshotScheduler.Listener digest = new SnapshotScheduler.Listener() {
            @Override
            public void written() {
                digestOutcomes.add("written");
            }

            @Override
            public void failed(SnapshotFailure why) {
                digestOutcomes.add(why.kind().name());
            }
        };
        disk.scheduler.beginFor(
                digest,
                SnapshotPriority.EXPENDABLE,
                new RdbWriter(false, false),
                disk.disk.share(directory.toString()));
    }
}
