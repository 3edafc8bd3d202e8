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
    void a_full_sync_before_catching_up_counts_as_a_retry_with_the_original_reason() {
        log.observe("a", true, 100, 500, LATER);
        log.began("a", Reason.ASKED_FOR_EVERYTHING, 2, LATER);

        assertThat(log.syncs()).containsExactly(new Sync("a", Reason.FALLEN_BEHIND, 2, 2));
        assertThat(log.totals()).isEqualTo(new FullSyncLog.Totals(Map.of(Reason.FALLEN_BEHIND, 2L), 1));
    }

    @Test
    void a_full_sync_soon_after_catching_up_counts_as_a_repeat() {
        log.observe("a", true, 100, 500, 0);
        log.observe("a", true, 500, 900, 0);
        log.began("a", Reason.PAST_THE_FORK, 2, 0);

        assertThat(log.syncs()).containsExactly(new Sync("a", Reason.PAST_THE_FORK, 1, 2));
        assertThat(log.totals().repeats()).isOne();
    }

    @Test
    void a_much_later_full_sync_does_not_count_as_a_repeat() {
        log.began("a", Reason.UNKNOWN_HISTORY, 2, LATER);

        assertThat(log.syncs()).containsExactly(new Sync("a", Reason.UNKNOWN_HISTORY, 1, 2));
        assertThat(log.totals().repeats()).isZero();
    }

    @Test
    void a_full_log_evicts_the_oldest_replica() {
        for (int i = 0; i < FullSyncLog.MAX_REPLICAS; i++) {
            log.began("other-" + i, Reason.NO_BACKLOG, 2, 0);
        }

        assertThat(log.syncs())
                .map(Sync::replica)
                .hasSize(FullSyncLog.MAX_REPLICAS)
                .doesNotContain("a");
    }
}
