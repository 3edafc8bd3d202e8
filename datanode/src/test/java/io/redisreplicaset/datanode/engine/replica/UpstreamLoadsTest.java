package io.redisreplicaset.datanode.engine.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.MembershipUnderTest;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.replica.UpstreamLoad.Progress;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFixture;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotsOnDisk;
import io.redisreplicaset.datanode.keyspace.DatabaseReader;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.SnapshotEndedException;
import io.redisreplicaset.datanode.memory.SnapshotView;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how a replica treats its existing data during a full sync. `maxmemory` is 192 MB, and a load may use 256 MB.
final class UpstreamLoadsTest {
    private static final Optional<ReplicationId> ID = Optional.of(new ReplicationId("ab".repeat(20)));

    @TempDir
    Path directory = Path.of("");

    private final SnapshotFixture node = new SnapshotFixture();
    private final SnapshotFixture master = new SnapshotFixture();
    private boolean othersCountOnData = true;
    private boolean hasDiscardedData;
    private boolean isMember = true;

    private UpstreamLoad load = load(new SnapshotsOnDisk(node, directory));
    private SnapshotsOnDisk disk = new SnapshotsOnDisk(node, directory);

    private UpstreamLoad load(SnapshotsOnDisk on) {
        MembershipUnderTest membership = new MembershipUnderTest() {
            @Override
            public boolean isMember() {
                return isMember;
            }

            @Override
            public boolean mustKeepData() {
                return othersCountOnData;
            }

            @Override
            public void onDataDiscarded() {
                hasDiscardedData = true;
            }
        };
        ReplicationLineage lineage = new ReplicationLineage(
                node.core.env(),
                node.core.writePath().stream(),
                node.core.writePath().propagation());
        return new UpstreamLoads(
                        node.core.env(),
                        node.core.dataset(),
                        node.core.memoryLimits().use(),
                        lineage,
                        () -> {},
                        membership,
                        node.loads,
                        on.disk)
                .begin(new SnapshotFraming.UntilMark("m".repeat(40)), ID, 100);
    }

    @BeforeEach
    void a_node_with_data_and_a_master_with_other_data() {
        disk = new SnapshotsOnDisk(node, directory);
        load = load(disk);
        node.set(0, "old", "value");
        for (int i = 0; i < 1000; i++) {
            master.set(0, "key" + i, "value" + i);
        }
    }

    /// Returns an RDB snapshot of the master's data whose `used-mem` aux field is `memoryBytes`.
    private byte[] masterSnapshot(long memoryBytes) {
        RdbWriter writer = new RdbWriter(true, true);
        writer.begin();
        writer.aux("used-mem", Long.toString(memoryBytes));
        writer.aux(HistoryMarker.SNAPSHOT_FIELD, "set 1 a 1 1");
        DatabaseReader database = master.core.dataset().keyspace().reader().database(0);
        for (StoredKey key = database.next(); key != null; key = database.next()) {
            writer.database(0, database.size(), 0);
            writer.entry(key);
        }
        writer.end();
        return Arrays.copyOf(writer.buffer(), writer.size());
    }

    private boolean hasOldData() {
        return node.core
                        .dataset()
                        .keyspace()
                        .database(0)
                        .find("old".getBytes(java.nio.charset.StandardCharsets.US_ASCII))
                != null;
    }

    private Progress finishLoad() {
        Progress progress = load.arrived();
        for (int i = 0; i < 100 && progress == Progress.BUSY; i++) {
            disk.runIterations(1);
            progress = load.runSlice();
        }
        return progress;
    }

    @Test
    void old_data_needed_for_the_quorum_is_kept_until_the_full_sync_has_loaded() {
        byte[] masterSnapshot = masterSnapshot(100_000_000);
        load.take(masterSnapshot, 0, masterSnapshot.length - 1);
        for (int i = 0; i < 10; i++) {
            load.runSlice();
        }
        assertThat(hasOldData()).isTrue();
        assertThat(node.core.dataset().state().isLoading()).isFalse();

        load.take(masterSnapshot, masterSnapshot.length - 1, 1);

        assertThat(finishLoad()).isEqualTo(Progress.IN_PLACE);
        assertThat(node.digest()).isEqualTo(master.digest());
        assertThat(hasDiscardedData).isFalse();
    }

    @Test
    void without_memory_for_both_datasets_the_snapshot_is_saved_before_the_old_data_is_dropped() {
        byte[] masterSnapshot = masterSnapshot(210_000_000);
        load.take(masterSnapshot, 0, masterSnapshot.length);
        assertThat(load.arrived()).isEqualTo(Progress.BUSY);
        load.runSlice();
        assertThat(hasOldData()).isTrue();

        assertThat(finishLoad()).isEqualTo(Progress.IN_PLACE);
        assertThat(node.digest()).isEqualTo(master.digest());
        assertThat(hasDiscardedData).isFalse();
    }

    @Test
    void old_data_not_needed_for_the_quorum_is_flushed_before_the_full_sync_loads() {
        othersCountOnData = false;
        byte[] masterSnapshot = masterSnapshot(100_000_000);
        load.take(masterSnapshot, 0, masterSnapshot.length / 2);
        assertThat(hasOldData()).isFalse();
        assertThat(hasDiscardedData).isTrue();

        load.take(masterSnapshot, masterSnapshot.length / 2, masterSnapshot.length - masterSnapshot.length / 2);

        assertThat(finishLoad()).isEqualTo(Progress.IN_PLACE);
        assertThat(node.digest()).isEqualTo(master.digest());
    }

    @Test
    void dropping_the_old_data_aborts_its_running_snapshot() {
        othersCountOnData = false;
        Memory memory = node.core.dataset().keyspace().memory();
        SnapshotView view = memory.beginSnapshot(Long.MAX_VALUE);
        byte[] masterSnapshot = masterSnapshot(100_000_000);
        load.take(masterSnapshot, 0, masterSnapshot.length);
        assertThat(memory.hasSnapshot()).isFalse();
        assertThatThrownBy(() -> view.getInt(Memory.ROOTS)).isInstanceOf(SnapshotEndedException.class);

        assertThat(finishLoad()).isEqualTo(Progress.IN_PLACE);
        assertThat(node.core.dataset().keyspace().hasPendingLazyFree()).isFalse();
    }

    @Test
    void a_snapshot_too_large_for_memory_is_rejected_with_advice_and_the_old_data_is_kept() {
        othersCountOnData = false;
        byte[] masterSnapshot = masterSnapshot(300_000_000);
        assertThat(load.take(masterSnapshot, 0, masterSnapshot.length)).isEqualTo(Progress.FAILED);
        assertThat(load.failure())
                .isEqualTo("the data needs about 286.1 MB, and this node has 256.0 MB for it. Raise the"
                        + " memory limit (spec.resources.limits.memory in Kubernetes) to at least 447Mi");
        assertThat(hasOldData()).isTrue();
        assertThat(hasDiscardedData).isFalse();
    }

    @Test
    void the_load_mode_is_chosen_right_after_the_rdb_header() {
        othersCountOnData = false;
        byte[] masterSnapshot = masterSnapshot(100_000_000);
        int at = 0;
        while (hasOldData()) {
            assertThat(load.take(masterSnapshot, at++, 1)).isEqualTo(Progress.NEEDS_INPUT);
        }
        assertThat(at).isBetween(50, 150);
        load.take(masterSnapshot, at, masterSnapshot.length - at);
        assertThat(finishLoad()).isEqualTo(Progress.IN_PLACE);
        assertThat(node.digest()).isEqualTo(master.digest());
    }

    private void syncAsStandaloneReplica() {
        isMember = false;
        load = load(disk);
        byte[] masterSnapshot = masterSnapshot(1);
        load.take(masterSnapshot, 0, masterSnapshot.length);
        assertThat(finishLoad()).isEqualTo(Progress.IN_PLACE);
        assertThat(node.core.dataset().state().isLoading()).isFalse();
    }

    @Test
    void a_standalone_replica_keeps_the_rdb_of_a_full_sync_as_its_dump_file() throws IOException {
        syncAsStandaloneReplica();

        assertThat(disk.loaded()).isEqualTo(master.digest());
        assertThat(disk.temporaries()).isEmpty();
    }

    @Test
    void a_full_sync_succeeds_even_if_the_rdb_file_cannot_be_kept() throws IOException {
        Files.createDirectory(disk.file());

        syncAsStandaloneReplica();

        assertThat(node.digest()).isEqualTo(master.digest());
        assertThat(node.logged).anyMatch(line -> line.contains("not kept on disk"));
        disk.runIterations(1);
        assertThat(disk.temporaries()).isEmpty();
    }

    @Test
    void rdb_del_sync_files_removes_the_file_when_persistence_is_off() {
        node.settings.set(Directives.SAVE, List.of());
        node.settings.set(Directives.RDB_DELETE_SYNC_FILES, true);

        syncAsStandaloneReplica();

        assertThat(directory).isEmptyDirectory();
    }

    private void beginToLoadFromFile() {
        isMember = false;
        load = load(disk);
        byte[] masterSnapshot = masterSnapshot(1);
        load.take(masterSnapshot, 0, masterSnapshot.length);
        load.arrived();
        disk.runIterations(1);
        load.runSlice();
        assertThat(node.core.dataset().state().isLoading()).isTrue();
    }

    @Test
    void clients_wait_instead_of_getting_a_loading_error_while_a_small_rdb_loads() {
        beginToLoadFromFile();

        do {
            assertThat(node.core.dataset().loadProgress().isBrief()).isTrue();
            disk.runIterations(1);
        } while (load.runSlice() == Progress.BUSY);

        assertThat(node.core.dataset().loadProgress().isBrief()).isFalse();
        assertThat(node.digest()).isEqualTo(master.digest());
    }

    @Test
    void clients_stop_waiting_for_an_rdb_load_that_has_stalled_for_two_seconds() {
        beginToLoadFromFile();

        node.clock.advanceNanos(2_000_000_000L);

        assertThat(load.runSlice()).isEqualTo(Progress.BUSY);
        assertThat(node.core.dataset().loadProgress().isBrief()).isFalse();
    }

    @Test
    void clients_stop_waiting_when_the_rdb_load_is_cancelled() {
        beginToLoadFromFile();

        load.cancel();

        assertThat(node.core.dataset().loadProgress().isBrief()).isFalse();
    }

    @Test
    void clients_get_a_loading_error_instead_of_waiting_while_a_large_rdb_loads() {
        node.settings.set(Directives.LOADING_EVENTS_INTERVAL_BYTES, 1024L);

        beginToLoadFromFile();

        assertThat(node.core.dataset().loadProgress().isBrief()).isFalse();
    }

    @Test
    void the_disk_thread_deletes_the_temp_file_of_a_cancelled_load() throws IOException {
        beginToLoadFromFile();

        load.cancel();
        assertThat(disk.temporaries()).hasSize(1);

        disk.runIterations(1);
        assertThat(disk.temporaries()).isEmpty();
    }
}
