package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.CpuStatus;
import io.redisreplicaset.operator.topology.model.CpuStatus.WarmUp;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.plan.EpochChangeRequest;
import io.redisreplicaset.operator.topology.plan.SwitchoverTargets;
import io.redisreplicaset.operator.topology.plan.TopologyPlanner;
import io.redisreplicaset.operator.topology.plan.WarmUpWait;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests which promotions wait for the JIT warm-up of the next master.
final class WarmUpWaitTest {
    private static final String UPDATE = "rolling update of the master's node";
    private static final CpuStatus PRIMING_WITH_LIMIT = new CpuStatus(500, false, WarmUp.PRIMING);

    /// A rolling update with only the master left, whose replicas started `age` ago.
    private static SetFixture updating(WarmUp stage, Duration age) {
        SetFixture set = SetFixture.running(3).record(record -> record.withUpdatingTo(Optional.of("r2")));
        set.revision = "r2";
        for (int i = 1; i < 3; i++) {
            set.node(i).revision = "r2";
            set.node(i).cpu = new CpuStatus(0, false, stage);
            set.node(i).seenSince = set.now.minus(age);
        }
        return set;
    }

    private static SetFixture waitingUpdate() {
        return updating(WarmUp.OPTIMIZING, Duration.ofMinutes(1));
    }

    /// A new set whose data nodes started `age` ago.
    private static SetFixture created(CpuStatus cpu, Duration age) {
        SetFixture set = SetFixture.newlyCreated(3);
        for (int i = 0; i < 3; i++) {
            set.node(i).cpu = cpu;
            set.node(i).seenSince = set.now.minus(age);
        }
        return set;
    }

    private static Optional<String> switchoverReason(SetFixture set) {
        ClusterView view = set.view();
        return TopologyPlanner.plan(view, view.observed().nodes().getFirst())
                .request()
                .map(EpochChangeRequest::reason);
    }

    private static Optional<FailoverKind> begun(SetFixture set) {
        return StepUnderTest.of(set).saved().flatMap(SetRecord::attempt).map(Attempt::kind);
    }

    // ------------------------------------------------------------------ rolling update

    @ParameterizedTest
    @EnumSource(names = {"PRIMING", "OPTIMIZING"})
    void an_update_waits_for_a_warming_successor_and_reports_why(WarmUp stage) {
        SetFixture set = updating(stage, Duration.ofMinutes(1));
        String why = "the switchover waits up to 5 minutes for a replica to finish its JIT warm-up";

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(switchoverReason(set)).isEmpty();
        assertThat(step.saved()).isEmpty();
        assertThat(step.all(Action.Emit.class)).containsExactly(Action.emit(Reason.WARM_UP_AWAITED, why, "cache-0"));
        assertThat(step.step().phase()).isEqualTo(Phase.UPDATING);
        assertThat(step.step().phaseReason()).isEqualTo("3 of 3 nodes serve, updating to r2; " + why);
    }

    @Test
    void an_update_prefers_a_warm_replica_and_does_not_wait_for_the_other() {
        SetFixture set = waitingUpdate().with(2, node -> node.cpu = CpuStatus.NONE);

        assertThat(SwitchoverTargets.best(set.view())).contains(set.voter(2));
        assertThat(switchoverReason(set)).contains(UPDATE);
    }

    @Test
    void an_update_stops_waiting_at_the_deadline() {
        assertThat(switchoverReason(updating(WarmUp.PRIMING, Deadlines.WARM_UP.minusSeconds(1))))
                .isEmpty();
        assertThat(switchoverReason(updating(WarmUp.PRIMING, Deadlines.WARM_UP)))
                .contains(UPDATE);
    }

    @Test
    void an_update_does_not_wait_for_a_release_that_reports_no_warm_up() {
        assertThat(switchoverReason(updating(WarmUp.NONE, Duration.ofMinutes(1))))
                .contains(UPDATE);
    }

    @Test
    void an_update_replaces_the_next_replica_while_the_previous_one_warms_up() {
        StepUnderTest step = StepUnderTest.of(waitingUpdate().with(1, node -> node.revision = SetFixture.REVISION));

        assertThat(step.all(Action.DeleteNode.class))
                .extracting(Action.DeleteNode::node)
                .containsExactly("cache-1");
        assertThat(step.step().phaseReason()).doesNotContain("warm-up");
    }

    @Test
    void an_update_that_another_replica_holds_up_does_not_blame_the_warm_up() {
        StepUnderTest step = StepUnderTest.of(waitingUpdate().killed(2));

        assertThat(step.step().phaseReason()).isEqualTo("2 of 3 nodes serve, updating to r2");
    }

    @Test
    void an_update_does_not_wait_while_the_master_is_full() {
        SetFixture set = waitingUpdate();
        NodeStatus.MemoryBudget full = new NodeStatus.MemoryBudget(0, 256L << 20, "noeviction", true);
        set.node(0).memory = new NodeStatus.Memory(100L << 20, 100L << 20, Optional.of(full));

        assertThat(switchoverReason(set)).contains(UPDATE);
    }

    // ------------------------------------------------------------------ promotions that never wait

    @Test
    void a_drain_does_not_wait() {
        SetFixture set = waitingUpdate();
        set.hosts = new KubernetesNodes(Map.of(), Map.of("cache-0", "h0 is cordoned"), Map.of());

        assertThat(switchoverReason(set)).contains("cache-0 must leave its Kubernetes node: h0 is cordoned");
    }

    @Test
    void a_requested_switchover_does_not_wait() {
        SetFixture set = waitingUpdate();
        set.switchoverTo = Optional.of("cache-2");

        assertThat(switchoverReason(set)).contains("asked for by switchover-to");
    }

    @Test
    void a_deleted_master_does_not_wait() {
        SetFixture set = waitingUpdate().with(0, node -> node.deleting = true);

        assertThat(switchoverReason(set)).contains("cache-0 is shutting down");
        assertThat(StepUnderTest.of(set).all(Action.Emit.class))
                .noneMatch(event -> event.reason() == Reason.WARM_UP_AWAITED);
    }

    @Test
    void a_failover_does_not_wait() {
        assertThat(begun(waitingUpdate().killed(0))).contains(FailoverKind.FAILOVER);
    }

    // ------------------------------------------------------------------ first election

    @Test
    void the_first_election_waits_for_a_priming_master_with_a_cpu_limit_and_reports_why() {
        SetFixture set = created(PRIMING_WITH_LIMIT, Deadlines.FIRST_WARM_UP.minusSeconds(1));

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.saved()).isEmpty();
        assertThat(step.step().phase()).isEqualTo(Phase.CREATING);
        assertThat(step.step().phaseReason()).contains("bootstrap waits for the JIT warm-up of cache-0");
        assertThat(step.wakesAt()).isBeforeOrEqualTo(set.now.plus(Deadlines.COMMAND_RETRY));
    }

    @Test
    void the_first_election_stops_waiting_at_the_deadline() {
        assertThat(begun(created(PRIMING_WITH_LIMIT, Deadlines.FIRST_WARM_UP))).contains(FailoverKind.BOOTSTRAP);
    }

    @ParameterizedTest
    @CsvSource({"0, PRIMING", "500, OPTIMIZING", "500, NONE"})
    void the_first_election_does_not_wait_without_a_cpu_limit_or_after_priming(long millicores, WarmUp stage) {
        SetFixture set = created(new CpuStatus(millicores, false, stage), Duration.ofSeconds(1));

        assertThat(begun(set)).contains(FailoverKind.BOOTSTRAP);
    }

    @Test
    void the_first_election_does_not_wait_in_a_set_that_has_or_had_data() {
        SetFixture restored = created(PRIMING_WITH_LIMIT, Duration.ofSeconds(1));
        restored.node(0).empty = false;
        SetFixture emptied = created(PRIMING_WITH_LIMIT, Duration.ofSeconds(1));
        emptied.record = SetFixture.running(3).record;

        assertThat(WarmUpWait.ofFirstMaster(restored.view(), restored.voter(0))).isEmpty();
        assertThat(WarmUpWait.ofFirstMaster(emptied.view(), emptied.voter(0))).isEmpty();
    }
}
