package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.ReplicationReport;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RollingUpdateTest {
    /// A set whose nodes all run revision r1, with an update to r2 desired and recorded.
    private static SetFixture updating(int nodes) {
        SetFixture set = SetFixture.running(nodes);
        set.revision = "r2";
        return set.record(record -> record.withUpdatingTo(Optional.of("r2")));
    }

    private static Plan plan(SetFixture set) {
        ClusterView view = set.view();
        ObservedNode master = view.observed()
                .node(view.record().master().orElseThrow().node().name())
                .orElseThrow();
        return RollingUpdate.plan(view, master);
    }

    private static List<String> deleted(SetFixture set) {
        return Stream.concat(BrokenNodes.replacements(set.view()).stream(), plan(set).actions().stream())
                .flatMap(action -> action instanceof Action.DeleteNode(String node, String _, boolean _)
                        ? Stream.of(node)
                        : Stream.empty())
                .toList();
    }

    private static List<Reason> events(Plan plan) {
        return plan.actions().stream()
                .flatMap(action -> switch (action) {
                    case Action.SaveRecord save -> save.events().stream();
                    case Action.Emit emit -> Stream.of(emit);
                    default -> Stream.<Action.Emit>empty();
                })
                .map(Action.Emit::reason)
                .toList();
    }

    @Test
    void an_update_replaces_no_replica_until_a_mismatched_master_is_dealt_with() {
        SetFixture set = updating(3);
        set.mismatched = Set.of("cache-0");

        assertThat(deleted(set)).isEmpty();
        assertThat(events(plan(set))).containsExactly(Reason.ROLLING_UPDATE_HALTED);
        assertThat(RollingUpdate.nextReplica(set.view())).isEmpty();

        set.mismatched = Set.of("cache-1");
        assertThat(deleted(set)).containsExactly("cache-2");
    }

    /// The master has JSON keys, and `cache-2` already runs the image `r2`, which lacks that type.
    private static SetFixture rollingBack() {
        return updating(3)
                .with(0, node -> node.supportsJson("json"))
                .with(1, node -> node.supportsJson("json"))
                .with(2, node -> node.revision = "r2");
    }

    @Test
    void a_rollback_halts_at_the_first_replica_that_cannot_hold_the_data() {
        SetFixture set = rollingBack();

        assertThat(deleted(set)).isEmpty();
        assertThat(events(plan(set))).containsExactly(Reason.ROLLING_UPDATE_HALTED);
        assertThat(ObservedChanges.statesOfNodes(set.view())).singleElement().satisfies(event -> {
            assertThat(event.reason()).isEqualTo(Reason.NODE_TOO_OLD);
            assertThat(event.message()).startsWith("cache-2 runs a release that cannot hold the set's json keys");
        });
    }

    @Test
    void a_replica_that_cannot_hold_the_data_gets_the_next_image_first() {
        SetFixture set = rollingBack().with(1, node -> node.revision = "r2").with(2, node -> node.supportsJson("json"));
        set.with(1, node -> {
            node.replication = ReplicationReport.NONE;
            node.synced = false;
        });
        set.revision = "r3";
        set.record(record -> record.withUpdatingTo(Optional.of("r3")));

        assertThat(deleted(set)).containsExactly("cache-1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void an_image_that_is_known_to_lack_a_type_replaces_no_pod_while_the_data_has_that_type(int replicas) {
        SetFixture set = updating(replicas);
        IntStream.range(0, replicas).forEach(ordinal -> set.node(ordinal).supportsJson("json"));
        set.losingTypes = Set.of("cache-0");

        assertThat(deleted(set)).isEmpty();
        assertThat(events(plan(set))).containsExactly(Reason.ROLLING_UPDATE_HALTED);

        set.node(0).supportsJson();
        assertThat(new StopCheck(set.view()).ofUpdate()).isEmpty();
    }

    @Test
    void an_up_to_date_set_needs_no_action() {
        assertThat(plan(SetFixture.running(3)).actions()).isEmpty();
    }

    @Test
    void the_start_of_an_update_is_recorded_before_any_node_is_replaced() {
        SetFixture set = SetFixture.running(3);
        set.revision = "r2";

        Plan plan = plan(set);

        assertThat(plan.actions()).hasSize(1);
        Action.SaveRecord save = (Action.SaveRecord) plan.actions().getFirst();
        assertThat(save.record().updatingTo()).contains("r2");
        assertThat(events(plan)).containsExactly(Reason.ROLLING_UPDATE_STARTED);
    }

    @Test
    void replicas_are_replaced_first_one_at_a_time_from_the_highest_ordinal() {
        assertThat(deleted(updating(3))).containsExactly("cache-2");
        assertThat(deleted(updating(3).with(2, node -> node.revision = "r2"))).containsExactly("cache-1");
    }

    @Test
    void the_next_replacement_waits_until_all_other_nodes_serve() {
        assertThat(deleted(updating(3).with(1, node -> node.synced = false))).isEmpty();
        assertThat(deleted(updating(3).with(1, NodeFixture::silent))).isEmpty();
        assertThat(deleted(updating(3).with(1, node -> node.deleting = true))).isEmpty();
        assertThat(deleted(updating(3).without(1))).isEmpty();
    }

    @Test
    void an_updated_node_that_cannot_apply_replicated_writes_halts_the_update_with_the_reason() {
        // The node has since completed a full sync, and is synced and intact again.
        SetFixture set = updating(3).with(2, node -> {
            node.revision = "r2";
            node.upstreamError = "could not apply 'hset' of its master: unknown command 'HSET'";
        });

        assertThat(plan(set).actions())
                .containsExactly(Action.emit(
                        Reason.ROLLING_UPDATE_HALTED,
                        "cache-2 could not apply 'hset' of its master: unknown command 'HSET'; the update"
                                + " is halted until this is fixed",
                        "cache-2"));
    }

    @Test
    void no_master_hands_over_to_a_node_that_could_not_apply_its_writes() {
        SetFixture set = updating(3)
                .with(1, node -> node.revision = "r2")
                .with(2, node -> node.revision = "r2")
                .with(2, node -> node.upstreamError = "could not apply 'hset' of its master");

        assertThat(plan(set).request()).isEmpty();
        assertThat(events(plan(set))).containsExactly(Reason.ROLLING_UPDATE_HALTED);
    }

    @Test
    void replicas_that_failed_to_apply_a_write_are_replaced_first() {
        SetFixture set = updating(4);
        for (int failed : new int[] {1, 2}) {
            set.with(failed, node -> {
                node.upstreamError = "could not apply 'hset' of its master";
                node.intact = false;
                node.synced = false;
            });
        }

        assertThat(deleted(set)).containsExactly("cache-2");
    }

    @Test
    void the_next_replacement_waits_until_the_other_nodes_are_stable() {
        SetFixture set = updating(3).with(1, node -> node.readySince = Optional.of(SetFixture.NOW));

        assertThat(deleted(set)).isEmpty();
        assertThat(deleted(set.later(Deadlines.STABLE))).containsExactly("cache-2");
    }

    @Test
    void a_node_is_not_replaced_while_clients_may_still_be_routed_to_it() {
        SetFixture set = updating(3).clientsRoutedTo("cache-0", Deadlines.ENDPOINT_PROPAGATION.minusMillis(1));

        assertThat(deleted(set)).isEmpty();
        assertThat(deleted(set.later(Duration.ofMillis(1)))).containsExactly("cache-2");
    }

    @Test
    void the_next_replacement_waits_until_the_other_nodes_are_voters() {
        SetFixture set = updating(3);
        set.record(record -> record.withVoters(set.groupOf(0, 2), Optional.empty()));

        assertThat(deleted(set)).isEmpty();
    }

    @Test
    void the_next_replacement_waits_until_a_voter_change_is_committed() {
        SetFixture set = updating(3);
        set.record(record -> record.withVoters(record.config(), Optional.of(set.groupOf(0, 1))));

        assertThat(deleted(set)).isEmpty();
    }

    @Test
    void an_outdated_replica_is_replaced_even_if_it_is_not_synced() {
        assertThat(deleted(updating(3).with(2, node -> node.synced = false))).containsExactly("cache-2");
    }

    @Test
    void a_replica_that_is_recovering_from_a_failure_is_not_replaced_yet() {
        SetFixture set = updating(3).with(2, node -> {
            node.synced = false;
            node.intact = false;
            node.seenSince = SetFixture.NOW.minusSeconds(5);
        });
        assertThat(deleted(set)).isEmpty();

        set.node(2).upstreamError = "could not apply 'set' of its master";
        assertThat(deleted(set)).as("what it cannot do the next revision may").containsExactly("cache-2");
    }

    @Test
    void a_node_without_a_persistent_disk_is_removed_from_the_voters_before_replacement() {
        SetFixture set = updating(3);
        set.persistent = false;

        Plan plan = plan(set);

        assertThat(plan.actions()).isEmpty();
        EpochChangeRequest.ChangeVoters request =
                (EpochChangeRequest.ChangeVoters) plan.request().orElseThrow();
        assertThat(request.group().nodeIds()).containsExactlyInAnyOrder("disk-0", "disk-1");
    }

    @Test
    void in_async_mode_a_voter_without_a_persistent_disk_is_replaced_directly() {
        SetFixture set = updating(3).async();
        set.persistent = false;

        assertThat(deleted(set)).containsExactly("cache-2");
    }

    @Test
    void the_master_is_switched_over_after_all_replicas_are_updated() {
        SetFixture set = updating(3).with(1, node -> node.revision = "r2").with(2, node -> node.revision = "r2");

        Plan plan = plan(set);

        assertThat(deleted(set)).isEmpty();
        assertThat(plan.request())
                .contains(new EpochChangeRequest.Switchover(Optional.empty(), "rolling update of the master's node"));
    }

    @Test
    void the_only_node_is_replaced_if_its_disk_is_persistent() {
        assertThat(deleted(updating(1))).containsExactly("cache-0");
    }

    @Test
    void the_only_node_is_not_replaced_where_its_data_would_be_lost() {
        SetFixture set = updating(1);
        set.persistent = false;

        assertThat(deleted(set)).isEmpty();
        assertThat(events(plan(set))).containsExactly(Reason.ROLLING_UPDATE_HALTED);
    }

    @Test
    void the_update_is_recorded_as_complete_when_all_nodes_serve() {
        SetFixture set = updating(2).with(0, node -> node.revision = "r2").with(1, node -> node.revision = "r2");

        Plan plan = plan(set);

        assertThat(((Action.SaveRecord) plan.actions().getFirst()).record().updatingTo())
                .isEmpty();
        assertThat(events(plan)).containsExactly(Reason.ROLLING_UPDATE_COMPLETED);
    }

    @Test
    void the_update_is_not_complete_until_the_last_node_serves() {
        SetFixture set = updating(2)
                .with(0, node -> node.revision = "r2")
                .with(1, node -> node.revision = "r2")
                .with(1, node -> node.synced = false);
        set.node(1).seenSince = SetFixture.NOW;

        assertThat(plan(set).actions()).isEmpty();
    }

    @Test
    void a_replica_that_rejects_the_new_config_halts_the_update_with_its_error() {
        SetFixture set = SetFixture.running(3).record(record -> record.withUpdatingTo(Optional.of("r2")));
        set.revision = "r2";
        set.node(2).crashLooping("tls-port: expected 0").revision = "r2";

        assertThat(deleted(set)).isEmpty();
        assertThat(plan(set).actions())
                .containsExactly(Action.emit(
                        Reason.ROLLING_UPDATE_HALTED,
                        "cache-2 ended with code 1: tls-port: expected 0; the update is halted until it is "
                                + "healthy",
                        "cache-2"));
    }

    @Test
    void a_replaced_node_that_stays_unhealthy_halts_the_update_with_an_event() {
        SetFixture set = updating(3).with(2, node -> node.revision = "r2").with(2, node -> node.synced = false);
        set.node(2).seenSince = SetFixture.NOW;
        assertThat(events(plan(set))).isEmpty();

        set.later(Deadlines.UPDATE_STEP);
        for (int i = 0; i < 3; i++) {
            set.node(i).askedAt = set.now;
        }

        assertThat(events(plan(set))).containsExactly(Reason.ROLLING_UPDATE_HALTED);
        assertThat(deleted(set)).isEmpty();
    }

    @Test
    void an_outdated_replica_that_never_syncs_halts_the_update_with_an_event() {
        SetFixture set = updating(3).with(1, node -> {
            node.synced = false;
            node.readySince = Optional.empty();
            node.seenSince = SetFixture.NOW.minus(Duration.ofDays(1));
        });
        assertThat(plan(set).actions()).as("it has only just fallen behind").isEmpty();

        set.node(1).unreadySince = SetFixture.NOW.minus(Deadlines.UPDATE_STEP);

        assertThat(plan(set).actions())
                .containsExactly(Action.emit(
                        Reason.ROLLING_UPDATE_HALTED,
                        "cache-1 has not been ready for 5 minutes; the update is halted until it recovers",
                        "cache-1"));

        set.node(1).deleting = true;
        assertThat(plan(set).actions()).as("it is being replaced").isEmpty();
    }

    @Test
    void an_update_reverted_before_any_replacement_completes() {
        SetFixture set = updating(3);
        set.revision = SetFixture.REVISION;

        assertThat(events(plan(set))).containsExactly(Reason.ROLLING_UPDATE_COMPLETED);
    }

    @Test
    void a_newer_revision_restarts_a_running_update() {
        SetFixture set = updating(3).with(2, node -> node.revision = "r2");
        set.revision = "r3";

        assertThat(events(plan(set))).containsExactly(Reason.ROLLING_UPDATE_STARTED);
    }

    /// A larger memory request fitted on one Kubernetes node but not on the next, and was rolled back.
    @Test
    void a_rollback_replaces_an_unschedulable_pod_first() {
        SetFixture set = updating(3).with(2, node -> node.revision = "r2");
        set.node(1).unschedulable().revision = "r2";
        set.revision = "r3";
        set.record(record -> record.withUpdatingTo(Optional.of("r3")));

        assertThat(deleted(set)).containsExactly("cache-1");
    }

    @Test
    void an_update_waits_without_an_event_during_the_pod_dry_run() {
        SetFixture set = updating(3);
        set.rolloutGates = MaintenanceIntent.DEFAULT
                .withUpdateHeld(new RolloutGates.Hold.Undecided())
                .rolloutGates();

        assertThat(plan(set).actions()).isEmpty();
    }

    @Test
    void a_rejected_pod_dry_run_halts_the_update_without_changing_nodes_or_voters() {
        SetFixture set = updating(3);
        set.rolloutGates = MaintenanceIntent.DEFAULT
                .withUpdateHeld(new RolloutGates.Hold.Refused("the pod is refused"))
                .rolloutGates();

        assertThat(plan(set).actions())
                .containsExactly(Action.emit(Reason.ROLLING_UPDATE_HALTED, "the pod is refused"));
        assertThat(RollingUpdate.nextReplica(set.view())).isEmpty();
    }

    @Test
    void a_supervised_update_replaces_the_replicas_and_then_waits() {
        SetFixture set = updating(3);
        set.rolloutGates = new RolloutGates(false, Deadlines.STABLE, Long.MAX_VALUE, Optional.empty());
        assertThat(deleted(set)).containsExactly("cache-2");

        set.with(1, node -> node.revision = "r2").with(2, node -> node.revision = "r2");
        assertThat(plan(set).request()).isEmpty();
        assertThat(events(plan(set))).containsExactly(Reason.MASTER_UPDATE_WAITING);

        set.rolloutGates = RolloutGates.DEFAULT;
        assertThat(plan(set).request()).containsInstanceOf(EpochChangeRequest.Switchover.class);
    }

    @Test
    void the_next_replacement_waits_for_the_configured_minimum_ready_time() {
        SetFixture set = updating(3);
        set.rolloutGates = new RolloutGates(true, Duration.ofSeconds(61), Long.MAX_VALUE, Optional.empty());

        assertThat(deleted(set)).isEmpty();
        assertThat(deleted(set.later(Duration.ofSeconds(1)))).containsExactly("cache-2");
    }

    @Test
    void an_update_waits_until_replica_lag_is_within_the_limit_and_polls_stale_offsets_again() {
        SetFixture set = updating(3).with(1, node -> node.offset = 89);
        set.rolloutGates = new RolloutGates(true, Deadlines.STABLE, 10, Optional.empty());
        assertThat(plan(set).actions()).isEmpty();

        set.node(1).askedAt = SetFixture.NOW.minusMillis(1);
        assertThat(plan(set).actions()).containsExactly(new Action.PollStatus("cache-1"));

        set.node(1).offset = 90;
        assertThat(deleted(set)).containsExactly("cache-2");
    }

    @Test
    void a_fenced_node_is_not_replaced() {
        SetFixture set = updating(3);
        set.fenced = Set.of("cache-2");
        assertThat(deleted(set)).containsExactly("cache-1");

        set.with(0, node -> node.revision = "r2").with(1, node -> node.revision = "r2");
        assertThat(plan(set).request()).isEmpty();
        assertThat(events(plan(set))).containsExactly(Reason.ROLLING_UPDATE_HALTED);
    }
}
