package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SavePoint;
import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// SAVE, BGSAVE, save points and their INFO fields.
final class SnapshotsTest {
    private final SnapshotFixture node = new SnapshotFixture();
    private final SnapshotsOnDisk disk;

    SnapshotsTest(@TempDir Path directory) {
        disk = SnapshotsOnDisk.withTwoUnsavedKeys(node, directory);
    }

    @Test
    void save_writes_the_data_before_it_returns() throws IOException {
        disk.snapshots.saveNow();
        assertThat(disk.loaded()).isEqualTo(node.digest());
        assertThat(node.logged).contains("DB saved on disk");
        assertThat(disk.info()).contains("rdb_changes_since_last_save:0", "rdb_saves:1", "rdb_last_bgsave_status:ok");
    }

    @Test
    void writes_during_bgsave_are_excluded_from_the_file_and_stay_counted_as_changes() throws IOException {
        String before = node.digest();
        assertThat(disk.snapshots.saveInBackground(false, false)).isEqualTo("Background saving started");
        disk.write("a", "changed");
        assertThat(disk.info())
                .contains("rdb_bgsave_in_progress:1", "current_save_keys_total:2", "rdb_current_bgsave_time_sec:0");
        disk.runIterations(3);
        assertThat(disk.info()).contains("rdb_bgsave_in_progress:0", "rdb_changes_since_last_save:1");
        assertThat(disk.loaded()).isEqualTo(before);
        assertThat(node.logged).containsSubsequence("DB saved on disk", "Background saving terminated with success");
        assertThat(disk.snapshots.lastSaveSeconds()).isEqualTo(node.clock.unixMillis() / 1000);
    }

    @Test
    void only_one_save_runs_at_a_time() {
        disk.snapshots.saveInBackground(false, false);
        assertThatThrownBy(() -> disk.snapshots.saveInBackground(false, false))
                .isInstanceOf(ErrorReply.class)
                .hasMessageContaining("ERR Background save already in progress");
        assertThatThrownBy(disk.snapshots::saveNow)
                .isInstanceOf(ErrorReply.class)
                .hasMessageContaining("ERR Background save already in progress");
    }

    @Test
    void a_scheduled_bgsave_starts_when_the_running_save_ends() {
        disk.snapshots.saveInBackground(false, false);
        assertThat(disk.snapshots.saveInBackground(true, false)).isEqualTo("Background saving scheduled");
        disk.runIterations(10);
        assertThat(disk.info()).contains("rdb_saves:2", "rdb_bgsave_in_progress:0");
    }

    @Test
    void bgsave_in_a_transaction_starts_after_exec() throws IOException {
        assertThat(disk.snapshots.saveInBackground(false, true)).isEqualTo("Background saving scheduled");
        disk.write("a", "the rest of the transaction");
        disk.runIterations(5);
        assertThat(disk.loaded()).isEqualTo(node.digest());
    }

    @Test
    void a_save_point_triggers_when_both_its_time_and_change_count_are_reached() {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(60, 3)));
        node.clock.advanceMillis(61_000);
        disk.tick();
        assertThat(disk.info()).contains("rdb_saves:0");
        disk.write("c", "3");
        disk.tick();
        assertThat(disk.info()).contains("rdb_saves:1");
        assertThat(node.logged).contains("3 changes in 60 seconds. Saving...");
        disk.runIterations(5);
        disk.write("d", "4");
        disk.write("e", "5");
        disk.write("f", "6");
        disk.tick();
        assertThat(disk.info()).contains("rdb_saves:1", "rdb_changes_since_last_save:3");
    }

    @Test
    void background_saves_do_not_overwrite_the_rdb_after_a_full_sync_discarded_the_data_in_memory() {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(1, 1)));
        disk.snapshots.saveInBackground(true, true);
        node.core.dataset().state().standaloneDataDiscarded();
        node.clock.advanceMillis(2000);

        disk.tick();
        disk.runIterations(5);
        assertThat(disk.file()).doesNotExist();

        node.core.dataset().state().allowOverwritingFiles();
        disk.runIterations(5);
        assertThat(disk.file()).exists();
    }

    @Test
    void a_cancelled_save_never_overwrites_a_later_one() throws IOException {
        disk.snapshots.saveInBackground(false, false);
        node.snapshotRunner.runSome(0);
        disk.write("a", "newer");

        disk.snapshots.cancelAll("the node is shutting down");
        disk.snapshots.save();
        disk.runIterations(3);

        assertThat(disk.loaded()).isEqualTo(node.digest());
        assertThat(disk.temporaries()).isEmpty();
    }

    @Test
    void writes_during_a_save_are_reported_as_copy_on_write_memory() {
        for (int i = 0; i < 100; i++) {
            node.set(0, "big" + i, "x".repeat(500));
        }
        disk.snapshots.saveInBackground(false, false);
        assertThat(disk.info()).contains("current_cow_size:0");
        for (int i = 0; i < 16; i++) {
            node.set(0, "big" + i, "changed");
        }
        assertThat(disk.infoValue("current_cow_size")).isGreaterThan(8000);
        disk.runIterations(2);
        assertThat(disk.info()).contains("current_cow_size:0", "current_save_keys_processed:0");
        assertThat(disk.infoValue("rdb_last_cow_size")).isGreaterThan(8000);
    }

    @Test
    void a_save_waits_for_another_running_snapshot_job() throws IOException {
        List<String> events = new ArrayList<>();
        disk.scheduler.register(new SnapshotScheduler.User() {
            @Override
            public boolean joins(SharedSnapshotFile file) {
                return events.isEmpty();
            }

            @Override
            public void written() {
                events.add("written");
            }

            @Override
            public void failed(SnapshotFailure why) {
                events.add("failed");
            }
        });
        disk.scheduler.begin(RdbMetadataSource.NONE);
        disk.write("a", "newer");
        assertThat(disk.snapshots.saveInBackground(false, false)).isEqualTo("Background saving scheduled");

        disk.snapshots.saveNow();

        assertThat(events).containsExactly("written");
        assertThat(disk.loaded()).isEqualTo(node.digest());
        assertThat(disk.info()).contains("rdb_saves:1", "rdb_bgsave_in_progress:0");
    }

    @Test
    void info_lists_the_rdb_fields_in_the_same_order_as_redis() {
        assertThat(disk.info().stream().map(line -> line.substring(0, line.indexOf(':'))))
                .containsExactly(
                        "loading",
                        "async_loading",
                        "current_cow_peak",
                        "current_cow_size",
                        "current_cow_size_age",
                        "current_fork_perc",
                        "current_save_keys_processed",
                        "current_save_keys_total",
                        "rdb_changes_since_last_save",
                        "rdb_bgsave_in_progress",
                        "rdb_last_save_time",
                        "rdb_last_bgsave_status",
                        "rdb_last_bgsave_time_sec",
                        "rdb_current_bgsave_time_sec",
                        "rdb_saves",
                        "rdb_last_cow_size",
                        "rdb_last_load_keys_expired",
                        "rdb_last_load_keys_loaded");
    }

    @Test
    void only_a_long_save_reports_its_progress() {
        disk.snapshots.saveInBackground(false, false);
        assertThat(disk.snapshots.savedPercent()).isEqualTo(100);

        node.clock.advanceMillis(Saves.LONG_SAVE_SECONDS * 1000);
        assertThat(disk.snapshots.savedPercent()).isZero();

        disk.runIterations(3);
        assertThat(disk.snapshots.savedPercent()).isEqualTo(100);
    }

    @Test
    void a_running_and_a_scheduled_save_can_be_cancelled() {
        disk.snapshots.saveInBackground(false, false);
        disk.snapshots.saveInBackground(true, false);

        assertThat(disk.snapshots.cancelSave()).isEqualTo("Background saving cancelled");
        assertThat(disk.snapshots.cancelSave()).isEqualTo("Scheduled background saving cancelled");
        assertThatThrownBy(disk.snapshots::cancelSave).hasMessageContaining("not in progress or scheduled");
        disk.runIterations(5);

        assertThat(disk.file()).doesNotExist();
        assertThat(disk.info()).contains("rdb_bgsave_in_progress:0", "rdb_last_bgsave_status:ok");
    }
}
