package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests the completion of a failover attempt once its target has become master.
final class CompletionTest {
    private static final long EPOCH = 2;

    private static SetFixture promoted(FailoverKind kind, String coordinator, int target) {
        SetFixture set = SetFixture.running(3);
        Attempt bare =
                set.attempt(EPOCH, kind, FailoverStage.FENCING).promoting(set.voter(target), set.record.config());
        Attempt open = new Attempt(
                bare.epoch(),
                coordinator,
                bare.kind(),
                bare.stage(),
                bare.from(),
                bare.target(),
                bare.votersToBe(),
                "a test",
                700,
                bare.startedAt());
        set.record(record -> record.withTarget(open, 1));
        for (int i = 0; i < 3; i++) {
            set.node(i).promised(EPOCH);
        }
        set.node(target).asMaster(EPOCH, set.record.config());
        set.node(target).label = Optional.of(NodeRole.REPLICA);
        return set.later(Duration.ofMillis(40));
    }

    private static SetFixture promoted(FailoverKind kind) {
        return promoted(kind, SetFixture.COORDINATOR, 1);
    }

    @Test
    void completing_a_failover_records_the_new_master_and_ends_the_election() {
        SetRecord saved = StepUnderTest.of(promoted(FailoverKind.FAILOVER)).requireSaved();

        assertThat(saved.master())
                .contains(new MasterRecord(promoted(FailoverKind.FAILOVER).voter(1), EPOCH));
        assertThat(saved.attempt()).isEmpty();
        assertThat(saved.failovers()).isEqualTo(1);
    }

    @Test
    void a_set_is_degraded_right_after_a_failover() {
        assertThat(StepUnderTest.of(promoted(FailoverKind.FAILOVER)).step().phase())
                .isEqualTo(Phase.DEGRADED);
        assertThat(StepUnderTest.of(promoted(FailoverKind.SWITCHOVER)).step().phase())
                .isEqualTo(Phase.SWITCHING_OVER);
    }

    @Test
    void completing_a_failover_repoints_all_other_nodes_to_the_new_master() {
        assertThat(StepUnderTest.of(promoted(FailoverKind.FAILOVER)).all(Action.Follow.class))
                .containsExactly(
                        new Action.Follow("cache-0", EPOCH, "cache-1", SetFixture.address(1)),
                        new Action.Follow("cache-2", EPOCH, "cache-1", SetFixture.address(1)));
    }

    @Test
    void the_master_label_moves_from_the_old_master_to_the_new_one() {
        assertThat(StepUnderTest.of(promoted(FailoverKind.FAILOVER)).all(Action.Label.class))
                .containsExactly(
                        new Action.Label("cache-0", NodeRole.FENCED), new Action.Label("cache-1", NodeRole.MASTER));
    }

    @Test
    void completing_the_failover_of_another_operator_also_routes_the_clients() {
        SetFixture set =
                promoted(FailoverKind.FAILOVER, "operator/0", 1).clientsRoutedTo("cache-0", Duration.ofHours(1));

        assertThat(StepUnderTest.of(set).all(Action.RouteClients.class))
                .containsExactly(new Action.RouteClients("cache-1", EPOCH));
    }

    @Test
    void reports_the_duration_since_the_master_was_last_seen() {
        SetRecord saved = StepUnderTest.of(promoted(FailoverKind.FAILOVER)).requireSaved();

        assertThat(saved.lastFailover())
                .contains(new LastFailover(
                        Optional.of("cache-0"), "cache-1", "a test", 700, 740, SetFixture.NOW.plusMillis(40)));
    }

    @Test
    void the_duration_of_another_operators_failover_is_computed_from_data_node_timings() {
        SetFixture set = promoted(FailoverKind.FAILOVER, "operator/0", 1);
        set.node(1).timing = new NodeStatus.Timing(1, 9_000, 1_000);
        set.node(2).timing = new NodeStatus.Timing(EPOCH, 10, -1);

        // The report is 40 ms old.
        assertThat(totalMillis(set)).isEqualTo(9_000 + 40 - 1_000);
    }

    @Test
    void the_duration_of_another_operators_failover_is_unknown_if_no_node_reports_timing() {
        SetFixture set = promoted(FailoverKind.FAILOVER, "operator/0", 1);
        set.node(1).timing = NodeStatus.Timing.NONE;
        set.node(2).timing = NodeStatus.Timing.NONE;

        assertThat(totalMillis(set)).isEqualTo(LastFailover.UNKNOWN);
        assertThat(totalMillis(promoted(FailoverKind.SWITCHOVER, "operator/0", 1)))
                .isEqualTo(LastFailover.UNKNOWN);
    }

    @Test
    void an_api_server_outage_after_promotion_is_excluded_from_the_failover_duration() {
        SetFixture set = promoted(FailoverKind.FAILOVER).later(Duration.ofSeconds(30));
        set.node(1).askedAt = set.now;
        set.node(1).timing = new NodeStatus.Timing(1, 30_740, 30_000);

        assertThat(totalMillis(set)).isEqualTo(740);
    }

    private static long totalMillis(SetFixture set) {
        return StepUnderTest.of(set).requireSaved().lastFailover().orElseThrow().totalMillis();
    }

    @Test
    void each_kind_of_election_emits_its_own_completion_event() {
        assertThat(StepUnderTest.of(promoted(FailoverKind.FAILOVER)).events())
                .contains(Reason.FAILOVER_COMPLETED)
                .doesNotContain(Reason.SWITCHOVER_COMPLETED);
        assertThat(StepUnderTest.of(promoted(FailoverKind.SWITCHOVER)).events()).contains(Reason.SWITCHOVER_COMPLETED);
        assertThat(StepUnderTest.of(promoted(FailoverKind.BOOTSTRAP)).events()).contains(Reason.MASTER_ELECTED);
    }

    @Test
    void a_switchover_that_reelects_the_old_master_is_reported_as_failed() {
        assertThat(StepUnderTest.of(promoted(FailoverKind.SWITCHOVER, SetFixture.COORDINATOR, 0))
                        .events())
                .contains(Reason.SWITCHOVER_FAILED);
    }

    @Test
    void a_voter_change_does_not_count_as_a_failover() {
        StepUnderTest step = StepUnderTest.of(promoted(FailoverKind.VOTERS, SetFixture.COORDINATOR, 0));

        assertThat(step.requireSaved().failovers()).isZero();
        assertThat(step.requireSaved().lastFailover()).isEmpty();
        assertThat(step.events()).doesNotContain(Reason.FAILOVER_COMPLETED);
    }

    @Test
    void a_bootstrap_does_not_count_as_a_failover() {
        StepUnderTest step = StepUnderTest.of(promoted(FailoverKind.BOOTSTRAP));

        assertThat(step.requireSaved().failovers()).isZero();
        assertThat(step.requireSaved().lastFailover()).isEmpty();
    }

    @Test
    void a_successful_election_resets_the_backoff() {
        SetFixture set = promoted(FailoverKind.FAILOVER);
        CoordinatorState failed = StepUnderTest.watching(set).afterFailure(SetFixture.NOW);

        assertThat(StepUnderTest.of(set, failed).step().memory().failures()).isZero();
    }
}
