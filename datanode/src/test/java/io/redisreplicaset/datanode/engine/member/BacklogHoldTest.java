package io.redisreplicaset.datanode.engine.member;

import static io.redisreplicaset.datanode.engine.member.BacklogHold.HOLD_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.BacklogReport;
import org.junit.jupiter.api.Test;

final class BacklogHoldTest {
    @Test
    void a_disk_backlog_error_stays_in_the_status_for_one_minute_after_it_is_resolved() {
        BacklogHold hold = new BacklogHold();
        BacklogReport first = new BacklogReport(0, 0, 0, "I/O error", "cache-1", 0);

        assertThat(hold.apply(first, 0)).isEqualTo(first);
        assertThat(hold.apply(new BacklogReport(0, 0, 0, "", "cache-2", 0), 1)).isEqualTo(first);
        assertThat(hold.apply(first, 2)).isEqualTo(first);
        assertThat(hold.apply(BacklogReport.NONE, HOLD_NANOS + 1)).isEqualTo(first);
        assertThat(hold.apply(BacklogReport.NONE, HOLD_NANOS + 2)).isEqualTo(BacklogReport.NONE);
    }
}
