package io.redisreplicaset.operator.failover;

import static io.redisreplicaset.operator.failover.ElectionUnderTest.EPOCH;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.failover;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.twoPromised;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.winner;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.Activity.Work;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A master in a long command. The detection timeout is 2 s, and the busy timeout 30 s.
final class BusyMasterTest {
    private static SetFixture busyFor(Work work, long millis) {
        return SetFixture.running(3).with(0, node -> node.busy(work, millis));
    }

    /// Makes the master's readiness probe fail and its replicas' links go down.
    private static SetFixture withSymptoms(SetFixture set) {
        set.node(0).readySince = Optional.empty();
        for (int replica : new int[] {1, 2}) {
            set.node(replica).linkStatus = LinkStatus.DOWN;
            set.node(replica).linkDownMillis = 20_000;
        }
        return set;
    }

    private static Optional<FailoverKind> begun(StepUnderTest step) {
        return step.saved().flatMap(SetRecord::attempt).map(Attempt::kind);
    }

    @Test
    void a_busy_master_keeps_its_role_and_the_set_is_degraded() {
        StepUnderTest step = StepUnderTest.of(withSymptoms(busyFor(Work.COMMAND, 29_999)));

        assertThat(step.effects()).isEmpty();
        assertThat(step.step().phase()).isEqualTo(Phase.DEGRADED);
        assertThat(step.wakesAt()).isEqualTo(SetFixture.NOW.plusMillis(500));
    }

    @Test
    void a_command_shorter_than_the_detection_timeout_does_not_degrade_the_set() {
        StepUnderTest step = StepUnderTest.of(busyFor(Work.COMMAND, 1_999));

        assertThat(step.step().phase()).isEqualTo(Phase.RUNNING);
        assertThat(step.wakesAt()).isEqualTo(SetFixture.NOW.plusMillis(500));
    }

    @Test
    void a_master_gets_twice_the_detection_timeout_to_recover_after_a_long_command() {
        SetFixture set = withSymptoms(busyFor(Work.COMMAND, 25_000));
        CoordinatorState memory = StepUnderTest.of(set).step().memory();
        set.node(0).activity = Activity.IDLE;

        assertThat(begun(StepUnderTest.of(set, memory))).isEmpty();

        set.later(Duration.ofSeconds(5));
        List.of(0, 1, 2).forEach(ordinal -> set.node(ordinal).askedAt = set.now);
        assertThat(begun(StepUnderTest.of(set, memory))).contains(FailoverKind.FAILOVER);
    }

    @Test
    void a_busy_master_that_dies_is_replaced_immediately() {
        SetFixture set = busyFor(Work.COMMAND, 5_000);
        CoordinatorState memory = StepUnderTest.of(set).step().memory();
        set.node(0).silent();
        set.node(1).reportsPeer(0, false, 100);
        set.node(2).reportsPeer(0, false, 100);

        assertThat(begun(StepUnderTest.of(set, memory))).contains(FailoverKind.FAILOVER);
    }

    /// Both replicas are applying the long command that the master has just finished.
    @Test
    void heartbeats_missed_by_busy_replicas_do_not_fail_over_a_responsive_master() {
        SetFixture set = SetFixture.running(3)
                .with(1, node -> node.busy(Work.WRITING_SCRIPT, 6_000).reportsPeer(0, true, 6_000))
                .with(2, node -> node.busy(Work.WRITING_SCRIPT, 6_000).reportsPeer(0, true, 6_000));

        assertThat(begun(StepUnderTest.of(set))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"WRITING_SCRIPT", "UNREPORTED_SCRIPT", "COMMAND"})
    void a_busy_master_is_replaced_at_the_busy_timeout(Work work) {
        Attempt attempt =
                StepUnderTest.of(busyFor(work, 30_000)).requireSaved().attempt().orElseThrow();

        assertThat(attempt.kind()).isEqualTo(FailoverKind.FAILOVER);
        assertThat(attempt.reason()).startsWith("cache-0 is busy with a").endsWith("busy timeout of 30000 ms");
        assertThat(attempt.detectMillis()).isEqualTo(30_000);
    }

    @Test
    void a_busy_master_gets_time_to_kill_a_script_that_has_not_written() {
        assertThat(begun(StepUnderTest.of(busyFor(Work.KILLABLE_SCRIPT, 31_999))))
                .isEmpty();
        assertThat(begun(StepUnderTest.of(busyFor(Work.KILLABLE_SCRIPT, 32_000))))
                .contains(FailoverKind.FAILOVER);
    }

    @Test
    void a_busy_master_is_not_replaced_if_failover_is_disabled() {
        SetFixture set = busyFor(Work.WRITING_SCRIPT, 60_000);
        set.failoverEnabled = false;

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.effects()).isEmpty();
        assertThat(step.step().phaseReason())
                .endsWith("failover is disabled. Restore the master, or set spec.failover.enabled to true");
    }

    @Test
    void a_busy_master_is_not_fenced_if_the_election_would_need_its_vote() {
        StepUnderTest step = StepUnderTest.of(busyFor(Work.COMMAND, 60_000).with(2, NodeFixture::silent));

        assertThat(step.effects()).isEmpty();
        assertThat(step.step().phaseReason())
                .endsWith(
                        "cache-0 cannot vote until its command finishes. Wait for or restore cache-2. To accept data loss"
                                + " and continue with the reachable nodes, run: kubectl annotate --overwrite -n shop rrs cache"
                                + " redisreplicaset.io/allow-data-loss=1");
    }

    @Test
    void a_master_stuck_in_a_script_loses_the_election_despite_the_highest_offset() {
        SetFixture set = twoPromised().with(0, node -> {
            node.answers = true;
            node.holds(1, 500).promised(EPOCH).busy(Work.WRITING_SCRIPT, 30_000);
        });

        assertThat(winner(failover(set))).isEqualTo("cache-1");
    }

    @Test
    void no_planned_change_starts_while_the_master_is_busy() {
        SetFixture asked = busyFor(Work.KILLABLE_SCRIPT, 100);
        asked.switchoverTo = Optional.of("cache-1");
        SetFixture fenced = busyFor(Work.KILLABLE_SCRIPT, 100);
        fenced.fenced = Set.of("cache-0");
        SetFixture grown = busyFor(Work.KILLABLE_SCRIPT, 100).learner(3);
        grown.replicas = 4;

        for (SetFixture set : List.of(asked, fenced, grown)) {
            StepUnderTest step = StepUnderTest.of(set);
            assertThat(begun(step)).isEmpty();
            assertThat(step.step().phaseReason()).endsWith("waits: the master is in a long command");
        }
    }

    @Test
    void rolling_updates_and_hibernation_delete_no_pod_while_the_master_is_busy() {
        SetFixture updating = busyFor(Work.COMMAND, 5_000).record(record -> record.withUpdatingTo(Optional.of("r2")));
        updating.revision = "r2";
        SetFixture sleepy = busyFor(Work.COMMAND, 5_000);
        sleepy.hibernated = true;

        assertThat(StepUnderTest.of(updating).effects()).isEmpty();
        assertThat(StepUnderTest.of(sleepy).effects()).isEmpty();
    }

    @Test
    void a_planned_change_in_progress_does_not_fence_a_busy_master() {
        for (FailoverKind kind : List.of(FailoverKind.SWITCHOVER, FailoverKind.VOTERS)) {
            SetFixture set = busyFor(Work.KILLABLE_SCRIPT, 2_500).with(0, node -> node.paused = true);
            boolean isSwitchover = kind == FailoverKind.SWITCHOVER;
            Attempt attempt = new Attempt(
                    EPOCH,
                    SetFixture.COORDINATOR,
                    kind,
                    isSwitchover ? FailoverStage.PAUSING : FailoverStage.FENCING,
                    Optional.of(set.voter(0)),
                    Optional.of(set.voter(isSwitchover ? 1 : 0)),
                    Optional.empty(),
                    "a test",
                    0,
                    set.now);
            set.record(record -> record.withAttempt(Optional.of(attempt)));

            StepUnderTest step = StepUnderTest.of(set);

            assertThat(step.all(Action.Fence.class)).isEmpty();
            assertThat(step.step().phase()).isNotEqualTo(Phase.RUNNING);
        }
    }
}
