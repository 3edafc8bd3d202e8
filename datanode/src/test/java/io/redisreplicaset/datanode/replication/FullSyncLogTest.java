package io.redisreplicaset.datanode.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.FullSyncLog.Sync;
import io.redisreplicaset.datanode.replication.PsyncVerdict.Reason;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class FullSyncLogTest {
    private static final long LATER = FullSyncLog.RELATED_NANOS + 1;

    private final FullSyncLog log = new FullSyncLog();

    @BeforeEach
    void a_sync_has_begun() {
        log.began("a", Reason.FALLEN_BEHIND, 1, 0);
    }

    @Test
    void a_second_full_sync_before_the_replica_caught_up_is_recorded_as_a_retry_of_the_first() {
        log.observe("a", true, 100, 500, LATER);
        log.began("a", Reason.ASKED_FOR_EVERYTHING, 2, LATER);

        assertThat(log.syncs()).containsExactly(new Sync("a", Reason.FALLEN_BEHIND, 2, 2));
        assertThat(log.totals()).isEqualTo(new FullSyncLog.Totals(Map.of(Reason.FALLEN_BEHIND, 2L), 1));
    }

    @Test
    void a_full_sync_soon_after_the_replica_caught_up_increments_the_repeated_sync_counter() {
        log.observe("a", true, 100, 500, 0);
        log.observe("a", true, 500, 900, 0);
        log.began("a", Reason.PAST_THE_FORK, 2, 0);

        assertThat(log.syncs()).containsExactly(new Sync("a", Reason.PAST_THE_FORK, 1, 2));
        assertThat(log.totals().repeats()).isOne();
    }

    @Test
    void a_full_sync_long_after_the_replica_caught_up_does_not_increment_the_repeated_sync_counter() {
        log.began("a", Reason.UNKNOWN_HISTORY, 2, LATER);

        assertThat(log.syncs()).containsExactly(new Sync("a", Reason.UNKNOWN_HISTORY, 1, 2));
        assertThat(log.totals().repeats()).isZero();
    }

    @Test
    void the_entry_of_the_oldest_replica_is_dropped_when_the_log_is_full() {
        for (int i = 0; i < FullSyncLog.MAX_REPLICAS; i++) {
            log.began("other-" + i, Reason.NO_BACKLOG, 2, 0);
        }

        assertThat(log.syncs())
                .map(Sync::replica)
                .hasSize(FullSyncLog.MAX_REPLICAS)
                .doesNotContain("a");
    }
}
