package io.redisreplicaset.datanode.engine.aof;

import static io.redisreplicaset.datanode.engine.aof.DiskHealth.LATE_NANOS;
import static io.redisreplicaset.datanode.engine.aof.DiskHealth.SILENT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DiskHealthTest {
    @Test
    void a_slow_disk_operation_is_reported_as_late_and_then_as_failing() {
        assertThat(DiskHealth.of(LATE_NANOS, "")).isEqualTo(new DiskHealth.Healthy());
        assertThat(DiskHealth.of(LATE_NANOS + 1, "")).isEqualTo(new DiskHealth.Late());
        assertThat(DiskHealth.of(SILENT_NANOS, "")).isEqualTo(new DiskHealth.Late());
        assertThat(DiskHealth.of(SILENT_NANOS + 1, "")).isEqualTo(new DiskHealth.Failing("the disk is not responding"));
    }

    @Test
    void the_last_io_error_is_reported_until_the_disk_stops_responding() {
        assertThat(DiskHealth.of(0, "full")).isEqualTo(new DiskHealth.Failing("full"));
        assertThat(DiskHealth.of(SILENT_NANOS, "full")).isEqualTo(new DiskHealth.Failing("full"));
        assertThat(DiskHealth.of(SILENT_NANOS + 1, "full")).isEqualTo(DiskHealth.of(SILENT_NANOS + 1, ""));
    }
}
