package io.redisreplicaset.datanode.linux;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ProcessLimitTest {
    @Test
    void detects_a_plausible_system_memory_limit() {
        assertThat(ProcessLimit.bytes()).isBetween(64L << 20, 1L << 50).isLessThanOrEqualTo(ProcessLimit.MACHINE_BYTES);
    }
}
