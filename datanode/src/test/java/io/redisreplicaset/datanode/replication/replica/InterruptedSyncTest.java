package io.redisreplicaset.datanode.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// The operator counts the time for which replicas cannot reach their master as votes for a failover.
final class InterruptedSyncTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void the_master_does_not_count_as_unreachable_during_a_full_sync_that_later_fails() {
        UpstreamLink link = LinkTrace.after(
                "follow 10.0.0.1:6379",
                "opened",
                "line +PONG",
                "line +OK",
                "line +OK",
                "line +FULLRESYNC <B> 1000",
                "line $100",
                "+9000 closed");

        assertThat(link.waitingNanos(10 * SECOND)).isEqualTo(10 * SECOND);
        assertThat(link.unreachableNanos(10 * SECOND)).isEqualTo(SECOND);
    }

    @Test
    void the_master_counts_as_unreachable_during_a_handshake_that_later_fails() {
        UpstreamLink link = LinkTrace.after("follow 10.0.0.1:6379", "opened", "+9000 closed");

        assertThat(link.unreachableNanos(10 * SECOND)).isEqualTo(10 * SECOND);
    }
}
