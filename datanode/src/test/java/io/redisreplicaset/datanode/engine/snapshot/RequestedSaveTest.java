package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SavePoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The saves that the data node requests itself, with [Snapshots#saveSoon].
final class RequestedSaveTest {
    private final SnapshotFixture node = new SnapshotFixture();
    private final SnapshotsOnDisk disk;

    RequestedSaveTest(@TempDir Path directory) {
        disk = SnapshotsOnDisk.withTwoUnsavedKeys(node, directory);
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
        disk.write("c", "3");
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
}
