package io.redisreplicaset.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.failover.CoordinatorState;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.telemetry.OperatorMetrics.FailoverFigures;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AttemptEndTest {
    private static final Voter OLD = new Voter("disk-0", "cache-0");
    private static final Voter NEW = new Voter("disk-1", "cache-1");
    private static final SetRecord AT_REST = SetRecord.initial("1");

    @Test
    void starting_an_election_records_no_failover_metric() {
        assertThat(AttemptEnd.between(AT_REST, open(FailoverKind.FAILOVER))).isEmpty();
    }

    @Test
    void a_status_write_during_an_election_records_no_failover_metric() {
        SetRecord open = open(FailoverKind.FAILOVER);

        assertThat(AttemptEnd.between(open, open.withUpdatingTo(Optional.of("abc"))))
                .isEmpty();
    }

    @Test
    void a_completed_failover_is_recorded_with_its_durations() {
        SetRecord done = open(FailoverKind.FAILOVER)
                .withMaster(new MasterRecord(NEW, 7), 1)
                .withLastFailover(new LastFailover(
                        Optional.of("cache-0"), "cache-1", "it does not answer", 40, 180, Instant.EPOCH));

        assertThat(AttemptEnd.between(open(FailoverKind.FAILOVER), done))
                .contains(new FailoverFigures("failover", "completed", Duration.ofMillis(40), Duration.ofMillis(180)));
    }

    @Test
    void an_election_that_ends_without_a_new_master_is_recorded_as_aborted() {
        SetRecord closed = open(FailoverKind.SWITCHOVER).withAttempt(Optional.empty());

        assertThat(AttemptEnd.between(open(FailoverKind.SWITCHOVER), closed))
                .contains(new FailoverFigures("switchover", "aborted", Duration.ZERO, Duration.ZERO));
    }

    @Test
    void a_voter_change_is_recorded_under_its_own_kind_without_durations() {
        SetRecord done = open(FailoverKind.VOTERS).withMaster(new MasterRecord(OLD, 7), 1);

        assertThat(AttemptEnd.between(open(FailoverKind.VOTERS), done))
                .contains(new FailoverFigures("voters", "completed", Duration.ZERO, Duration.ZERO));
    }

    @Test
    void a_promotion_after_an_aborted_election_is_recorded_as_completed_once() {
        SetRecord open = open(FailoverKind.FAILOVER);
        SetRecord closed = open.withAttempt(Optional.empty());
        SetRecord done = closed.withMaster(new MasterRecord(NEW, 7), 1)
                .withLastFailover(new LastFailover(Optional.of("cache-0"), "cache-1", "late", 40, 180, Instant.EPOCH));
        FailoverStep step = new FailoverStep(
                List.of(new Action.SaveRecord("1", done, List.of())),
                CoordinatorState.fresh("operator", Instant.EPOCH),
                Phase.RUNNING,
                "");

        assertThat(AttemptEnd.afterClosing(closed, step))
                .contains(new FailoverFigures("failover", "completed", Duration.ofMillis(40), Duration.ofMillis(180)));
        assertThat(AttemptEnd.afterClosing(open, step)).isEmpty();
    }

    private static SetRecord open(FailoverKind kind) {
        return AT_REST.withAttempt(Optional.of(new Attempt(
                7,
                "operator",
                kind,
                FailoverStage.FENCING,
                Optional.of(OLD),
                Optional.empty(),
                Optional.empty(),
                "it does not answer",
                40,
                Instant.EPOCH)));
    }
}
