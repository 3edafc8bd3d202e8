package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.CommitNotice;
import org.junit.jupiter.api.Test;

final class CommitFeedTest {
    private final CommitFeed feed = new CommitFeed();

    @Test
    void the_first_commit_offset_sent_to_a_replica_does_not_exceed_the_offset_of_that_replica() {
        assertThat(feed.next(100, 500, 400)).hasValue(100);
        assertThat(feed.next(500, 500, 500)).isEmpty();
    }

    @Test
    void a_master_with_async_durability_sends_no_commit_offsets_to_replicas() {
        feed.await(200);

        assertThat(feed.next(100, 500, CommitNotice.UNTRACKED)).isEmpty();
        assertThat(feed.boundary()).isEqualTo(500);
    }

    @Test
    void a_lagging_replica_is_sent_commit_offsets_only_between_commands() {
        assertThat(feed.next(0, 500, 0)).hasValue(0);
        feed.await(300);

        assertThat(feed.next(450, 900, 800)).isEmpty();
        assertThat(feed.boundary()).isEqualTo(500);
        assertThat(feed.next(500, 1300, 1200)).hasValue(500);
        assertThat(feed.boundary()).isEqualTo(1300);
    }

    @Test
    void a_sub_replica_is_notified_when_its_upstream_stops_or_starts_reporting_commit_offsets() {
        assertThat(feed.next(100, 100, 100)).hasValue(100);

        assertThat(feed.next(100, 100, CommitNotice.UNTRACKED)).hasValue(CommitNotice.UNTRACKED);
        assertThat(feed.next(100, 200, 0)).hasValue(0);
    }
}
