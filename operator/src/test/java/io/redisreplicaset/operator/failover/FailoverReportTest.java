package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterSign;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests the start time of a failover, and that it is counted once regardless of which coordinator records it.
final class FailoverReportTest {
    private static final long EPOCH = 2;

    private final SetFixture set = SetFixture.running(3);
    private final CoordinatorState justStarted = CoordinatorState.fresh(SetFixture.COORDINATOR, SetFixture.NOW);

    @Test
    void a_set_resuming_from_hibernation_is_neither_degraded_nor_blocked_while_its_nodes_start() {
        SetFixture asleep = SetFixture.running(3).without(0).without(1).without(2);
        asleep.hibernated = true;
        CoordinatorState memory = StepUnderTest.of(asleep).step().memory();
        asleep.hibernated = false;
        SetFixture starting = SetFixture.running(3).with(0, NodeFixture::startedAgain);
        for (int ordinal : List.of(1, 2)) {
            starting.node(ordinal).silent().seenSince = starting.now;
        }

        for (SetFixture waking : List.of(asleep, starting)) {
            StepUnderTest step = StepUnderTest.of(waking, memory);
            assertThat(step.step().phase()).isEqualTo(Phase.CREATING);
            assertThat(step.events()).noneMatch(reason -> reason.severity() == Reason.Severity.WARNING);
        }

        starting.later(Deadlines.WAKING);
        starting.node(0).askedAt = starting.now;
        assertThat(StepUnderTest.of(starting, memory).step().phase()).isEqualTo(Phase.BLOCKED);
    }

    @Test
    void a_new_operator_gets_the_downtime_of_a_restarted_master_from_the_replicas() {
        restartMaster(new NodeStatus.Timing(1, 18_000, -1));

        assertThat(begun(justStarted).detectMillis()).isEqualTo(18_000);
    }

    @Test
    void downtime_counts_from_the_operators_last_poll_if_no_replica_saw_the_master() {
        restartMaster(NodeStatus.Timing.NONE);
        MasterSign polled = new MasterSign(1, SetFixture.NOW.minusSeconds(7));

        assertThat(begun(justStarted.withMasterSign(Optional.of(polled))).detectMillis())
                .isEqualTo(7_000);
    }

    @Test
    void the_failover_duration_is_unknown_if_all_replicas_started_after_the_master_died() {
        set.with(0, NodeFixture::silent);
        set.node(1).reportsPeer(0, false, -1).linkStatus = LinkStatus.DOWN;
        set.node(2).reportsPeer(0, false, -1).linkStatus = LinkStatus.DOWN;

        assertThat(begun(justStarted).detectMillis()).isEqualTo(LastFailover.UNKNOWN);

        StepUnderTest completed = completionOf(begun(justStarted));
        assertThat(completed.requireSaved().lastFailover().orElseThrow().totalMillis())
                .isEqualTo(LastFailover.UNKNOWN);
        assertThat(completed
                        .all(Action.SaveRecord.class)
                        .getFirst()
                        .events()
                        .getFirst()
                        .message())
                .contains("an unknown time");
    }

    @Test
    void resuming_from_hibernation_does_not_count_as_a_failover() {
        SetFixture asleep = SetFixture.running(3).without(0).without(1).without(2);
        asleep.hibernated = true;
        CoordinatorState memory = StepUnderTest.of(asleep).step().memory();
        asleep.hibernated = false;
        assertThat(StepUnderTest.of(asleep, memory).events()).doesNotContain(Reason.MASTER_SUSPECTED);
        restartMaster(NodeStatus.Timing.NONE);
        assertThat(StepUnderTest.of(set, memory).events()).isEmpty();

        StepUnderTest completed = completionOf(begun(memory));

        assertThat(completed.requireSaved().failovers()).isZero();
        assertThat(completed.requireSaved().lastFailover()).isEmpty();
        assertThat(completed.events()).contains(Reason.MASTER_ELECTED).doesNotContain(Reason.FAILOVER_COMPLETED);
    }

    @Test
    void a_promotion_after_its_election_was_aborted_counts_as_one_failover() {
        CoordinatorState witness = closeAndPromote(FailoverKind.FAILOVER, 1);

        for (CoordinatorState memory : List.of(witness, justStarted)) {
            StepUnderTest step = StepUnderTest.of(set, memory);
            assertThat(step.requireSaved().failovers()).isEqualTo(1);
            assertThat(step.events()).containsExactly(Reason.FAILOVER_COMPLETED);
        }
        set.record = StepUnderTest.of(set, witness).requireSaved();
        assertThat(StepUnderTest.of(set, witness).events()).doesNotContain(Reason.FAILOVER_COMPLETED);
    }

    @Test
    void a_switchover_that_completes_after_its_abort_is_still_reported_as_a_switchover() {
        CoordinatorState witness = closeAndPromote(FailoverKind.SWITCHOVER, 1);

        assertThat(StepUnderTest.of(set, witness).events()).containsExactly(Reason.SWITCHOVER_COMPLETED);
    }

    @Test
    void a_voter_change_that_completes_after_its_abort_does_not_count_as_a_failover() {
        CoordinatorState witness = closeAndPromote(FailoverKind.VOTERS, 0);

        assertThat(StepUnderTest.of(set, witness).requireSaved().failovers()).isZero();
        assertThat(StepUnderTest.of(set, justStarted).requireSaved().failovers())
                .isZero();
    }

    private void restartMaster(NodeStatus.Timing ofReplicas) {
        set.with(0, NodeFixture::startedAgain);
        set.node(1).timing = ofReplicas;
        set.node(2).timing = ofReplicas;
    }

    private Attempt begun(CoordinatorState memory) {
        return StepUnderTest.of(set, memory).requireSaved().attempt().orElseThrow();
    }

    private StepUnderTest completionOf(Attempt attempt) {
        promote(attempt, 1);
        return StepUnderTest.of(set);
    }

    /// @return the state of a coordinator that saw the attempt while it was open
    private CoordinatorState closeAndPromote(FailoverKind kind, int target) {
        promote(set.attempt(EPOCH, kind, FailoverStage.FENCING), target);
        CoordinatorState witness = StepUnderTest.watching(set);
        set.record(record -> record.withAttempt(Optional.empty()));
        return witness;
    }

    private void promote(Attempt attempt, int target) {
        SetRecord reserved = set.record.withAttempt(Optional.of(attempt));
        set.record = reserved.withTarget(attempt.promoting(set.voter(target), reserved.config()), 1);
        for (int i = 0; i < 3; i++) {
            set.node(i).promised(EPOCH);
        }
        set.node(target).asMaster(EPOCH, reserved.config());
    }
}
