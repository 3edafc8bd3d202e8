package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TopologyPlannerTest {
    private static Plan plan(SetFixture set) {
        ClusterView view = set.view();
        return TopologyPlanner.plan(view, master(view));
    }

    private static Plan carefulPlan(SetFixture set) {
        ClusterView view = set.view();
        return TopologyPlanner.carefulPlan(view, master(view));
    }

    private static ObservedNode master(ClusterView view) {
        return view.observed()
                .node(view.record().master().orElseThrow().node().name())
                .orElseThrow();
    }

    private static <A extends Action> List<A> actions(Plan plan, Class<A> kind) {
        return plan.actions().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private static List<Reason> events(Plan plan) {
        return actions(plan, Action.Emit.class).stream()
                .map(Action.Emit::reason)
                .toList();
    }

    @Test
    void a_set_in_its_desired_state_gives_an_empty_plan() {
        Plan plan = plan(SetFixture.running(3));

        assertThat(plan.actions()).isEmpty();
        assertThat(plan.request()).isEmpty();
    }

    // ------------------------------------------------------------------ nodes

    @Test
    void missing_nodes_are_created() {
        SetFixture set = SetFixture.running(3).without(2);
        set.replicas = 4;

        assertThat(actions(plan(set), Action.CreateNode.class))
                .containsExactly(new Action.CreateNode("cache-2", "r1"), new Action.CreateNode("cache-3", "r1"));
    }

    @Test
    void a_scale_down_deletes_a_node_once_it_is_no_longer_a_voter() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.replicas = 3;

        assertThat(actions(plan(set), Action.DeleteNode.class))
                .containsExactly(new Action.DeleteNode("cache-3", "scaled away"));
    }

    @Test
    void a_scale_down_deletes_a_node_only_after_a_remaining_node_has_saved_the_data() {
        SetFixture set = SetFixture.running(2).learner(2);
        set.replicas = 2;
        set.node(0).awaitsSave = true;
        set.node(1).awaitsSave = true;
        assertThat(actions(plan(set), Action.DeleteNode.class)).isEmpty();

        set.node(1).awaitsSave = false;
        assertThat(actions(plan(set), Action.DeleteNode.class)).hasSize(1);
    }

    @Test
    void a_voter_is_not_deleted() {
        SetFixture set = SetFixture.running(3);
        set.replicas = 2;

        assertThat(actions(plan(set), Action.DeleteNode.class)).isEmpty();
        assertThat(plan(set).request()).isPresent();
    }

    @Test
    void a_voter_of_a_pending_voter_change_is_not_deleted() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.record(record -> record.withVoters(record.config(), Optional.of(set.groupOf(0, 1, 2, 3))));
        set.replicas = 3;

        assertThat(actions(plan(set), Action.DeleteNode.class)).isEmpty();
    }

    @Test
    void the_master_is_switched_over_before_a_scale_down_removes_it() {
        SetFixture set = SetFixture.running(3);
        set.record(record -> record.withVoters(set.groupOf(0, 1), Optional.empty())
                .withMaster(new MasterRecord(set.voter(2), 1), 1));
        set.node(0).asReplicaIn(1, 2);
        set.node(2).asMasterOf(1, set.groupOf(0, 1));
        set.replicas = 2;

        Plan plan = plan(set);

        assertThat(actions(plan, Action.DeleteNode.class)).isEmpty();
        assertThat(plan.request())
                .contains(new EpochChangeRequest.Switchover(Optional.empty(), "scale-down of the master's node"));
    }

    // ------------------------------------------------------------------ follow

    @Test
    void a_node_without_an_upstream_is_assigned_one() {
        SetFixture set = SetFixture.running(3).with(1, node -> {
            node.startedAgain();
            node.label = Optional.of(NodeRole.JOINING);
        });

        assertThat(actions(plan(set), Action.Follow.class))
                .containsExactly(new Action.Follow("cache-1", 1, "cache-0", SetFixture.address(0)));
        assertThat(events(plan(set))).containsExactly(Reason.REPLICA_REPOINTED);
    }

    @Test
    void a_replica_with_the_right_upstream_is_not_repointed_while_its_link_is_down() {
        SetFixture set = SetFixture.running(3).with(1, node -> {
            node.linkStatus = LinkStatus.DOWN;
            node.synced = false;
        });

        assertThat(actions(plan(set), Action.Follow.class)).isEmpty();
    }

    @Test
    void a_new_epoch_is_sent_to_a_replica_only_if_its_replication_link_is_down_or_stalled() {
        SetFixture set = SetFixture.running(3)
                .record(record -> record.withMaster(
                        new MasterRecord(record.master().orElseThrow().node(), 2), 1));
        set.node(0).asMasterOf(2, set.groupOf(0, 1, 2));

        set.node(1).linkStatus = LinkStatus.SYNC;
        assertThat(actions(plan(set), Action.Follow.class)).isEmpty();

        set.node(1).linkStatus = LinkStatus.DOWN;
        set.node(2).stalled(SetFixture.TIMEOUT.toMillis());
        assertThat(actions(plan(set), Action.Follow.class)).hasSize(2).allMatch(follow -> follow.epoch() == 2);
        assertThat(events(plan(set))).doesNotContain(Reason.REPLICA_REPOINTED);
    }

    @Test
    void a_new_epoch_is_sent_to_a_replica_that_saw_it_only_in_a_refused_handshake() {
        SetFixture set = SetFixture.running(3)
                .record(record -> record.withMaster(
                        new MasterRecord(record.master().orElseThrow().node(), 2), 1));
        set.node(0).asMasterOf(2, set.groupOf(0, 1, 2));
        set.node(1).epoch = 2;
        set.node(1).linkStatus = LinkStatus.DOWN;

        assertThat(actions(plan(set), Action.Follow.class))
                .containsExactly(new Action.Follow("cache-1", 2, "cache-0", SetFixture.address(0)));
    }

    @Test
    void a_master_of_an_earlier_epoch_is_demoted_with_an_event() {
        SetFixture set = SetFixture.running(3).with(2, node -> {
            node.role = NodeRole.MASTER;
            node.epoch = 0;
            node.label = Optional.of(NodeRole.FENCED);
        });

        assertThat(actions(plan(set), Action.Follow.class)).hasSize(1);
        assertThat(events(plan(set))).containsExactly(Reason.STALE_MASTER_DEMOTED);
    }

    @Test
    void a_node_that_voted_in_a_later_epoch_is_not_told_to_follow_the_current_master() {
        SetFixture set = SetFixture.running(3).with(1, node -> node.promised(5));

        assertThat(actions(plan(set), Action.Follow.class)).isEmpty();
    }

    @Test
    void a_rejected_command_is_not_resent_immediately() {
        SetFixture set = SetFixture.running(3).with(1, node -> {
            node.startedAgain();
            node.refusal = Optional.of(new RejectedCommand("FOLLOW", 1, "STALEEPOCH promised 5", SetFixture.NOW));
        });
        assertThat(actions(plan(set), Action.Follow.class)).isEmpty();

        set.later(Deadlines.COMMAND_RETRY);

        assertThat(actions(plan(set), Action.Follow.class)).hasSize(1);
    }

    @Test
    void an_unresponsive_node_is_sent_no_commands() {
        SetFixture set = SetFixture.running(3).with(1, NodeFixture::silent);

        assertThat(plan(set).actions()).isEmpty();
    }

    // ------------------------------------------------------------------ peers and labels

    @Test
    void every_node_is_sent_its_peers() {
        SetFixture set = SetFixture.running(3).with(1, node -> node.peers.clear());

        assertThat(actions(plan(set), Action.Peers.class))
                .containsExactly(new Action.Peers(
                        "cache-1",
                        List.of(
                                new Action.Peer("cache-0", SetFixture.address(0)),
                                new Action.Peer("cache-2", SetFixture.address(2)))));
    }

    @Test
    void a_changed_peer_address_is_sent_again() {
        SetFixture set = SetFixture.running(2).with(1, node -> node.address = Optional.of(SetFixture.address(9)));

        assertThat(actions(plan(set), Action.Peers.class))
                .containsExactly(
                        new Action.Peers("cache-0", List.of(new Action.Peer("cache-1", SetFixture.address(9)))));
    }

    @Test
    void clients_are_routed_to_the_recorded_master() {
        SetFixture set = SetFixture.running(3).with(0, node -> node.label = Optional.of(NodeRole.FENCED));

        assertThat(actions(plan(set), Action.Label.class))
                .containsExactly(new Action.Label("cache-0", NodeRole.MASTER));
    }

    @Test
    void clients_are_never_routed_to_a_stale_master() {
        SetFixture set = SetFixture.running(3).with(2, node -> node.role = NodeRole.MASTER);

        assertThat(actions(plan(set), Action.Label.class))
                .containsExactly(new Action.Label("cache-2", NodeRole.FENCED));
    }

    @Test
    void misrouted_clients_are_routed_back_to_the_master() {
        SetFixture set = SetFixture.running(3).clientsRoutedTo("cache-2", Duration.ofHours(1));

        assertThat(actions(plan(set), Action.RouteClients.class))
                .containsExactly(new Action.RouteClients("cache-0", set.record.epoch()));
        assertThat(actions(plan(set.clientsRoutedTo("cache-0", Duration.ZERO)), Action.RouteClients.class))
                .isEmpty();
    }

    @Test
    void clients_are_rerouted_when_the_address_of_the_master_changes() {
        SetFixture set = SetFixture.running(3).clientsRoutedTo("", Duration.ofHours(1));

        assertThat(actions(plan(set), Action.RouteClients.class)).hasSize(1);
    }

    // ------------------------------------------------------------------ epoch change requests

    @Test
    void a_node_that_voted_in_an_aborted_election_triggers_a_new_epoch_with_the_same_voters() {
        SetFixture set = SetFixture.running(3).with(1, node -> node.promised(5));

        EpochChangeRequest request = plan(set).request().orElseThrow();

        assertThat(request).isInstanceOf(EpochChangeRequest.ChangeVoters.class);
        assertThat(((EpochChangeRequest.ChangeVoters) request).group().isSameAs(set.groupOf(0, 1, 2)))
                .isTrue();
        assertThat(request.reason()).isEqualTo("cache-1 promised a later epoch than the master's");
    }

    @Test
    void a_terminating_master_is_switched_over() {
        SetFixture shuttingDown = SetFixture.running(3).with(0, node -> node.shuttingDown = true);
        SetFixture deleted = SetFixture.running(3).with(0, node -> node.deleting = true);

        EpochChangeRequest wanted = new EpochChangeRequest.Switchover(Optional.empty(), "cache-0 is shutting down");
        assertThat(plan(shuttingDown).request()).contains(wanted);
        assertThat(plan(deleted).request()).contains(wanted);
    }

    @Test
    void a_terminating_master_stays_if_no_replica_can_take_over() {
        SetFixture set =
                SetFixture.running(2).with(0, node -> node.shuttingDown = true).with(1, NodeFixture::silent);

        assertThat(plan(set).request()).isEmpty();
    }

    @Test
    void a_master_with_a_failing_disk_switches_over_to_a_healthy_disk() {
        SetFixture set = SetFixture.running(3)
                .with(0, node -> node.diskError = "No space left on device")
                .with(1, node -> node.diskError = "No space left on device");

        assertThat(plan(set).request())
                .contains(new EpochChangeRequest.Switchover(
                        Optional.empty(), "the disk of cache-0 fails: No space left on device"));
        assertThat(SwitchoverTargets.best(set.view())).contains(set.voter(2));
    }

    @Test
    void a_master_with_a_failing_disk_does_not_switch_over_to_another_failing_disk() {
        SetFixture set = SetFixture.running(3)
                .with(0, node -> node.diskError = "No space left on device")
                .with(1, node -> node.diskError = "No space left on device")
                .with(2, node -> node.diskError = "Read-only file system");
        assertThat(plan(set).request()).isEmpty();

        set.switchoverTo = Optional.of("cache-1");
        assertThat(plan(set).request()).isEmpty();
    }

    @Test
    void a_requested_switchover_targets_the_named_node() {
        SetFixture set = SetFixture.running(3);
        set.switchoverTo = Optional.of("cache-2");

        assertThat(plan(set).request())
                .contains(new EpochChangeRequest.Switchover(Optional.of("cache-2"), "asked for by switchover-to"));
    }

    @Test
    void a_switchover_to_the_current_master_or_an_ineligible_node_is_ignored() {
        SetFixture set = SetFixture.running(3).with(2, node -> node.synced = false);
        set.switchoverTo = Optional.of("cache-0");
        assertThat(plan(set).request()).isEmpty();

        set.switchoverTo = Optional.of("cache-2");
        assertThat(plan(set).request()).isEmpty();

        set.switchoverTo = Optional.of("cache-7");
        assertThat(plan(set).request()).isEmpty();
    }

    @Test
    void a_requested_switchover_waits_until_its_target_is_updated() {
        SetFixture set = SetFixture.running(3).with(2, node -> node.revision = "r2");
        set.revision = "r2";
        set.switchoverTo = Optional.of("cache-1");
        assertThat(plan(set).request()).isEmpty();

        set.node(1).revision = "r2";
        assertThat(plan(set).request()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mismatch", "refused pod", "crash loop", "never healthy"})
    void a_requested_switchover_does_not_wait_for_an_update_that_is_halted(String halt) {
        SetFixture set = SetFixture.running(3);
        set.revision = "r2";
        set.switchoverTo = Optional.of("cache-1");
        switch (halt) {
            case "mismatch" -> set.mismatched = Set.of("cache-0");
            case "refused pod" ->
                set.rolloutGates = new RolloutGates(
                        true, Duration.ZERO, Long.MAX_VALUE, Optional.of(new RolloutGates.Hold.Refused("quota")));
            case "never healthy" -> {
                set.node(2).silent().revision = "r2";
                set.node(2).seenSince = SetFixture.NOW.minus(Deadlines.UPDATE_STEP);
            }
            default -> set.node(2).crashLooping("unknown directive").revision = "r2";
        }

        assertThat(plan(set).request())
                .contains(new EpochChangeRequest.Switchover(Optional.of("cache-1"), "asked for by switchover-to"));
    }

    @Test
    void a_replica_that_has_yet_to_follow_a_new_master_does_not_halt_the_update() {
        SetFixture set = SetFixture.running(3).with(0, node -> node.timing = new NodeStatus.Timing(0, -1, 1_000));
        set.revision = "r2";
        set.switchoverTo = Optional.of("cache-1");
        set.node(2).revision = "r2";
        set.node(2).synced = false;
        set.node(2).seenSince = SetFixture.NOW.minus(Deadlines.UPDATE_STEP);

        assertThat(plan(set).request()).isEmpty();

        set.node(0).timing = new NodeStatus.Timing(0, -1, 45_000);
        assertThat(plan(set).request()).as("once it has had time to follow").isPresent();
    }

    @Test
    void a_voter_change_takes_precedence_over_a_rolling_update() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.replicas = 4;
        set.node(3).revision = "r2";
        set.revision = "r2";

        assertThat(plan(set).request().orElseThrow()).isInstanceOf(EpochChangeRequest.ChangeVoters.class);
        assertThat(actions(plan(set), Action.DeleteNode.class)).isEmpty();
    }

    // ------------------------------------------------------------------ suspected or missing master

    @Test
    void no_node_is_removed_while_the_master_is_suspected() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.replicas = 3;

        assertThat(actions(carefulPlan(set), Action.DeleteNode.class)).isEmpty();
        assertThat(carefulPlan(set).request()).isEmpty();
    }

    @Test
    void a_suspected_master_may_be_switched_over() {
        SetFixture set = SetFixture.running(3).with(0, node -> node.shuttingDown = true);

        assertThat(carefulPlan(set).request()).isPresent();
    }

    @Test
    void always_safe_actions_only_create_missing_nodes_and_send_peer_lists() {
        SetFixture set = SetFixture.running(3).without(2).with(1, NodeFixture::startedAgain);
        set.node(1).label = Optional.of(NodeRole.MASTER);
        set.node(0).peers.clear();

        List<Action> actions = TopologyPlanner.alwaysSafeActions(set.view());

        assertThat(actions).hasExactlyElementsOfTypes(Action.CreateNode.class, Action.Emit.class, Action.Peers.class);
    }

    @Test
    void an_unsynced_voter_is_a_switchover_target_only_as_a_last_resort_for_a_terminating_master() {
        SetFixture set = SetFixture.running(3).with(1, node -> node.synced = false);
        assertThat(SwitchoverTargets.all(set.view())).extracting(Voter::name).containsExactly("cache-2");

        set.node(0).deleting = true;
        assertThat(SwitchoverTargets.best(set.view()).map(Voter::name)).contains("cache-2");

        set.node(2).silent();
        assertThat(SwitchoverTargets.best(set.view()).map(Voter::name)).contains("cache-1");
    }
}
