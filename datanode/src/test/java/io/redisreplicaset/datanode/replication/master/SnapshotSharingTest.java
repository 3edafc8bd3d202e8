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
    void a_diskless_sync_waits_for_the_configured_delay() {
        List<Waiting> first = List.of(modern(0));
        assertThat(SnapshotSharing.isDue(first, 0, WHILE_WRITTEN, 5 * SECOND - 1))
                .isFalse();
        assertThat(SnapshotSharing.isDue(first, 0, WHILE_WRITTEN, 5 * SECOND)).isTrue();
    }

    @Test
    void the_sync_delay_counts_from_the_first_waiting_replica() {
        List<Waiting> waiting = List.of(modern(4 * SECOND), modern(0));
        assertThat(SnapshotSharing.isDue(waiting, 0, WHILE_WRITTEN, 5 * SECOND)).isTrue();
    }

    @Test
    void reaching_diskless_sync_max_replicas_skips_the_delay() {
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
    void diskless_transfer_requires_both_the_setting_and_eof_capability() {
        assertThat(WHILE_WRITTEN.isSentWhileWritten(true)).isTrue();
        assertThat(WHILE_WRITTEN.isSentWhileWritten(false)).isFalse();
        assertThat(WHEN_WHOLE.isSentWhileWritten(true)).isFalse();
    }

    @Test
    void no_new_snapshot_starts_while_two_are_still_being_sent() {
        List<Waiting> waiting = List.of(old(0));
        assertThat(SnapshotSharing.isDue(waiting, 1, WHILE_WRITTEN, 100 * SECOND))
                .isTrue();
        assertThat(SnapshotSharing.isDue(waiting, 2, WHILE_WRITTEN, 100 * SECOND))
                .isFalse();
        assertThat(SnapshotSharing.mayJoin(2)).isFalse();
    }
}
