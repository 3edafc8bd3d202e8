package io.redisreplicaset.datanode.engine.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.limits.LoadMemoryBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FullSyncLoadModeTest {
    private static final long MEGABYTE = 1024 * 1024;

    private static FullSyncLoadMode place(boolean mustKeepData, long copyMegabytes, long usedMegabytes) {
        LoadMemoryBudget room = new LoadMemoryBudget(usedMegabytes * MEGABYTE, 1000 * MEGABYTE, 1200 * MEGABYTE);
        return FullSyncLoadMode.of(mustKeepData, copyMegabytes * MEGABYTE, false, room);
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
    void a_copy_goes_where_there_is_room_and_no_data_is_lost_that_counts(
            long copy, long used, FullSyncLoadMode unimportant, FullSyncLoadMode important) {
        assertThat(place(false, copy, used)).isEqualTo(unimportant);
        assertThat(place(true, copy, used)).isEqualTo(important);
    }

    @Test
    void a_copy_that_does_not_say_how_large_it_is_never_lies_beside_data_that_counts() {
        LoadMemoryBudget room = new LoadMemoryBudget(1, 1000 * MEGABYTE, 1200 * MEGABYTE);
        assertThat(FullSyncLoadMode.of(true, FullSyncLoadMode.UNKNOWN, false, room))
                .isEqualTo(FullSyncLoadMode.IN_A_FILE_FIRST);
        assertThat(FullSyncLoadMode.of(false, FullSyncLoadMode.UNKNOWN, false, room))
                .isEqualTo(FullSyncLoadMode.OVER_THE_DATA);
    }

    @Test
    void where_the_memory_did_not_suffice_for_both_the_next_copy_goes_to_a_file() {
        LoadMemoryBudget room = new LoadMemoryBudget(1, 1000 * MEGABYTE, 1200 * MEGABYTE);
        assertThat(FullSyncLoadMode.of(true, MEGABYTE, true, room)).isEqualTo(FullSyncLoadMode.IN_A_FILE_FIRST);
    }
}
