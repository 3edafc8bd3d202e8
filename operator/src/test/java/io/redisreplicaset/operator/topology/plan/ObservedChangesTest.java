package io.redisreplicaset.operator.topology.plan;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ObservedNode;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.resource.Scene;
import io.redisreplicaset.operator.resource.SceneNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ObservedChangesTest {
    private final Map<String, ObservedChanges.LastSeen> lastSeen = new HashMap<>();

    @Test
    void a_node_that_is_seen_for_the_first_time_is_no_happening() {
        assertThat(see(SceneNode.replica(1).inProcess(7))).isEmpty();
    }

    @Test
    void where_nothing_changed_there_is_nothing_to_tell() {
        see(SceneNode.master(0), SceneNode.replica(1));

        assertThat(see(
                        SceneNode.master(0).at(2000),
                        SceneNode.replica(1).at(2000).heard(90)))
                .isEmpty();
    }

    @Test
    void a_write_that_a_node_could_not_apply_is_told_once() {
        see(SceneNode.replica(1));

        assertThat(see(SceneNode.replica(1).failing("could not apply 'hset' of its master")))
                .containsExactly("ReplicationFailed cache-1: cache-1 could not apply 'hset' of its master; it " + "needs a full sync");
        assertThat(see(SceneNode.replica(1).failing("could not apply 'hset' of its master")))
                .isEmpty();
        assertThat(see(SceneNode.replica(1))).isEmpty();
    }

    @Test
    void each_runtime_change_on_the_master_is_reported_once() {
        assertThat(see(SceneNode.master(0).changedAtRuntime(List.of("timeout"), List.of())))
                .containsExactly("RuntimeChangeDetected cache-0: A client changed cache-0 with CONFIG SET or ACL, and"
                        + " the next failover or switchover drops that. To keep the change, put it into spec.config:"
                        + " 'timeout'");

        SceneNode changed = SceneNode.master(0).changedAtRuntime(List.of("hz", "timeout"), List.of("app\u001b[2J"));
        assertThat(see(changed))
                .singleElement()
                .asString()
                .endsWith("put it into spec.config: 'hz'; and spec.auth (users): 'app?[2J'");
        assertThat(see(changed)).isEmpty();
    }

    @Test
    void a_setting_that_spec_config_refuses_is_not_recommended_for_it() {
        List<String> settings = List.of("hz", "replicaset-quorum-timeout");

        assertThat(see(SceneNode.master(0).changedAtRuntime(settings, List.of())))
                .singleElement()
                .asString()
                .endsWith("put it into spec.config: 'hz'. spec.config does not accept 'replicaset-quorum-timeout'");
    }

    @Test
    void a_priority_belongs_to_one_data_node_and_is_not_reported() {
        assertThat(see(SceneNode.master(0).changedAtRuntime(List.of("replica-priority"), List.of())))
                .isEmpty();
    }

    @Test
    void a_runtime_change_on_a_replica_is_reported_at_its_promotion() {
        assertThat(see(SceneNode.replica(1).changedAtRuntime(List.of("hz"), List.of())))
                .isEmpty();

        assertThat(see(SceneNode.master(1).changedAtRuntime(List.of("hz"), List.of())))
                .singleElement()
                .asString()
                .startsWith("RuntimeChangeDetected cache-1");
    }

    @Test
    void another_process_is_told() {
        see(SceneNode.replica(1));

        assertThat(see(SceneNode.replica(1).inProcess(2)))
                .containsExactly("NodeRestarted cache-1: cache-1 has restarted");
    }

    @Test
    void a_process_that_cannot_prove_what_it_holds_is_told_as_such() {
        see(SceneNode.replica(1));

        assertThat(see(SceneNode.replica(1).inProcess(2).notIntact()))
                .containsExactly(
                        "NodeRestarted cache-1: cache-1 has restarted, and may have lost writes");
    }

    @Test
    void another_disk_is_told_and_not_that_the_process_is_another_one_too() {
        see(SceneNode.replica(1));

        assertThat(see(SceneNode.replica(1).onDisk("new").inProcess(2)))
                .containsExactly("NodeReplaced cache-1: cache-1 has a new disk and needs a full sync");
    }

    @Test
    void a_node_that_was_unknown_in_between_is_compared_with_what_it_said_before() {
        see(SceneNode.replica(1));
        assertThat(see(SceneNode.replica(1).silent())).isEmpty();
        assertThat(see()).isEmpty();

        assertThat(see(SceneNode.replica(1).inProcess(2))).hasSize(1);
    }

    @Test
    void a_node_that_comes_back_as_it_was_is_no_happening() {
        see(SceneNode.replica(1));
        see(SceneNode.replica(1).silent());

        assertThat(see(SceneNode.replica(1))).isEmpty();
    }

    @Test
    void two_restarts_are_two_happenings() {
        see(SceneNode.replica(1));

        assertThat(see(SceneNode.replica(1).inProcess(2))).hasSize(1);
        assertThat(see(SceneNode.replica(1).inProcess(3))).hasSize(1);
        assertThat(see(SceneNode.replica(1).inProcess(3))).isEmpty();
    }

    @Test
    void a_master_that_promised_a_later_epoch_takes_no_more_writes() {
        see(SceneNode.master(0));

        assertThat(see(SceneNode.master(0).fenced(2)))
                .containsExactly("NodeFenced cache-0: cache-0 no longer accepts writes: it promised epoch 2");
        assertThat(see(SceneNode.master(0).fenced(3)))
                .as("it is fenced already")
                .isEmpty();
    }

    @Test
    void a_replica_that_promised_a_later_epoch_had_no_writes_to_take() {
        see(SceneNode.replica(1));

        assertThat(see(SceneNode.replica(1).fenced(2))).isEmpty();
    }

    @Test
    void a_change_of_voters_gives_the_master_back_what_it_takes() {
        see(SceneNode.master(0));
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
                Scene.NOW);

        assertThat(see(Scene.of(SceneNode.master(0).fenced(2)).with(attempt))).isEmpty();
    }

    @Test
    void a_master_that_was_away_and_heard_of_its_successor_has_promised_nothing() {
        see(SceneNode.master(0));

        assertThat(see(SceneNode.master(0).fenced(1)))
                .containsExactly("NodeFenced cache-0: cache-0 no longer accepts writes: it learned of a later epoch");
    }

    @Test
    void a_process_that_somebody_ended_is_expected_to_be_another_one() {
        see(SceneNode.replica(1));
        see(SceneNode.replica(1).leaving());
        see();

        assertThat(see(SceneNode.replica(1).inProcess(2))).isEmpty();
        assertThat(see(SceneNode.replica(1).inProcess(3)))
                .as("and nobody ended that one")
                .hasSize(1);
    }

    @Test
    void a_copy_is_told_with_its_upstream_as_long_as_it_goes_on() {
        assertThat(states(SceneNode.master(0), SceneNode.replica(1).copying(), SceneNode.replica(2)))
                .containsExactly("NodeResyncing cache-1: cache-1 is doing a full sync from cache-0");
        assertThat(states(SceneNode.master(0), SceneNode.replica(1), SceneNode.replica(2)))
                .isEmpty();
    }

    @Test
    void a_disk_that_fails_is_named_as_long_as_it_does() {
        assertThat(states(SceneNode.master(0).withDiskError("No space left on device"), SceneNode.replica(1)))
                .containsExactly("DiskFailing cache-0: The disk of cache-0 fails: No space left on device");
    }

    @Test
    void a_copy_of_somebody_elses_data_is_told_with_the_address() {
        assertThat(states(SceneNode.replica(1).following(6).copying()))
                .containsExactly("NodeResyncing cache-1: cache-1 is doing a full sync from 10.0.0.7:6379");
    }

    @Test
    void another_number_of_nodes_is_told() {
        assertThat(ObservedChanges.ofScale(Scene.intent(3), Scene.intent(3))).isEmpty();
        assertThat(words(ObservedChanges.ofScale(Scene.intent(3), Scene.intent(5))))
                .containsExactly("ScaledUp : Scaling from 3 to 5 nodes");
        assertThat(words(ObservedChanges.ofScale(Scene.intent(5), Scene.intent(3))))
                .containsExactly("ScaledDown : Scaling from 5 to 3 nodes");
    }

    /// Observes the nodes as a coordinator does, remembers their statuses, and returns the resulting Events.
    private List<String> see(SceneNode... nodes) {
        return see(Scene.of(nodes));
    }

    private List<String> see(Scene scene) {
        List<String> events = words(ObservedChanges.ofNodes(lastSeen, scene.view()));
        for (ObservedNode node : scene.view().observed().nodes()) {
            node.status()
                    .known()
                    .ifPresent(
                            status -> lastSeen.put(node.name(), new ObservedChanges.LastSeen(status, node.deleting())));
        }
        return events;
    }

    private static List<String> states(SceneNode... nodes) {
        return words(ObservedChanges.statesOfNodes(Scene.of(nodes).view()));
    }

    private static List<String> words(List<Action.Emit> events) {
        return events.stream()
                .map(event -> event.reason().word() + " " + event.node().orElse("") + ": " + event.message())
                .toList();
    }
}
