package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.master.SnapshotSharing.Policy;
import io.redisreplicaset.datanode.replication.master.SnapshotSharing.Waiting;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SnapshotSharingTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Policy WHILE_WRITTEN = new Policy(true, 5 * SECOND, 0);
    private static final Policy WHEN_WHOLE = new Policy(false, 5 * SECOND, 0);

    private static Waiting modern(long since) {
        return new Waiting(true, since);
    }

    private static Waiting old(long since) {
        return new Waiting(false, since);
    }

    @Test
    void no_snapshot_starts_without_a_waiting_replica() {
        assertThat(SnapshotSharing.isDue(List.of(), 0, WHEN_WHOLE, 100 * SECOND))
                .isFalse();
    }

    @Test
    void a_snapshot_that_is_sent_while_it_is_written_waits_for_others_to_come() {
        List<Waiting> first = List.of(modern(0));
        assertThat(SnapshotSharing.isDue(first, 0, WHILE_WRITTEN, 5 * SECOND - 1))
                .isFalse();
        assertThat(SnapshotSharing.isDue(first, 0, WHILE_WRITTEN, 5 * SECOND)).isTrue();
    }

    @Test
    void the_first_waiting_replica_sets_the_time() {
        List<Waiting> waiting = List.of(modern(4 * SECOND), modern(0));
        assertThat(SnapshotSharing.isDue(waiting, 0, WHILE_WRITTEN, 5 * SECOND)).isTrue();
    }

    @Test
    void enough_replicas_need_not_wait() {
        Policy two = new Policy(true, 3600 * SECOND, 2);
        assertThat(SnapshotSharing.isDue(List.of(modern(0)), 0, two, SECOND)).isFalse();
        assertThat(SnapshotSharing.isDue(List.of(modern(0), modern(0)), 0, two, SECOND))
                .isTrue();
    }

    @Test
    void a_disk_based_sync_starts_without_delay() {
        assertThat(SnapshotSharing.isDue(List.of(modern(0)), 0, WHEN_WHOLE, 0)).isTrue();
        assertThat(SnapshotSharing.isDue(List.of(modern(0), old(0)), 0, WHILE_WRITTEN, 0))
                .isTrue();
    }

    @Test
    void each_gets_it_in_the_way_that_it_can_take() {
        assertThat(WHILE_WRITTEN.isSentWhileWritten(true)).isTrue();
        assertThat(WHILE_WRITTEN.isSentWhileWritten(false)).isFalse();
        assertThat(WHEN_WHOLE.isSentWhileWritten(true)).isFalse();
    }

    @Test
    void slow_replicas_keep_no_more_than_two_files() {
        List<Waiting> waiting = List.of(old(0));
        assertThat(SnapshotSharing.isDue(waiting, 1, WHILE_WRITTEN, 100 * SECOND))
                .isTrue();
        assertThat(SnapshotSharing.isDue(waiting, 2, WHILE_WRITTEN, 100 * SECOND))
                .isFalse();
        assertThat(SnapshotSharing.mayJoin(2)).isFalse();
    }
}
