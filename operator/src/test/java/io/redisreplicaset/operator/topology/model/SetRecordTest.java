package io.redisreplicaset.operator.topology.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.topology.SetFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SetRecordTest {
    private final SetFixture set = SetFixture.running(3);
    private final VoterGroup config = set.groupOf(0, 1, 2);

    @Test
    void an_uninitialized_set_has_no_voters() {
        SetRecord initial = SetRecord.initial("v1");

        assertThat(initial.groups()).isEmpty();
        assertThat(initial.isInitialized()).isFalse();
    }

    @Test
    void old_and_new_voters_both_vote_during_a_voter_change() {
        VoterGroup newer = set.groupOf(0, 1);

        SetRecord record = set.record.withVoters(config, Optional.of(newer));

        assertThat(record.groups()).isEqualTo(List.of(config, newer));
        assertThat(record.isVoter("disk-2")).isTrue();
    }

    @Test
    void during_bootstrap_the_pending_voters_are_the_only_voter_group() {
        SetRecord record = SetRecord.initial("v1").withVoters(VoterGroup.NONE, Optional.of(config));

        assertThat(record.groups()).isEqualTo(List.of(config));
    }

    @Test
    void a_reserved_epoch_is_kept_after_its_election_is_aborted() {
        SetRecord reserved =
                set.record.withAttempt(Optional.of(set.attempt(4, FailoverKind.FAILOVER, FailoverStage.FENCING)));

        SetRecord given = reserved.withAttempt(Optional.empty());

        assertThat(given.epoch()).isEqualTo(4);
        assertThat(given.targetedEpoch()).isEqualTo(1);
        assertThat(given.attempt()).isEmpty();
    }

    @Test
    void the_epoch_of_a_chosen_winner_is_kept_after_its_election_is_aborted() {
        Attempt attempt = set.attempt(4, FailoverKind.FAILOVER, FailoverStage.FENCING);

        SetRecord written = set.record
                .withAttempt(Optional.of(attempt))
                .withTarget(attempt.promoting(set.voter(1), config), 1)
                .withAttempt(Optional.empty());

        assertThat(written.targetedEpoch()).isEqualTo(4);
        assertThat(written.master()).contains(new MasterRecord(set.voter(0), 1));
    }

    @Test
    void recording_a_master_ends_the_election() {
        SetRecord begun =
                set.record.withAttempt(Optional.of(set.attempt(4, FailoverKind.FAILOVER, FailoverStage.FENCING)));

        SetRecord done = begun.withMaster(new MasterRecord(set.voter(1), 4), 1);

        assertThat(done.attempt()).isEmpty();
        assertThat(done.isMaster("cache-1")).isTrue();
        assertThat(done.targetedEpoch()).isEqualTo(4);
    }

    @Test
    void entering_the_promoting_stage_sets_winner_and_voters_and_keeps_the_other_fields() {
        Attempt attempt = set.attempt(4, FailoverKind.FAILOVER, FailoverStage.FENCING);

        Attempt promoting = attempt.promoting(set.voter(2), config);

        assertThat(promoting.stage()).isEqualTo(FailoverStage.PROMOTING);
        assertThat(promoting.target()).contains(set.voter(2));
        assertThat(promoting.votersToBe()).contains(config);
        assertThat(promoting.epoch()).isEqualTo(4);
        assertThat(promoting.coordinator()).isEqualTo(SetFixture.COORDINATOR);
        assertThat(promoting.startedAt()).isEqualTo(attempt.startedAt());
    }
}
