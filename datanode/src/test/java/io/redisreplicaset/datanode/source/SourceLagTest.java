package io.redisreplicaset.datanode.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.replication.ReplicationId;
import org.junit.jupiter.api.Test;

final class SourceLagTest {
    private static final long SECOND = 1_000_000_000;

    private final SourceLag lag = new SourceLag(0);

    private static SourcePosition at(long offset) {
        return new SourcePosition(new ReplicationId("a".repeat(40)), offset);
    }

    @Test
    void lag_is_the_age_of_the_oldest_source_offset_not_yet_applied() {
        lag.recordSourcePosition(at(10), SECOND);
        lag.recordSourcePosition(at(20), 2 * SECOND);
        lag.recordSourcePosition(at(30), 3 * SECOND);
        lag.recordAppliedPosition(at(15));

        assertThat(lag.millis(true, 4 * SECOND)).isEqualTo(2000);
        assertThat(lag.bytes()).isEqualTo(15);
    }

    @Test
    void lag_grows_while_the_source_is_unreachable() {
        lag.recordSourcePosition(at(10), SECOND);
        lag.recordAppliedPosition(at(10));

        assertThat(lag.millis(true, 9 * SECOND)).isZero();
        assertThat(lag.millis(false, 9 * SECOND)).isEqualTo(8000);
    }
}
