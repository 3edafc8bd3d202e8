package io.redisreplicaset.datanode.replication.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DiskSpaceTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a large disk, 100000, 90000, 0, false, true, 2048",
        "a small volume keeps space for a snapshot, 1024, 724, 0, false, true, 360",
        "a running snapshot counts once, 1024, 624, 100, false, true, 360",
        "a quarter stays free, 2048, 2048, 0, false, true, 1536",
        "a crowded disk, 100000, 16364, 0, false, true, 1000",
        "a size of the user on a crowded disk, 100000, 16364, 0, false, false, 2048",
        "a full disk, 1024, 10, 0, false, false, 0",
        "a tmpfs, 100000, 90000, 0, true, true, 0"
    })
    void the_backlog_budget_is_limited_to_spare_disk_space(
            String name, long capacity, long free, long saving, boolean isMemory, boolean isAutomatic, long expected) {
        DiskSpace space = new DiskSpace(capacity << 20, free << 20, saving << 20, saving << 20, isMemory);

        assertThat(space.budgetBytes(new BacklogLimits(2048L << 20, isAutomatic, 0, 300 << 20, 0, 0)))
                .isEqualTo(expected << 20);
    }
}
