package io.redisreplicaset.datanode.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.replication.PsyncVerdict.FullSync;
import io.redisreplicaset.datanode.replication.PsyncVerdict.Reason;
import io.redisreplicaset.datanode.replication.PsyncVerdict.Resume;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Checks the statements of the Redis documentation on `PSYNC`, and their extension to several earlier ids.
final class ReplicationHistoryTest {
    private static final ReplicationId OURS = new ReplicationId("a".repeat(40));
    private static final ReplicationId BEFORE = new ReplicationId("b".repeat(40));
    private static final ReplicationId FOREIGN = new ReplicationId("c".repeat(40));
    private static final Optional<BacklogRange> BACKLOG = Optional.of(new BacklogRange(51, 200));
    /// A master that was promoted at offset 100. Its backlog holds bytes 51 to 200.
    private static final ReplicationHistory HISTORY =
            ReplicationHistory.startingWith(BEFORE).promotedAt(100, OURS);

    @Test
    void a_matching_id_and_offset_get_a_partial_resync() {
        assertThat(judge(OURS, 150)).isEqualTo(new Resume(150));
    }

    @Test
    void a_fully_caught_up_replica_gets_a_partial_resync() {
        assertThat(judge(OURS, 201)).isEqualTo(new Resume(201));
    }

    @Test
    void an_offset_ahead_of_the_master_gets_a_full_sync() {
        assertThat(judge(OURS, 202)).isEqualTo(new FullSync(Reason.AHEAD_OF_US));
    }

    @Test
    void the_first_backlog_offset_gets_a_partial_resync() {
        assertThat(judge(OURS, 51)).isEqualTo(new Resume(51));
    }

    @Test
    void an_offset_before_the_backlog_gets_a_full_sync() {
        assertThat(judge(OURS, 50)).isEqualTo(new FullSync(Reason.FALLEN_BEHIND));
    }

    @Test
    void the_previous_id_gets_a_partial_resync_up_to_the_promotion_offset() {
        assertThat(judge(BEFORE, 101)).isEqualTo(new Resume(101));
    }

    @Test
    void the_previous_id_past_the_promotion_offset_gets_a_full_sync() {
        assertThat(judge(BEFORE, 102)).isEqualTo(new FullSync(Reason.PAST_THE_FORK));
    }

    @Test
    void an_unknown_replication_id_gets_a_full_sync() {
        assertThat(judge(FOREIGN, 101)).isEqualTo(new FullSync(Reason.UNKNOWN_HISTORY));
    }

    @Test
    void an_id_from_several_promotions_ago_gets_a_partial_resync_up_to_its_promotion_offset() {
        ReplicationHistory thirdMaster = HISTORY.promotedAt(200, FOREIGN);

        assertThat(thirdMaster.decide(new PsyncRequest.Continue(BEFORE, 101), BACKLOG))
                .isEqualTo(new Resume(101));
        assertThat(thirdMaster.decide(new PsyncRequest.Continue(BEFORE, 102), BACKLOG))
                .isEqualTo(new FullSync(Reason.PAST_THE_FORK));
        assertThat(thirdMaster.id2()).contains(OURS);
        assertThat(thirdMaster.secondOffset()).isEqualTo(201);
    }

    @Test
    void a_replica_that_lagged_at_a_promotion_knows_the_real_fork() {
        ReplicationHistory third = laggingReplica().promotedAt(200, FOREIGN);

        assertThat(third.decide(new PsyncRequest.Continue(BEFORE, 101), BACKLOG))
                .isEqualTo(new Resume(101));
        assertThat(third.decide(new PsyncRequest.Continue(BEFORE, 102), BACKLOG))
                .isEqualTo(new FullSync(Reason.PAST_THE_FORK));
        assertThat(third.forksAfter(71).text()).isEqualTo(OURS.hex() + "=201," + BEFORE.hex() + "=101");
    }

    @Test
    void a_replica_that_leaves_the_stream_before_an_inherited_fork_shares_only_what_it_has() {
        assertThat(laggingReplica().promotedAt(80, FOREIGN).forkOf(BEFORE)).contains(81L);
        assertThat(laggingReplica().continuedUnder(FOREIGN, 80, Forks.NONE).forkOf(BEFORE))
                .contains(81L);
    }

    @Test
    void an_inherited_fork_survives_an_upstream_that_has_forgotten_it() {
        ReplicationHistory restarted = ReplicationHistory.startingWith(OURS).promotedAt(200, FOREIGN);

        ReplicationHistory replica = laggingReplica().continuedUnder(FOREIGN, 80, restarted.forksAfter(81));

        assertThat(replica.forkOf(BEFORE)).contains(101L);
        assertThat(replica.startOffset()).isEqualTo(201);
    }

    @Test
    void the_data_of_a_lagging_replica_contains_an_earlier_stream_only_as_far_as_it_has_come() {
        assertThat(laggingReplica().forksOfDataAt(80).offsetOf(BEFORE)).contains(81L);
        assertThat(laggingReplica().forksOfDataAt(200).offsetOf(BEFORE)).contains(101L);
    }

    @Test
    void inherited_forks_leave_the_second_offset_as_in_redis() {
        assertThat(laggingReplica().secondOffset()).isEqualTo(71);
    }

    private static ReplicationHistory laggingReplica() {
        return ReplicationHistory.startingWith(BEFORE).continuedUnder(OURS, 70, HISTORY.forksAfter(71));
    }

    @Test
    void the_oldest_replication_id_is_dropped_at_the_history_limit() {
        ReplicationHistory history = HISTORY;
        for (int i = 0; i < ReplicationHistory.MAX_FORKS; i++) {
            history = history.continuedUnder(new ReplicationId("%040x".formatted(i)), 200, Forks.NONE);
        }

        assertThat(history.decide(new PsyncRequest.Continue(OURS, 60), BACKLOG)).isEqualTo(new Resume(60));
        assertThat(history.decide(new PsyncRequest.Continue(BEFORE, 60), BACKLOG))
                .isEqualTo(new FullSync(Reason.UNKNOWN_HISTORY));
    }

    @Test
    void psync_without_a_replication_id_gets_a_full_sync() {
        assertThat(HISTORY.decide(new PsyncRequest.Full(), BACKLOG))
                .isEqualTo(new FullSync(Reason.ASKED_FOR_EVERYTHING));
    }

    @Test
    void without_a_backlog_every_replica_gets_a_full_sync() {
        assertThat(HISTORY.decide(new PsyncRequest.Continue(OURS, 150), Optional.empty()))
                .isEqualTo(new FullSync(Reason.NO_BACKLOG));
    }

    @Test
    void an_empty_backlog_allows_a_partial_resync_only_at_the_current_offset() {
        Optional<BacklogRange> empty = Optional.of(new BacklogRange(101, 100));

        assertThat(HISTORY.decide(new PsyncRequest.Continue(OURS, 101), empty)).isEqualTo(new Resume(101));
        assertThat(HISTORY.decide(new PsyncRequest.Continue(OURS, 100), empty))
                .isEqualTo(new FullSync(Reason.FALLEN_BEHIND));
    }

    @Test
    void a_partial_resync_under_a_new_replication_id_keeps_the_old_id_in_the_history() {
        ReplicationHistory replica = ReplicationHistory.startingWith(BEFORE).continuedUnder(OURS, 100, Forks.NONE);

        assertThat(replica).isEqualTo(HISTORY);
        assertThat(replica.continuedUnder(OURS, 150, Forks.NONE)).isSameAs(replica);
    }

    @Test
    void rejects_a_negative_promotion_offset() {
        assertThatThrownBy(() -> new ReplicationHistory.Fork(BEFORE, -1))
                .hasMessage("fork offset: expected 1 or more, got -1");
    }

    @Test
    void an_id_is_forty_hex_digits_in_either_case() {
        assertThat(new ReplicationId("AB".repeat(20)).hex()).isEqualTo("ab".repeat(20));
        assertThatThrownBy(() -> new ReplicationId("xyz"))
                .hasMessage("replication id: expected 40 hex digits, got 'xyz'");
        assertThatThrownBy(() -> new ReplicationId("g".repeat(40))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void rejects_an_invalid_backlog_range() {
        assertThatThrownBy(() -> new BacklogRange(10, 8))
                .hasMessage("backlog range: expected 1 <= first <= end + 1, got first 10, end 8");
        assertThatThrownBy(() -> new BacklogRange(0, 8)).isInstanceOf(IllegalArgumentException.class);
    }

    private static PsyncVerdict judge(ReplicationId id, long fromOffset) {
        return HISTORY.decide(new PsyncRequest.Continue(id, fromOffset), BACKLOG);
    }
}
