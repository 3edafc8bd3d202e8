package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SavePoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Saves that meet a full or hung disk, or run out of copy-on-write memory.
final class SaveFailureTest {
    private final SnapshotFixture node = new SnapshotFixture();
    private final SnapshotsOnDisk disk;

    SaveFailureTest(@TempDir Path directory) {
        disk = SnapshotsOnDisk.withTwoUnsavedKeys(node, directory);
    }

    @Test
    void a_failed_save_keeps_the_old_file_blocks_writes_and_is_retried() throws IOException {
        disk.snapshots.saveNow();
        byte[] old = Files.readAllBytes(disk.file());
        node.settings.set(Directives.SAVE, List.of(new SavePoint(1, 1)));
        disk.fillUpForSave(2);
        disk.write("c", "3");
        node.clock.advanceMillis(2000);
        disk.tick();
        disk.runIterations(5);

        assertThat(Files.readAllBytes(disk.file())).isEqualTo(old);
        assertThat(disk.info()).contains("rdb_last_bgsave_status:err", "rdb_changes_since_last_save:1");
        assertThat(node.logged.toString()).contains("No space left on device").contains("Background saving error");
        assertThat(disk.snapshots.failedToSave()).isTrue();
        node.clock.advanceMillis(5500);
        disk.tick();
        assertThat(disk.info()).contains("rdb_saves:2");
        node.clock.advanceMillis(500);
        disk.tick();
        disk.runIterations(5);
        assertThat(disk.info()).contains("rdb_saves:3", "rdb_last_bgsave_status:ok");
        assertThat(disk.snapshots.failedToSave()).isFalse();
    }

    @Test
    void writes_continue_after_a_failed_save_if_configured_or_without_save_points() throws IOException {
        disk.fillUpForSave(1);
        disk.snapshots.saveInBackground(false, false);
        disk.runIterations(5);
        assertThat(disk.snapshots.failedToSave()).isFalse();
        node.settings.set(Directives.SAVE, List.of(new SavePoint(1000, 1)));
        assertThat(disk.snapshots.failedToSave()).isTrue();
        node.settings.set(Directives.STOP_WRITES_ON_BGSAVE_ERROR, false);
        assertThat(disk.snapshots.failedToSave()).isFalse();
    }

    @Test
    void a_failed_save_command_returns_the_cause() throws IOException {
        Files.createDirectories(disk.file().resolve("x"));
        assertThatThrownBy(disk.snapshots::saveNow)
                .isInstanceOf(ErrorReply.class)
                .hasMessageContaining("ERR can't move")
                .hasMessageContaining("dump.rdb");
        assertThat(disk.info()).contains("rdb_last_bgsave_status:ok", "rdb_changes_since_last_save:2");
    }

    @Test
    void a_save_that_runs_out_of_memory_is_retried_without_counting_as_failed() throws IOException {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(3600, 1)));
        disk.snapshots.saveInBackground(false, false);
        String digest = node.digest();
        node.core.dataset().keyspace().memory().prepare(1L << 40);
        disk.runIterations(2);
        assertThat(disk.info())
                .as("a client that polls must not take the save for finished")
                .contains("rdb_bgsave_in_progress:1", "rdb_last_bgsave_status:ok", "rdb_changes_since_last_save:2");
        assertThat(disk.snapshots.failedToSave()).isFalse();
        assertThat(disk.temporaries()).isEmpty();
        assertThat(node.logged.toString()).contains("Background saving ended early, and will be retried");

        disk.tick();
        assertThat(disk.info()).contains("rdb_saves:1");
        node.clock.advanceMillis(6000);
        disk.tick();
        disk.runIterations(2);
        assertThat(disk.info()).contains("rdb_saves:2");
        assertThat(disk.loaded()).isEqualTo(digest);
    }

    @Test
    void a_disk_that_hangs_fails_a_background_save() {
        disk.snapshots.saveInBackground(false, false);
        node.snapshotRunner.hangs = true;
        for (int i = 0; i < 105; i++) {
            node.clock.advanceMillis(100);
            disk.tick();
        }
        assertThat(disk.info()).contains("rdb_bgsave_in_progress:0", "rdb_last_bgsave_status:err");
        assertThat(node.logged).contains("Write error saving DB on disk: the disk has not answered for 10 s");
    }

    @Test
    void a_hung_disk_fails_a_foreground_save() {
        node.snapshotRunner.hangs = true;
        assertThatThrownBy(disk.snapshots::save)
                .isInstanceOf(IOException.class)
                .hasMessage("the disk has not answered for 10 s");
    }

    @Test
    void bgsave_cancel_cancels_the_retry_of_a_save_that_ran_out_of_memory() {
        disk.snapshots.saveInBackground(false, false);
        node.core.dataset().keyspace().memory().prepare(1L << 40);
        disk.runIterations(2);

        assertThat(disk.snapshots.cancelSave()).isEqualTo("Scheduled background saving cancelled");

        node.clock.advanceMillis(6000);
        disk.tick();
        assertThat(disk.info()).contains("rdb_bgsave_in_progress:0", "rdb_saves:1");
    }
}
