package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.resource.ObservedNodeBuilder;
import io.redisreplicaset.operator.resource.ViewFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ObservedChangesTest {
    private Map<String, ObservedChanges.LastSeen> lastSeen = Map.of();

    @Test
    void a_newly_observed_node_causes_no_event() {
        assertThat(observe(ObservedNodeBuilder.replica(1).inProcess(7))).isEmpty();
    }

    @Test
    void an_unchanged_node_causes_no_event() {
        observe(ObservedNodeBuilder.master(0), ObservedNodeBuilder.replica(1));

        assertThat(observe(
                        ObservedNodeBuilder.master(0).at(2000),
                        ObservedNodeBuilder.replica(1).at(2000).withHeartbeatAge(90)))
                .isEmpty();
    }

    @Test
    void a_write_that_a_node_could_not_apply_is_reported_once() {
        observe(ObservedNodeBuilder.replica(1));

        assertThat(observe(ObservedNodeBuilder.replica(1).failing("could not apply 'hset' of its master")))
                .containsExactly("ReplicationFailed cache-1: cache-1 could not apply 'hset' of its master; it "
                        + "needs a full sync");
        assertThat(observe(ObservedNodeBuilder.replica(1).failing("could not apply 'hset' of its master")))
                .isEmpty();
        assertThat(observe(ObservedNodeBuilder.replica(1))).isEmpty();
    }

    @Test
    void each_runtime_config_change_on_the_master_is_reported_once() {
        assertThat(observe(ObservedNodeBuilder.master(0).changedAtRuntime(List.of("timeout"), List.of())))
                .containsExactly("RuntimeChangeDetected cache-0: A client changed cache-0 with CONFIG SET or ACL, and"
                        + " the next failover or switchover drops that. To keep the change, put it into spec.config:"
                        + " 'timeout'");

        ObservedNodeBuilder changed =
                ObservedNodeBuilder.master(0).changedAtRuntime(List.of("hz", "timeout"), List.of("app\u001b[2J"));
        assertThat(observe(changed))
                .singleElement()
                .asString()
                .endsWith("put it into spec.config: 'hz'; and spec.auth (users): 'app?[2J'");
        assertThat(observe(changed)).isEmpty();
    }

    @Test
    void the_runtime_change_event_does_not_suggest_adding_a_reserved_directive_to_spec_config() {
        List<String> settings = List.of("hz", "replicaset-quorum-timeout");

        assertThat(observe(ObservedNodeBuilder.master(0).changedAtRuntime(settings, List.of())))
                .singleElement()
                .asString()
                .endsWith("put it into spec.config: 'hz'. spec.config does not accept 'replicaset-quorum-timeout'");
    }

    @Test
    void a_runtime_change_of_replica_priority_is_not_reported() {
        assertThat(observe(ObservedNodeBuilder.master(0).changedAtRuntime(List.of("replica-priority"), List.of())))
                .isEmpty();
    }

    @Test
    void a_runtime_config_change_on_a_replica_is_reported_at_its_promotion() {
        assertThat(observe(ObservedNodeBuilder.replica(1).changedAtRuntime(List.of("hz"), List.of())))
                .isEmpty();

        assertThat(observe(ObservedNodeBuilder.master(1).changedAtRuntime(List.of("hz"), List.of())))
                .singleElement()
                .asString()
                .startsWith("RuntimeChangeDetected cache-1");
    }

    @Test
    void a_restart_is_reported() {
        observe(ObservedNodeBuilder.replica(1));

        assertThat(observe(ObservedNodeBuilder.replica(1).inProcess(2)))
                .containsExactly("NodeRestarted cache-1: cache-1 has restarted");
    }

    @Test
    void a_restart_that_may_have_lost_writes_is_reported_as_such() {
        observe(ObservedNodeBuilder.replica(1));

        assertThat(observe(ObservedNodeBuilder.replica(1).inProcess(2).notIntact()))
                .containsExactly("NodeRestarted cache-1: cache-1 has restarted, and may have lost writes");
    }

    @Test
    void a_restart_on_a_new_disk_emits_only_node_replaced() {
        observe(ObservedNodeBuilder.replica(1));

        assertThat(observe(ObservedNodeBuilder.replica(1).onDisk("new").inProcess(2)))
                .containsExactly("NodeReplaced cache-1: cache-1 has a new disk and needs a full sync");
    }

    @Test
    void a_node_that_was_unreachable_is_compared_with_its_last_known_status() {
        observe(ObservedNodeBuilder.replica(1));
        assertThat(observe(ObservedNodeBuilder.replica(1).silent())).isEmpty();

        assertThat(observe(ObservedNodeBuilder.replica(1).inProcess(2))).hasSize(1);
    }

    @Test
    void a_replaced_pod_that_stopped_answering_before_its_deletion_was_seen_causes_no_event() {
        observe(ObservedNodeBuilder.replica(1));
        observe(ObservedNodeBuilder.replica(1).silent());
        observe();
        observe(ObservedNodeBuilder.replica(1).silent());

        assertThat(observe(ObservedNodeBuilder.replica(1).inProcess(2))).isEmpty();
        assertThat(observe(ObservedNodeBuilder.replica(1).inProcess(3)))
                .containsExactly("NodeRestarted cache-1: cache-1 has restarted");
    }

    @Test
    void a_replaced_pod_that_did_not_stop_cleanly_is_reported() {
        observe(ObservedNodeBuilder.replica(1));
        observe(ObservedNodeBuilder.replica(1).silent());
        assertThat(observe()).isEmpty();

        assertThat(observe(ObservedNodeBuilder.replica(1).inProcess(2).notIntact()))
                .containsExactly("NodeRestarted cache-1: cache-1 has restarted, and may have lost writes");
    }

    @Test
    void a_node_that_returns_unchanged_causes_no_event() {
        observe(ObservedNodeBuilder.replica(1));
        observe(ObservedNodeBuilder.replica(1).silent());

        assertThat(observe(ObservedNodeBuilder.replica(1))).isEmpty();
    }

    @Test
    void two_restarts_cause_two_events() {
        observe(ObservedNodeBuilder.replica(1));

        assertThat(observe(ObservedNodeBuilder.replica(1).inProcess(2))).hasSize(1);
        assertThat(observe(ObservedNodeBuilder.replica(1).inProcess(3))).hasSize(1);
        assertThat(observe(ObservedNodeBuilder.replica(1).inProcess(3))).isEmpty();
    }

    @Test
    void fencing_a_master_is_reported_once() {
        observe(ObservedNodeBuilder.master(0));

        assertThat(observe(ObservedNodeBuilder.master(0).fenced(2)))
                .containsExactly("NodeFenced cache-0: cache-0 no longer accepts writes: it promised epoch 2");
        assertThat(observe(ObservedNodeBuilder.master(0).fenced(3)))
                .as("it is fenced already")
                .isEmpty();
    }

    @Test
    void fencing_a_replica_is_not_reported() {
        observe(ObservedNodeBuilder.replica(1));

        assertThat(observe(ObservedNodeBuilder.replica(1).fenced(2))).isEmpty();
    }

    @Test
    void fencing_a_master_for_a_voter_change_is_not_reported() {
        observe(ObservedNodeBuilder.master(0));
        Attempt attempt = new Attempt(
                2,
                "somebody",
                FailoverKind.VOTERS,
                FailoverStage.FENCING,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "cache-3 is synced",
                0,
                ViewFixture.NOW);

        assertThat(observe(
                        ViewFixture.of(ObservedNodeBuilder.master(0).fenced(2)).with(attempt)))
                .isEmpty();
    }

    @Test
    void a_master_that_learned_of_a_later_epoch_is_reported_as_fenced_for_that_reason() {
        observe(ObservedNodeBuilder.master(0));

        assertThat(observe(ObservedNodeBuilder.master(0).fenced(1)))
                .containsExactly("NodeFenced cache-0: cache-0 no longer accepts writes: it learned of a later epoch");
    }

    @Test
    void the_restart_of_a_deleted_pod_is_not_reported() {
        observe(ObservedNodeBuilder.replica(1));
        observe(ObservedNodeBuilder.replica(1).leaving());
        observe();

        assertThat(observe(ObservedNodeBuilder.replica(1).inProcess(2))).isEmpty();
        assertThat(observe(ObservedNodeBuilder.replica(1).inProcess(3)))
                .as("and nobody ended that one")
                .hasSize(1);
    }

    @Test
    void a_running_full_sync_is_reported_with_its_upstream() {
        assertThat(states(
                        ObservedNodeBuilder.master(0),
                        ObservedNodeBuilder.replica(1).inFullSync(),
                        ObservedNodeBuilder.replica(2)))
                .containsExactly("NodeResyncing cache-1: cache-1 is doing a full sync from cache-0");
        assertThat(states(
                        ObservedNodeBuilder.master(0), ObservedNodeBuilder.replica(1), ObservedNodeBuilder.replica(2)))
                .isEmpty();
    }

    @Test
    void a_failing_disk_is_reported_until_it_recovers() {
        assertThat(states(
                        ObservedNodeBuilder.master(0).withDiskError("No space left on device"),
                        ObservedNodeBuilder.replica(1)))
                .containsExactly("DiskFailing cache-0: The disk of cache-0 fails: No space left on device");
    }

    @Test
    void a_full_sync_from_outside_the_set_is_reported_with_the_address() {
        assertThat(states(ObservedNodeBuilder.replica(1).following(6).inFullSync()))
                .containsExactly("NodeResyncing cache-1: cache-1 is doing a full sync from 10.0.0.7:6379");
    }

    @Test
    void scaling_is_reported() {
        assertThat(ObservedChanges.ofScale(ViewFixture.intent(3), ViewFixture.intent(3)))
                .isEmpty();
        assertThat(format(ObservedChanges.ofScale(ViewFixture.intent(3), ViewFixture.intent(5))))
                .containsExactly("ScaledUp : Scaling from 3 to 5 nodes");
        assertThat(format(ObservedChanges.ofScale(ViewFixture.intent(5), ViewFixture.intent(3))))
                .containsExactly("ScaledDown : Scaling from 5 to 3 nodes");
    }

    /// Observes the nodes as a coordinator does, remembers their statuses, and returns the resulting Events.
    private List<String> observe(ObservedNodeBuilder... nodes) {
        return observe(ViewFixture.of(nodes));
    }

    private List<String> observe(ViewFixture scene) {
        List<String> events = format(ObservedChanges.ofNodes(lastSeen, scene.view()));
        lastSeen = ObservedChanges.remember(lastSeen, scene.view());
        return events;
    }

    private static List<String> states(ObservedNodeBuilder... nodes) {
        return format(ObservedChanges.statesOfNodes(ViewFixture.of(nodes).view()));
    }

    private static List<String> format(List<Action.Emit> events) {
        return events.stream()
                .map(event -> event.reason().word() + " " + event.node().orElse("") + ": " + event.message())
                .toList();
    }
}
