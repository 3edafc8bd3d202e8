package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
    void a_background_save_holds_its_instant_and_subtracts_only_what_it_covers() throws IOException {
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
    void a_scheduled_save_begins_when_the_running_one_is_over() {
        disk.snapshots.saveInBackground(false, false);
        assertThat(disk.snapshots.saveInBackground(true, false)).isEqualTo("Background saving scheduled");
        disk.runIterations(10);
        assertThat(disk.info()).contains("rdb_saves:2", "rdb_bgsave_in_progress:0");
    }

    @Test
    void a_save_asked_for_inside_of_a_transaction_begins_behind_it() throws IOException {
        assertThat(disk.snapshots.saveInBackground(false, true)).isEqualTo("Background saving scheduled");
        write("a", "the rest of the transaction");
        disk.runIterations(5);
        assertThat(disk.loaded()).isEqualTo(node.digest());
    }

    @Test
    void a_save_point_is_due_when_both_its_time_and_its_changes_have_passed() {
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
    void no_save_begins_by_itself_while_the_disk_outranks_memory() {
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
    void a_failed_save_keeps_the_old_file_stops_writes_and_is_tried_again_in_a_while() throws IOException {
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
    void a_requested_save_is_not_satisfied_by_one_that_began_earlier() throws IOException {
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
    void a_requested_save_gives_way_to_bgsave_and_outlasts_its_cancellation() {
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
    void a_requested_save_writes_nothing_without_save_points() {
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
    void a_failed_save_command_says_why() throws IOException {
        Files.createDirectories(disk.file().resolve("x"));
        assertThatThrownBy(disk.snapshots::saveNow)
                .isInstanceOf(ErrorReply.class)
                .hasMessageContaining("ERR can't move")
                .hasMessageContaining("dump.rdb");
        assertThat(disk.info()).contains("rdb_last_bgsave_status:ok", "rdb_changes_since_last_save:2");
    }

    @Test
    void a_save_that_was_given_up_never_takes_the_place_of_a_later_one() throws IOException {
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
    void flushing_all_data_aborts_a_save_and_leaves_the_changes_counted() throws IOException {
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
    void flushing_all_data_is_saved_at_once_where_there_are_save_points() throws IOException {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(3600, 1)));
        disk.snapshots.saveNow();
        node.core.dataset().keyspace().clear();
        disk.snapshots.allRemoved();
        disk.runIterations(5);
        assertThat(disk.loaded()).isEqualTo("0".repeat(40));
    }

    @Test
    void a_flush_cancels_a_snapshot_that_is_written_for_another_purpose_instead_of_waiting() throws IOException {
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
    void the_count_of_changes_begins_anew_with_a_flush_and_not_some_time_after_it() {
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
    void bgsave_behind_a_flush_starts_and_holds_its_own_instant(int flushes, boolean isInLaterIteration)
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
    void a_save_that_ran_out_of_memory_is_no_failed_one_and_is_tried_again() throws IOException {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(3600, 1)));
        disk.snapshots.saveInBackground(false, false);
        String digest = node.digest();
        node.core.dataset().keyspace().memory().prepare(1L << 40);
        disk.runIterations(2);
        assertThat(disk.info())
                .contains("rdb_bgsave_in_progress:0", "rdb_last_bgsave_status:ok", "rdb_changes_since_last_save:2");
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
    void a_disk_that_hangs_fails_a_save_that_is_waited_for() {
        node.snapshotRunner.hangs = true;
        assertThatThrownBy(disk.snapshots::save)
                .isInstanceOf(IOException.class)
                .hasMessage("the disk has not answered for 10 s");
    }

    @Test
    void a_save_waits_for_a_snapshot_job_of_other_users() throws IOException {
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
    void info_has_redis_fields_in_redis_order() {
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
    void a_background_save_lets_defragmentation_free_its_memory_first() {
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
}
