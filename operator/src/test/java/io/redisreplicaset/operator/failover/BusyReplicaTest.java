package io.redisreplicaset.operator.failover;

import static io.redisreplicaset.operator.failover.ElectionUnderTest.EPOCH;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.failover;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.lacking;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.twoPromised;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.winner;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.resource.NodeReadiness;
import io.redisreplicaset.operator.resource.StatusReport;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.Activity.Work;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import io.redisreplicaset.operator.topology.plan.ObservedChanges;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Replicas that are busy or stalled: in elections, in the topology, in the status, and their restart.
final class BusyReplicaTest {
    private static SetFixture stuck(int voters, int ordinal) {
        return SetFixture.running(voters).with(ordinal, node -> node.busy(Work.COMMAND, 34_000));
    }

    private static List<String> restarted(SetFixture set) {
        return StepUnderTest.of(set).all(Action.DeleteNode.class).stream()
                .map(Action.DeleteNode::node)
                .toList();
    }

    @Test
    void a_busy_replica_loses_an_election_tie() {
        assertThat(winner(failover(twoPromised().with(1, node -> node.stalled(2_000)))))
                .isEqualTo("cache-2");
        assertThat(winner(failover(twoPromised().with(1, node -> node.busy(Work.UNREPORTED_SCRIPT, 5_000)))))
                .isEqualTo("cache-2");
        assertThat(winner(failover(twoPromised().with(1, node -> node.busy(Work.KILLABLE_SCRIPT, 100)))))
                .isEqualTo("cache-2");
    }

    @Test
    void a_stalled_replica_with_the_highest_offset_is_promoted() {
        assertThat(winner(failover(
                        twoPromised().with(2, node -> node.holds(1, 101).stalled(9_000)))))
                .isEqualTo("cache-2");
    }

    @Test
    void the_election_waits_for_a_busy_replica_with_the_highest_offset() {
        SetFixture set = twoPromised().with(2, node -> node.holds(1, 101).busy(Work.WRITING_SCRIPT, 9_000));
        set.allowDataLoss = OptionalLong.of(1);

        assertThat(lacking(failover(set)))
                .isEqualTo(new ElectionResult.Lacking(
                        "waiting for cache-2, which alone holds the latest writes and is busy with a script that has written",
                        false));
        assertThat(failover(set.async())).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void an_election_skips_a_stuck_replica_in_async_mode_but_needs_allow_data_loss_in_quorum_mode() {
        SetFixture set = twoPromised().with(2, node -> node.holds(1, 101).busy(Work.WRITING_SCRIPT, 30_000));
        assertThat(lacking(failover(set)).isRisk()).isTrue();

        set.allowDataLoss = OptionalLong.of(1);
        assertThat(winner(failover(set))).isEqualTo("cache-1");

        set.allowDataLoss = OptionalLong.empty();
        assertThat(winner(failover(set.async()))).isEqualTo("cache-1");
    }

    @Test
    void a_killable_script_on_a_replica_does_not_delay_the_failover() {
        SetFixture set = SetFixture.running(3)
                .with(0, NodeFixture::silent)
                .with(1, node -> node.reportsPeer(0, false, 100))
                .with(2, node -> node.reportsPeer(0, false, 100).holds(1, 101).busy(Work.KILLABLE_SCRIPT, 9_000));

        assertThat(StepUnderTest.of(set).events()).contains(Reason.FAILOVER_STARTED);
    }

    @Test
    void a_promotion_rejected_during_a_short_script_is_retried() {
        SetFixture set = twoPromised();
        Attempt attempt = set.attempt(EPOCH, FailoverKind.FAILOVER, FailoverStage.FENCING)
                .promoting(set.voter(1), set.groupOf(0, 1, 2));
        set.record(record -> record.withAttempt(Optional.of(attempt)).withTarget(attempt, 1));
        set.node(1).refusal =
                Optional.of(new RejectedCommand("PROMOTE", EPOCH, "BUSY Redis is busy", set.now.minusSeconds(1)));

        assertThat(StepUnderTest.of(set).all(Action.Promote.class)).hasSize(1);

        set.node(1).busy(Work.WRITING_SCRIPT, 2_000);
        assertThat(StepUnderTest.of(set).events()).containsExactly(Reason.FAILOVER_ABORTED);
    }

    @Test
    void a_busy_replica_is_not_used_as_upstream_and_leaves_the_read_service() {
        for (Activity activity :
                List.of(Activity.busy(Work.COMMAND, 2_000), new Activity(Activity.Work.NONE, 0, 2_000, ""))) {
            SetFixture set = SetFixture.running(3).chain().with(2, node -> node.asReplicaIn(1, 1));
            set.node(1).activity = activity;

            assertThat(StepUnderTest.of(set).effects())
                    .containsExactly(
                            new Action.Follow("cache-2", 1, "cache-0", SetFixture.address(0)),
                            new Action.Label("cache-1", NodeRole.JOINING));
        }
    }

    @Test
    void a_replica_does_not_count_as_stalled_while_its_master_is_busy() {
        SetFixture set = SetFixture.running(3)
                .with(0, node -> node.busy(Work.COMMAND, 9_000))
                .with(1, node -> node.stalled(9_100));

        assertThat(StepUnderTest.of(set).effects()).isEmpty();
    }

    @Test
    void the_status_and_events_name_each_busy_or_stalled_replica() {
        SetFixture set = SetFixture.running(3)
                .with(0, node -> node.busy(Work.KILLABLE_SCRIPT, 2_000))
                .with(1, node -> node.stalled(9_000));

        RedisReplicaSetStatus status = StatusReport.of(
                RedisReplicaSetStatus.empty(), set.view(), StepUnderTest.of(set).step(), 1, "");

        assertThat(status.readyReplicas()).isEqualTo(1);
        assertThat(status.phaseReason())
                .isEqualTo(
                        "1 of 3 nodes serve; cache-0 is busy with a script; cache-1 is stalled: it does not apply the replication stream (clients are paused)");
        assertThat(status.nodes().stream().map(NodeReadiness::text))
                .containsExactly("false (busy)", "false (stalled)", "true");
        assertThat(status.conditions().stream().map(condition -> condition.reason()))
                .contains("MasterBusy", "ReplicasBehind", "NodesNotReady");
        assertThat(ObservedChanges.statesOfNodes(set.view()))
                .extracting(Action.Emit::reason)
                .containsExactly(Reason.NODE_BUSY, Reason.REPLICA_STALLED);
    }

    @Test
    void a_busy_replica_is_restarted_two_detection_timeouts_after_the_busy_timeout() {
        assertThat(restarted(stuck(3, 1))).containsExactly("cache-1");
        assertThat(restarted(stuck(2, 1).async())).containsExactly("cache-1");
        assertThat(restarted(stuck(3, 1).with(1, node -> node.busy(Work.COMMAND, 33_999))))
                .isEmpty();
    }

    @Test
    void a_busy_replica_is_not_restarted_while_the_master_or_a_needed_voter_is_unhealthy() {
        assertThat(restarted(stuck(3, 1).with(2, node -> node.intact = false))).isEmpty();
        assertThat(restarted(stuck(3, 1).with(2, NodeFixture::silent))).isEmpty();
        assertThat(restarted(stuck(3, 1).with(2, node -> node.deleting = true))).isEmpty();
        assertThat(restarted(stuck(5, 1).with(0, NodeFixture::silent))).isEmpty();
        assertThat(restarted(stuck(3, 1).with(0, node -> node.busy(Work.COMMAND, 2_000))))
                .isEmpty();
        assertThat(restarted(stuck(1, 0).async())).isEmpty();
    }

    @Test
    void two_busy_replicas_are_restarted_one_at_a_time() {
        SetFixture set = stuck(5, 1).with(2, node -> node.busy(Work.COMMAND, 90_000));
        assertThat(restarted(set)).containsExactly("cache-1");

        set.node(1).deleting = true;
        assertThat(restarted(set)).isEmpty();
    }

    @Test
    void a_busy_replica_is_not_restarted_during_a_full_sync_or_while_fenced_by_annotation() {
        SetFixture inspected = stuck(3, 1);
        inspected.fenced = Set.of("cache-1");

        assertThat(restarted(inspected)).isEmpty();
        assertThat(restarted(stuck(3, 1).with(1, node -> node.linkStatus = LinkStatus.SYNC)))
                .isEmpty();
    }
}
