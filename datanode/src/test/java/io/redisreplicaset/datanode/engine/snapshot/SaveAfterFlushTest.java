package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SavePoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What FLUSHALL does to a running save, and the save that it triggers.
final class SaveAfterFlushTest {
    private final SnapshotFixture node = new SnapshotFixture();
    private final Path directory;
    private final SnapshotsOnDisk disk;

    SaveAfterFlushTest(@TempDir Path directory) {
        this.directory = directory;
        disk = SnapshotsOnDisk.withTwoUnsavedKeys(node, directory);
    }

    @Test
    void flushall_aborts_bgsave_without_resetting_the_change_counter() throws IOException {
        disk.snapshots.saveInBackground(false, false);
        node.snapshotRunner.runSome(0);
        assertThat(disk.temporaries()).hasSize(1);
        node.core.dataset().keyspace().clear();
        disk.snapshots.allRemoved();
        disk.runIterations(2);
        assertThat(disk.info())
                .contains(
                        "rdb_bgsave_in_progress:0",
                        "rdb_changes_since_last_save:2",
                        "rdb_last_bgsave_status:ok",
                        "rdb_saves:1");
        assertThat(disk.file()).doesNotExist();
        assertThat(disk.temporaries()).isEmpty();
    }

    @Test
    void flushall_triggers_a_save_if_save_points_are_configured() throws IOException {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(3600, 1)));
        disk.snapshots.saveNow();
        node.core.dataset().keyspace().clear();
        disk.snapshots.allRemoved();
        disk.runIterations(5);
        assertThat(disk.loaded()).isEqualTo("0".repeat(40));
    }

    @Test
    void flushall_cancels_an_unrelated_running_snapshot_so_that_its_own_save_can_start() throws IOException {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(3600, 1)));
        List<String> outcomes = new ArrayList<>();
        SnapshotScheduler.Listener other = new SnapshotScheduler.Listener() {
            @Override
            public void written() {
                outcomes.add("written");
            }

            @Override
            public void failed(SnapshotFailure why) {
                outcomes.add(why.what());
            }
        };
        disk.scheduler.beginFor(
                other,
                SnapshotPriority.NORMAL,
                SnapshotScheduler.writer(
                        node.core.env().settings(),
                        node.core.env().clock(),
                        node.core.dataset(),
                        RdbMetadataSource.NONE),
                disk.disk.share(directory.toString()));
        node.core.dataset().keyspace().clear();

        disk.snapshots.allRemoved();
        disk.snapshots.awaitFlushSave();

        assertThat(outcomes).containsExactly("the data was flushed");
        assertThat(disk.loaded()).isEqualTo(node.digest());
    }

    @Test
    void flushall_resets_the_change_counter_before_its_save_completes() {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(3600, 1)));
        node.core.dataset().keyspace().clear();
        disk.snapshots.allRemoved();
        disk.snapshots.endOfIteration(node.clock.nanos());
        node.core.diagnostics().stats().dirty++;

        assertThat(disk.info()).contains("rdb_changes_since_last_save:1", "rdb_bgsave_in_progress:1");
        disk.runIterations(5);
        assertThat(disk.info()).contains("rdb_changes_since_last_save:1", "rdb_bgsave_in_progress:0");
    }

    @Test
    void save_is_accepted_during_the_implicit_save_after_a_flush() throws IOException {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(3600, 1)));
        node.core.dataset().keyspace().clear();
        disk.snapshots.allRemoved();
        disk.snapshots.endOfIteration(node.clock.nanos());
        assertThat(disk.info()).contains("rdb_bgsave_in_progress:1");

        node.set(0, "a", "1");
        disk.snapshots.saveNow();

        assertThat(disk.loaded()).isEqualTo(node.digest());
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, true", "1, false"})
    void bgsave_right_after_flushall_starts_at_once_and_excludes_later_writes(int flushes, boolean isInLaterIteration)
            throws IOException {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(3600, 1)));
        node.core.dataset().keyspace().clear();
        for (int i = 0; i < flushes; i++) {
            disk.snapshots.allRemoved();
        }
        disk.runIterationsWithBusyDisk(isInLaterIteration ? 1 : 0);
        disk.write("a", "1");
        String asked = node.digest();

        assertThat(disk.snapshots.saveInBackground(false, false)).isEqualTo("Background saving started");

        assertThatThrownBy(disk.snapshots::saveNow).hasMessageContaining("already in progress");
        disk.write("a", "later");
        disk.runIterations(5);
        assertThat(disk.loaded()).isEqualTo(asked);
        assertThat(disk.info()).contains("rdb_changes_since_last_save:1", "rdb_bgsave_in_progress:0");
    }

    @Test
    void a_save_that_makes_flushall_durable_cannot_be_cancelled() {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(60, 3)));
        disk.snapshots.allRemoved();
        disk.snapshots.saveInBackground(false, false);

        assertThatThrownBy(disk.snapshots::cancelSave).hasMessageContaining("after FLUSHALL");
        disk.runIterations(5);

        disk.snapshots.saveInBackground(false, false);
        assertThat(disk.snapshots.cancelSave()).isEqualTo("Background saving cancelled");
    }
}
