package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how a set becomes whole again after several data nodes were lost or broken, and what its status says.
final class RecoveryTest {
    private static final NodeFailure SIDECAR = new NodeFailure("has a container that exited", false, false);

    private static SetFixture withBothReplicasReplaced() {
        SetFixture set = SetFixture.running(3).async();
        set.node(1).onNewDisk().asReplicaIn(1, 0);
        set.node(2).onNewDisk().asReplicaIn(1, 0);
        set.node(0).hasMajority = false;
        set.node(0).readySince = Optional.empty();
        return set;
    }

    private static List<String> deleted(SetFixture set) {
        return StepUnderTest.of(set).all(Action.DeleteNode.class).stream()
                .map(Action.DeleteNode::node)
                .toList();
    }

    private static SetFixture withCorrectedSpec(int nodes) {
        SetFixture set = SetFixture.running(nodes);
        set.revision = "r2";
        return set.record(record -> record.withUpdatingTo(Optional.of("r2")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_voter_change_starts_when_both_replicas_return_on_new_disks(boolean isTerminating) {
        StepUnderTest step =
                StepUnderTest.of(withBothReplicasReplaced().with(0, node -> node.deleting = isTerminating));

        assertThat(step.requireSaved().attempt().map(Attempt::kind)).contains(FailoverKind.VOTERS);
        assertThat(step.step().phase()).isEqualTo(Phase.DEGRADED);
    }

    @Test
    void a_set_whose_master_rejects_writes_is_degraded() {
        FailoverStep step = StepUnderTest.of(SetFixture.running(3).with(0, node -> node.hasMajority = false))
                .step();

        assertThat(step.phase()).isEqualTo(Phase.DEGRADED);
        assertThat(step.phaseReason()).contains("cache-0 rejects writes");
    }

    @Test
    void a_voter_change_stays_pending_if_an_aborted_failover_may_have_deposed_the_master() {
        SetFixture set = SetFixture.running(3).with(1, NodeFixture::silent).with(2, NodeFixture::silent);
        set.node(0).withMarkerVoters(set.groupOf(0, 1));
        set.record(record -> record.withVoters(record.config(), Optional.of(set.groupOf(0, 1))));
        assertThat(StepUnderTest.of(set).requireSaved().unfinished()).isEmpty();

        Attempt aborted = set.attempt(2, FailoverKind.FAILOVER, FailoverStage.PROMOTING);
        set.reserved(2).record(record -> record.withTarget(aborted, 1).withAttempt(Optional.empty()));
        assertThat(StepUnderTest.of(set).saved()).isEmpty();
    }

    @Test
    void reelection_of_a_cleanly_restarted_quorum_master_waits_for_a_second_voter() {
        SetFixture set = SetFixture.running(3).with(1, NodeFixture::silent).with(2, NodeFixture::silent);
        set.node(0).startedAgain().intact = true;
        assertThat(StepUnderTest.of(set).saved()).isEmpty();

        set.node(1).startedAgain();
        assertThat(StepUnderTest.of(set).requireSaved().attempt()).isPresent();
    }

    @Test
    void a_blocked_failover_names_the_missing_voter_and_emits_data_loss_risk_after_a_timeout() {
        SetFixture set = SetFixture.running(3)
                .async()
                .with(0, NodeFixture::startedAgain)
                .with(1, NodeFixture::startedAgain)
                .with(2, NodeFixture::unschedulable);
        StepUnderTest first = StepUnderTest.of(set);
        assertThat(first.step().phaseReason())
                .contains(
                        "restore cache-2",
                        "kubectl annotate --overwrite -n shop rrs cache redisreplicaset.io/allow-data-loss=1");
        assertThat(first.events()).containsExactly(Reason.FAILOVER_BLOCKED);

        set.later(Deadlines.MISSING_VOTER);
        set.node(0).askedAt = set.now;
        set.node(1).askedAt = set.now;
        assertThat(StepUnderTest.of(set, first.step().memory()).events())
                .containsExactly(Reason.FAILOVER_BLOCKED, Reason.DATA_LOSS_RISK);
    }

    @Test
    void a_corrected_spec_replaces_two_failing_pods_at_once() {
        SetFixture set = withCorrectedSpec(3)
                .with(1, NodeFixture::unschedulable)
                .with(2, node -> node.crashLooping("bad value"));

        assertThat(deleted(set)).containsExactly("cache-1", "cache-2");
    }

    @Test
    void a_corrected_spec_also_replaces_an_unschedulable_master_pod() {
        SetFixture set =
                withCorrectedSpec(2).with(0, NodeFixture::unschedulable).with(1, NodeFixture::unschedulable);

        assertThat(deleted(set)).containsExactly("cache-0", "cache-1");
    }

    @Test
    void pods_whose_sidecars_all_fail_get_a_corrected_spec_one_at_a_time() {
        SetFixture set = withCorrectedSpec(3);
        for (int i = 0; i < 3; i++) {
            set.node(i).failure = Optional.of(SIDECAR);
            set.node(i).readySince = Optional.empty();
        }

        assertThat(deleted(set)).containsExactly("cache-2");
    }

    @Test
    void a_spec_change_deletes_no_pod_while_two_replicas_are_unreachable() {
        SetFixture set = withCorrectedSpec(3).with(1, NodeFixture::silent).with(2, NodeFixture::silent);
        set.node(1).failure = Optional.of(SIDECAR);

        assertThat(deleted(set)).isEmpty();
    }

    @Test
    void an_outdated_crashing_pod_is_not_replaced_while_the_new_revision_crashes_too() {
        SetFixture set = withCorrectedSpec(3).with(1, node -> node.crashLooping("disk error"));
        set.node(2).crashLooping("bad value").revision = "r2";

        assertThat(deleted(set)).isEmpty();
    }

    @Test
    void a_set_that_permanently_lost_two_of_three_nodes_fails_over_only_with_allow_data_loss() {
        SetFixture set =
                SetFixture.running(3).with(0, NodeFixture::unschedulable).with(1, NodeFixture::unschedulable);
        set.node(2).reportsPeer(0, false, 5_000);
        FailoverStep first = StepUnderTest.of(set).step();
        assertThat(first.phase()).isEqualTo(Phase.DEGRADED);

        set.later(Deadlines.MISSING_WITNESSES).node(2).askedAt = set.now;
        assertThat(StepUnderTest.of(set, first.memory()).step().phaseReason())
                .contains("restore cache-0, cache-1", "allow-data-loss=1");

        set.allowDataLoss = OptionalLong.of(1);
        assertThat(StepUnderTest.of(set, first.memory()).requireSaved().attempt())
                .isPresent();
    }

    @Test
    void a_set_is_not_running_while_its_replicas_cannot_persist_the_epoch() {
        SetFixture set = SetFixture.running(3);
        set.node(1).onReadOnlyDisk().promisedEpoch = 0;
        set.node(2).onReadOnlyDisk().promisedEpoch = 0;

        assertThat(StepUnderTest.of(set).step().phase()).isEqualTo(Phase.DEGRADED);
    }
}
