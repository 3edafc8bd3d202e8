package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.CommitNotice;
import org.junit.jupiter.api.Test;

final class CommitFeedTest {
    private final CommitFeed feed = new CommitFeed();

    @Test
    void the_first_commit_notice_is_capped_at_the_replica_offset() {
        assertThat(feed.next(100, 500, 400)).hasValue(100);
        assertThat(feed.next(500, 500, 500)).isEmpty();
    }

    @Test
    void an_async_master_sends_no_commit_notices() {
        feed.await(200);

        assertThat(feed.next(100, 500, CommitNotice.UNTRACKED)).isEmpty();
        assertThat(feed.boundary()).isEqualTo(500);
    }

    @Test
    void a_lagging_replica_gets_commit_notices_at_command_boundaries() {
        assertThat(feed.next(0, 500, 0)).hasValue(0);
        feed.await(300);

        assertThat(feed.next(450, 900, 800)).isEmpty();
        assertThat(feed.boundary()).isEqualTo(500);
        assertThat(feed.next(500, 1300, 1200)).hasValue(500);
        assertThat(feed.boundary()).isEqualTo(1300);
    }

    @Test
    void a_chained_replica_is_notified_when_commit_tracking_stops_or_starts() {
        assertThat(feed.next(100, 100, 100)).hasValue(100);

        assertThat(feed.next(100, 100, CommitNotice.UNTRACKED)).hasValue(CommitNotice.UNTRACKED);
        assertThat(feed.next(100, 200, 0)).hasValue(0);
    }
}
