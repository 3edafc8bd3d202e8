package io.redisreplicaset.datanode.engine.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.limits.LoadMemoryBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FullSyncLoadModeTest {
    private static final long MEGABYTE = 1024 * 1024;

    private static FullSyncLoadMode loadMode(boolean mustKeepData, long snapshotMegabytes, long usedMegabytes) {
        LoadMemoryBudget budget = new LoadMemoryBudget(usedMegabytes * MEGABYTE, 1000 * MEGABYTE, 1200 * MEGABYTE);
        return FullSyncLoadMode.of(mustKeepData, snapshotMegabytes * MEGABYTE, false, budget);
    }

    @ParameterizedTest(name = "copy {0} MB, used {1} of 1000 MB (1200 at most): {2}, {3}")
    @CsvSource({
        // snapshot MB, used MB, mode if the old data may be dropped, mode if it must be kept
        "   1,   1, OVER_THE_DATA, BESIDE_THE_DATA",
        " 400, 500, OVER_THE_DATA, BESIDE_THE_DATA",
        " 500, 500, OVER_THE_DATA, IN_A_FILE_FIRST",
        " 100, 950, OVER_THE_DATA, IN_A_FILE_FIRST",
        "1100, 950, OVER_THE_DATA, IN_A_FILE_FIRST",
        "1201,   0, NOWHERE,       NOWHERE",
    })
    void the_load_mode_fits_the_budget_and_preserves_data_that_must_be_kept(
            long snapshot, long used, FullSyncLoadMode unimportant, FullSyncLoadMode important) {
        assertThat(loadMode(false, snapshot, used)).isEqualTo(unimportant);
        assertThat(loadMode(true, snapshot, used)).isEqualTo(important);
    }

    @Test
    void a_snapshot_of_unknown_size_is_never_loaded_beside_data_that_must_be_kept() {
        LoadMemoryBudget budget = new LoadMemoryBudget(1, 1000 * MEGABYTE, 1200 * MEGABYTE);
        assertThat(FullSyncLoadMode.of(true, FullSyncLoadMode.UNKNOWN, false, budget))
                .isEqualTo(FullSyncLoadMode.IN_A_FILE_FIRST);
        assertThat(FullSyncLoadMode.of(false, FullSyncLoadMode.UNKNOWN, false, budget))
                .isEqualTo(FullSyncLoadMode.OVER_THE_DATA);
    }

    @Test
    void where_the_memory_did_not_suffice_for_both_the_next_snapshot_goes_to_a_file() {
        LoadMemoryBudget budget = new LoadMemoryBudget(1, 1000 * MEGABYTE, 1200 * MEGABYTE);
        assertThat(FullSyncLoadMode.of(true, MEGABYTE, true, budget)).isEqualTo(FullSyncLoadMode.IN_A_FILE_FIRST);
    }
}
