package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CoordinatorStateTest {
    private static final Instant NOW = SetFixture.NOW;

    private final SetFixture set = SetFixture.running(3);
    private final CoordinatorState fresh = CoordinatorState.fresh(SetFixture.COORDINATOR, NOW);

    private SetRecord attempting(long epoch, FailoverStage stage) {
        return set.record.withAttempt(Optional.of(set.attempt(epoch, FailoverKind.FAILOVER, stage)));
    }

    @Test
    void records_when_an_election_entered_its_current_stage() {
        CoordinatorState first = fresh.observing(attempting(2, FailoverStage.FENCING), NOW);
        CoordinatorState second = first.observing(attempting(2, FailoverStage.FENCING), NOW.plusSeconds(3));

        assertThat(second.attempt().orElseThrow().since()).isEqualTo(NOW);
    }

    @Test
    void a_new_stage_or_epoch_resets_the_election_stage_timer() {
        CoordinatorState first = fresh.observing(attempting(2, FailoverStage.FENCING), NOW);
        Instant later = NOW.plusSeconds(3);

        assertThat(first.observing(attempting(2, FailoverStage.PROMOTING), later)
                        .attempt()
                        .orElseThrow()
                        .since())
                .isEqualTo(later);
        assertThat(first.observing(attempting(3, FailoverStage.FENCING), later)
                        .attempt()
                        .orElseThrow()
                        .since())
                .isEqualTo(later);
        assertThat(first.observing(set.record, later).attempt()).isEmpty();
    }

    @Test
    void records_since_when_a_voter_change_is_uncommitted() {
        SetRecord waiting = set.record.withVoters(set.record.config(), Optional.of(set.groupOf(0, 1)));

        CoordinatorState memory = fresh.observing(waiting, NOW).observing(waiting, NOW.plusSeconds(3));

        assertThat(memory.unfinishedSince()).contains(NOW);
        assertThat(memory.observing(set.record, NOW.plusSeconds(4)).unfinishedSince())
                .isEmpty();
    }

    @Test
    void the_voter_change_timeout_restarts_with_each_new_master_epoch() {
        SetRecord waiting = set.record.withVoters(set.record.config(), Optional.of(set.groupOf(0, 1)));
        SetRecord next = waiting.withMaster(new MasterRecord(set.voter(0), 2), 2);

        CoordinatorState memory = fresh.observing(waiting, NOW).observing(next, NOW.plusSeconds(9));

        assertThat(memory.unfinishedSince()).contains(NOW.plusSeconds(9));
    }

    @Test
    void the_age_of_a_master_counts_from_when_it_was_first_observed() {
        CoordinatorState memory = fresh.observing(set.record, NOW).observing(set.record, NOW.plusSeconds(3));
        assertThat(memory.mastershipAge(NOW.plusSeconds(5))).isEqualTo(Duration.ofSeconds(5));

        SetRecord next = set.record.withMaster(new MasterRecord(set.voter(0), 2), 1);
        assertThat(memory.observing(next, NOW.plusSeconds(5)).mastershipAge(NOW.plusSeconds(6)))
                .isEqualTo(Duration.ofSeconds(1));
        assertThat(fresh.mastershipAge(NOW)).isZero();
    }

    @Test
    void the_backoff_doubles_with_each_failure_up_to_its_limit() {
        CoordinatorState memory = fresh;
        Duration expected = Deadlines.BACKOFF;
        for (int i = 0; i < 20; i++) {
            memory = memory.afterFailure(NOW);
            assertThat(memory.backOffUntil()).contains(NOW.plus(expected));
            expected = expected.multipliedBy(2).compareTo(Deadlines.BACKOFF_MAX) > 0
                    ? Deadlines.BACKOFF_MAX
                    : expected.multipliedBy(2);
        }
    }

    @Test
    void the_backoff_ends_at_its_deadline() {
        CoordinatorState memory = fresh.afterFailure(NOW);

        assertThat(memory.isBackingOff(NOW.plus(Deadlines.BACKOFF).minusMillis(1)))
                .isTrue();
        assertThat(memory.isBackingOff(NOW.plus(Deadlines.BACKOFF))).isFalse();
    }

    @Test
    void a_successful_election_resets_the_failure_count() {
        CoordinatorState memory = fresh.afterFailure(NOW).afterFailure(NOW).afterSuccess();

        assertThat(memory.failures()).isZero();
        assertThat(memory.isBackingOff(NOW)).isFalse();
    }

    @Test
    void an_operator_process_owns_only_the_elections_that_it_started() {
        assertThat(fresh.owns(set.attempt(2, FailoverKind.FAILOVER, FailoverStage.FENCING)))
                .isTrue();
        assertThat(CoordinatorState.fresh("operator/2", NOW)
                        .owns(set.attempt(2, FailoverKind.FAILOVER, FailoverStage.FENCING)))
                .isFalse();
    }
}
