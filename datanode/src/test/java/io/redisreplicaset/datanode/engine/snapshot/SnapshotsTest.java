package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SavePoint;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SnapshotsTest {
    @TempDir
    Path directory = Path.of("");

    private final SnapshotFixture node = new SnapshotFixture();
    private SnapshotsOnDisk disk = new SnapshotsOnDisk(node, directory);

    @BeforeEach
    void a_node_with_data_and_no_save_points() {
        disk = new SnapshotsOnDisk(node, directory);
        node.settings.set(Directives.SAVE, List.of());
        write("a", "1");
        write("b", "2");
    }

    private void write(String key, String value) {
        node.set(0, key, value);
        node.core.diagnostics().stats().dirty++;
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
        write("a", "changed");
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
        write("a", "the rest of the transaction");
        disk.runIterations(5);
        assertThat(disk.loaded()).isEqualTo(node.digest());
    }

    @Test
    void a_save_point_triggers_when_both_its_time_and_change_count_are_reached() {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(60, 3)));
        node.clock.advanceMillis(61_000);
        disk.tick();
        assertThat(disk.info()).contains("rdb_saves:0");
        write("c", "3");
        disk.tick();
        assertThat(disk.info()).contains("rdb_saves:1");
        assertThat(node.logged).contains("3 changes in 60 seconds. Saving...");
        disk.runIterations(5);
        write("d", "4");
        write("e", "5");
        write("f", "6");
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
    void a_failed_save_keeps_the_old_file_blocks_writes_and_is_retried() throws IOException {
        disk.snapshots.saveNow();
        byte[] old = Files.readAllBytes(disk.file());
        node.settings.set(Directives.SAVE, List.of(new SavePoint(1, 1)));
        disk.fillUpForSave(2);
        write("c", "3");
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

    private BooleanSupplier requestWithSavePoints() {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(3600, 1)));
        return disk.snapshots.saveSoon();
    }

    private void runDueSave() {
        disk.tick();
        disk.runIterations(5);
    }

    @Test
    void an_internal_save_request_during_bgsave_causes_a_second_save() throws IOException {
        disk.snapshots.saveInBackground(false, false);
        write("c", "3");
        BooleanSupplier isSaved = requestWithSavePoints();
        runDueSave();
        assertThat(isSaved.getAsBoolean()).isFalse();

        runDueSave();
        assertThat(isSaved.getAsBoolean()).isTrue();
        assertThat(disk.loaded()).isEqualTo(node.digest());
        runDueSave();
        assertThat(disk.info()).contains("rdb_saves:2");
    }

    @Test
    void a_requested_save_that_fails_is_reported_and_retried_after_a_backoff() throws IOException {
        disk.fillUpForSave(1);
        BooleanSupplier isSaved = requestWithSavePoints();
        runDueSave();
        runDueSave();
        assertThat(isSaved.getAsBoolean()).isFalse();
        assertThat(disk.snapshots.lastError()).contains("No space left on device");

        node.clock.advanceMillis(6000);
        runDueSave();
        assertThat(isSaved.getAsBoolean()).isTrue();
    }

    @Test
    void an_internally_requested_save_still_runs_after_an_overlapping_bgsave_is_cancelled() {
        BooleanSupplier isSaved = requestWithSavePoints();
        disk.tick();
        assertThat(disk.snapshots.saveInBackground(false, false)).isEqualTo("Background saving started");
        disk.snapshots.cancelSave();
        disk.runIterations(5);
        assertThat(isSaved.getAsBoolean()).isFalse();

        runDueSave();
        assertThat(isSaved.getAsBoolean()).isTrue();
    }

    @Test
    void an_internally_requested_save_is_skipped_without_save_points() {
        assertThat(disk.snapshots.saveSoon().getAsBoolean()).isTrue();
        runDueSave();
        assertThat(disk.file()).doesNotExist();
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
    void a_cancelled_save_never_overwrites_a_later_one() throws IOException {
        disk.snapshots.saveInBackground(false, false);
        node.snapshotRunner.runSome(0);
        write("a", "newer");

        disk.snapshots.cancelAll("the node is shutting down");
        disk.snapshots.save();
        disk.runIterations(3);

        assertThat(disk.loaded()).isEqualTo(node.digest());
        assertThat(disk.temporaries()).isEmpty();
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
        write("a", "1");
        String asked = node.digest();

        assertThat(disk.snapshots.saveInBackground(false, false)).isEqualTo("Background saving started");

        assertThatThrownBy(disk.snapshots::saveNow).hasMessageContaining("already in progress");
        write("a", "later");
        disk.runIterations(5);
        assertThat(disk.loaded()).isEqualTo(asked);
        assertThat(disk.info()).contains("rdb_changes_since_last_save:1", "rdb_bgsave_in_progress:0");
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
        write("a", "newer");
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
