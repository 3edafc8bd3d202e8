package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.replication.SnapshotFraming;
import io.redisreplicaset.datanode.replication.master.ReplicaSession.Due;
import io.redisreplicaset.datanode.replication.master.ReplicaSession.Phase;
import org.junit.jupiter.api.Test;

final class ReplicaSessionTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long TIMEOUT = 60 * SECOND;
    private static final SnapshotFraming FROM_FILE = new SnapshotFraming.OfLength(1000);
    private static final SnapshotFraming WHILE_MADE = new SnapshotFraming.UntilMark("x".repeat(40));

    private long now = 5 * SECOND;

    private ReplicaSession waiting() {
        return ReplicaSession.awaitingSnapshot(true, now);
    }

    private Due due(ReplicaSession session, boolean isStuck) {
        return session.due(TIMEOUT, isStuck, now);
    }

    @Test
    void a_replica_is_online_immediately_after_a_partial_resync() {
        ReplicaSession session = ReplicaSession.resumed(now);
        assertThat(session.isOnline()).isTrue();
        assertThat(session.hasSnapshot()).isTrue();
        assertThat(session.infoState()).isEqualTo("online");
    }

    @Test
    void a_replica_waiting_for_a_snapshot_gets_a_keepalive_every_second() {
        ReplicaSession session = waiting();
        assertThat(due(session, false)).isEqualTo(Due.NOTHING);
        now += SECOND;
        assertThat(due(session, false)).isEqualTo(Due.SEND_KEEPALIVE);
        assertThat(due(session, false)).isEqualTo(Due.NOTHING);
        now += SECOND;
        assertThat(due(session, false)).isEqualTo(Due.SEND_KEEPALIVE);
    }

    @Test
    void a_replica_waiting_for_a_snapshot_never_times_out() {
        ReplicaSession session = waiting();
        now += 100 * TIMEOUT;
        assertThat(due(session, false)).isEqualTo(Due.SEND_KEEPALIVE);
    }

    @Test
    void a_replica_is_online_as_soon_as_a_disk_based_transfer_ends() {
        ReplicaSession session = waiting();
        assertThat(session.infoState()).isEqualTo("wait_bgsave");
        session.snapshotBegan(FROM_FILE, now);
        assertThat(session.infoState()).isEqualTo("send_bulk");
        assertThat(session.hasSnapshot()).isFalse();
        session.snapshotSent(now);
        assertThat(session.phase()).isEqualTo(Phase.ONLINE);
    }

    @Test
    void after_a_diskless_transfer_streaming_waits_for_the_first_ack() {
        ReplicaSession session = waiting();
        session.snapshotBegan(WHILE_MADE, now);
        assertThat(session.infoState()).isEqualTo("wait_bgsave");
        session.snapshotSent(now);
        assertThat(session.phase()).isEqualTo(Phase.AWAITING_ACK);
        assertThat(session.isOnline()).isFalse();
        assertThat(session.infoState()).isEqualTo("online");
        assertThat(session.acked(500, now)).isTrue();
        assertThat(session.isOnline()).isTrue();
        assertThat(session.acked(501, now)).isFalse();
    }

    @Test
    void out_of_order_snapshot_transitions_throw() {
        ReplicaSession session = waiting();
        assertThatThrownBy(() -> session.snapshotSent(now)).isInstanceOf(IllegalStateException.class);
        session.snapshotBegan(FROM_FILE, now);
        assertThatThrownBy(() -> session.snapshotBegan(FROM_FILE, now)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void a_transfer_that_makes_progress_never_times_out() {
        ReplicaSession session = waiting();
        session.snapshotBegan(FROM_FILE, now);
        for (int i = 0; i < 10; i++) {
            now += TIMEOUT - SECOND;
            assertThat(due(session, true)).isEqualTo(Due.NOTHING);
            session.progressed(now);
        }
    }

    @Test
    void a_stalled_transfer_times_out() {
        ReplicaSession session = waiting();
        session.snapshotBegan(FROM_FILE, now);
        now += TIMEOUT + 1;
        // No timeout while there is nothing to send: then the snapshot job is slow, not the replica.
        assertThat(due(session, false)).isEqualTo(Due.NOTHING);
        assertThat(due(session, true)).isEqualTo(Due.TIMED_OUT_IN_FULL_SYNC);
    }

    @Test
    void an_online_replica_without_acks_times_out() {
        ReplicaSession session = ReplicaSession.resumed(now);
        now += TIMEOUT;
        assertThat(due(session, false)).isEqualTo(Due.NOTHING);
        now += 1;
        assertThat(due(session, false)).isEqualTo(Due.TIMED_OUT_ONLINE);
    }

    @Test
    void keepalives_prevent_a_timeout_while_the_replica_loads() {
        ReplicaSession session = waiting();
        session.snapshotBegan(WHILE_MADE, now);
        session.snapshotSent(now);
        for (int i = 0; i < 10; i++) {
            now += TIMEOUT - SECOND;
            assertThat(due(session, false)).isEqualTo(Due.NOTHING);
            session.keepaliveReceived(now);
        }
    }

    @Test
    void a_legacy_sync_replica_cannot_time_out_before_its_first_ack() {
        ReplicaSession session = ReplicaSession.awaitingSnapshot(false, now);
        session.snapshotBegan(FROM_FILE, now);
        session.snapshotSent(now);
        now += 100 * TIMEOUT;
        assertThat(due(session, false)).isEqualTo(Due.NOTHING);
        assertThat(session.lagSeconds(now)).isZero();
        // After its first ack, a SYNC replica times out like any other.
        session.acked(1, now);
        now += TIMEOUT + 1;
        assertThat(due(session, false)).isEqualTo(Due.TIMED_OUT_ONLINE);
    }

    @Test
    void the_acked_offset_never_decreases() {
        ReplicaSession session = ReplicaSession.resumed(now);
        session.acked(100, now);
        session.acked(99, now);
        assertThat(session.ackedOffset()).isEqualTo(100);
    }

    @Test
    void lag_is_counted_in_whole_seconds_since_the_last_message() {
        ReplicaSession session = ReplicaSession.resumed(now);
        now += 2 * SECOND - 1;
        assertThat(session.lagSeconds(now)).isEqualTo(1);
        assertThat(session.isGood(1, now)).isTrue();
        now += 1;
        assertThat(session.isGood(1, now)).isFalse();
        session.keepaliveReceived(now);
        assertThat(session.isGood(1, now)).isTrue();
    }

    @Test
    void a_replica_awaiting_its_snapshot_does_not_count_for_min_replicas() {
        assertThat(waiting().isGood(10, now)).isFalse();
    }
}
