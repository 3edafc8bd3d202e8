package io.redisreplicaset.datanode.engine.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.limits.LoadMemoryBudget;
import io.redisreplicaset.datanode.engine.replica.FullSyncLoadMode.OldData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FullSyncLoadModeTest {
    private static final long MEGABYTE = 1024 * 1024;

    private static FullSyncLoadMode loadMode(
            OldData old, long snapshotMegabytes, long usedMegabytes, boolean hasDiskSpace) {
        LoadMemoryBudget budget = new LoadMemoryBudget(usedMegabytes * MEGABYTE, 1000 * MEGABYTE, 1200 * MEGABYTE);
        return FullSyncLoadMode.of(old, snapshotMegabytes * MEGABYTE, false, budget, hasDiskSpace);
    }

    @ParameterizedTest(name = "copy {0} MB, used {1} of 1000 MB (1200 at most): {2}, {3}")
    @CsvSource({
        // snapshot MB, used MB, mode if the old data is worthless, if it is required, if it is useful on a full disk
        "   1,   1, FLUSH_FIRST, SWAP,       SWAP",
        " 400, 500, FLUSH_FIRST, SWAP,       SWAP",
        " 500, 500, FLUSH_FIRST, DISK_FIRST, FLUSH_FIRST",
        " 100, 950, FLUSH_FIRST, DISK_FIRST, FLUSH_FIRST",
        "1100, 950, FLUSH_FIRST, DISK_FIRST, FLUSH_FIRST",
        "1201,   0, REJECT,      REJECT,     REJECT",
    })
    void the_load_mode_depends_on_free_memory_and_whether_the_old_data_must_be_kept(
            long snapshot, long used, FullSyncLoadMode worthless, FullSyncLoadMode kept, FullSyncLoadMode onFullDisk) {
        assertThat(loadMode(OldData.WORTHLESS, snapshot, used, true)).isEqualTo(worthless);
        assertThat(loadMode(OldData.REQUIRED, snapshot, used, false)).isEqualTo(kept);
        assertThat(loadMode(OldData.USEFUL, snapshot, used, true)).isEqualTo(kept);
        assertThat(loadMode(OldData.USEFUL, snapshot, used, false)).isEqualTo(onFullDisk);
    }

    @Test
    void a_snapshot_of_unknown_size_goes_to_disk_first_if_the_old_data_must_be_kept() {
        LoadMemoryBudget budget = new LoadMemoryBudget(1, 1000 * MEGABYTE, 1200 * MEGABYTE);
        assertThat(FullSyncLoadMode.of(OldData.REQUIRED, FullSyncLoadMode.UNKNOWN, false, budget, true))
                .isEqualTo(FullSyncLoadMode.DISK_FIRST);
        assertThat(FullSyncLoadMode.of(OldData.WORTHLESS, FullSyncLoadMode.UNKNOWN, false, budget, true))
                .isEqualTo(FullSyncLoadMode.FLUSH_FIRST);
    }

    @Test
    void after_running_out_of_memory_the_next_snapshot_goes_to_disk_first() {
        LoadMemoryBudget budget = new LoadMemoryBudget(1, 1000 * MEGABYTE, 1200 * MEGABYTE);
        assertThat(FullSyncLoadMode.of(OldData.REQUIRED, MEGABYTE, true, budget, true))
                .isEqualTo(FullSyncLoadMode.DISK_FIRST);
    }
}
