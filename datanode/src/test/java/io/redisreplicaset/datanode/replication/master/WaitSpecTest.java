package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.SnapshotFraming;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Each test checks one statement of the Redis documentation on which replicas count for WAIT and
/// `min-replicas-to-write`.
final class WaitSpecTest {
    private static final long SECOND = 1_000_000_000L;

    private long now = 5 * SECOND;

    private ReplicaSession at(long offset) {
        ReplicaSession session = ReplicaSession.resumed(now);
        session.acked(offset, now);
        return session;
    }

    @Test
    void counts_replicas_that_acked_at_least_the_write_offset() {
        List<ReplicaSession> replicas = List.of(at(99), at(100), at(101));
        assertThat(AckLedger.countAcked(replicas, 100)).isEqualTo(2);
    }

    @Test
    void every_replica_counts_for_a_client_without_writes() {
        assertThat(AckLedger.countAcked(List.of(at(0), at(7)), 0)).isEqualTo(2);
    }

    @Test
    void without_replicas_the_count_is_zero() {
        assertThat(AckLedger.countAcked(List.of(), 0)).isZero();
        assertThat(AckLedger.countGood(List.of(), 10, now)).isZero();
    }

    @Test
    void a_replica_in_full_sync_is_not_counted() {
        ReplicaSession waiting = ReplicaSession.awaitingSnapshot(true, now);
        ReplicaSession unconfirmed = ReplicaSession.awaitingSnapshot(true, now);
        unconfirmed.snapshotBegan(new SnapshotFraming.UntilMark("x".repeat(40)), now);
        unconfirmed.snapshotSent(now);
        assertThat(AckLedger.countAcked(List.of(waiting, unconfirmed), 0)).isZero();
    }

    @Test
    void good_replicas_are_those_within_the_max_lag() {
        ReplicaSession old = at(1);
        now += 3 * SECOND;
        ReplicaSession fresh = at(1);
        assertThat(AckLedger.countGood(List.of(old, fresh), 2, now)).isEqualTo(1);
        assertThat(AckLedger.countGood(List.of(old, fresh), 3, now)).isEqualTo(2);
    }
}
