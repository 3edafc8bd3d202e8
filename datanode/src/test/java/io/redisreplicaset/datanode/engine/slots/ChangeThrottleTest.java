package io.redisreplicaset.datanode.engine.slots;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ChangeThrottleTest {
    private static final long LIMIT = 32 << 20;
    private static final long SNAPSHOT = 512 << 20;
    private static final long MILLISECOND = 1_000_000;
    private static final long SENT_PER_MILLISECOND = 50_000;

    private final ChangeThrottle throttle = new ChangeThrottle(LIMIT, SNAPSHOT);

    @Test
    void throttling_keeps_the_migration_backlog_within_its_limit_under_heavy_writes() {
        long backlog = 0;
        for (long sent = 0, now = 0; sent < SNAPSHOT || backlog > SlotExport.CAUGHT_UP_BYTES; now += MILLISECOND) {
            boolean isScanning = sent < SNAPSHOT;
            backlog += throttle.update(isScanning, sent, backlog, now) ? 0 : SENT_PER_MILLISECOND;
            backlog -= isScanning ? 0 : SENT_PER_MILLISECOND;
            sent += SENT_PER_MILLISECOND;
            assertThat(backlog).isLessThan(LIMIT);
            assertThat(sent).isLessThan(SNAPSHOT + 3 * LIMIT);
        }
    }

    @Test
    void writes_are_delayed_briefly_while_a_slot_migration_lags_but_not_once_it_has_stalled() {
        assertThat(throttle.update(true, 1, LIMIT / 4, 0)).isFalse();
        assertThat(throttle.update(true, 1, LIMIT / 2, 1)).isTrue();
        assertThat(throttle.update(true, 1, LIMIT / 2, ChangeThrottle.MAX_DELAY_NANOS))
                .isFalse();
        for (long now = ChangeThrottle.STALLED_NANOS; now < ChangeThrottle.STALLED_NANOS + 2; now++) {
            assertThat(throttle.update(true, 1, LIMIT / 2, now)).isFalse();
        }
    }
}
