package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HibernationTest {
    private final SetFixture set = SetFixture.running(3);

    private FailoverStep step() {
        set.hibernated = true;
        return FailoverMachine.step(set.view(), CoordinatorState.fresh(SetFixture.COORDINATOR, SetFixture.NOW));
    }

    private List<String> deleted() {
        return step().actions().stream()
                .filter(Action.DeleteNode.class::isInstance)
                .map(action -> ((Action.DeleteNode) action).node())
                .toList();
    }

    @Test
    void hibernation_stops_the_master_before_the_replicas() {
        assertThat(step().actions()).contains(new Action.Peers("cache-0", List.of()));
        assertThat(deleted()).isEmpty();

        set.node(0).peers.clear();
        assertThat(deleted()).containsExactly("cache-0");

        set.node(0).silent().deleting = true;
        assertThat(step().actions()).hasOnlyElementsOfType(Action.WaitUntil.class);

        set.without(0);
        assertThat(deleted()).containsExactly("cache-1", "cache-2");

        set.without(1).without(2);
        assertThat(step().phase()).isEqualTo(Phase.HIBERNATED);
        assertThat(step().actions()).isEmpty();
    }

    @Test
    void hibernation_waits_for_a_synced_majority() {
        set.with(1, node -> node.synced = false).with(2, node -> node.synced = false);

        assertThat(step().phaseReason()).endsWith("hibernation waits: it requires a master and a synced majority");
    }

    @Test
    void hibernation_waits_while_the_disk_of_the_master_is_failing() {
        set.node(0).peers.clear();
        set.node(0).diskError = "No space left on device";

        assertThat(deleted()).isEmpty();
        assertThat(step().haltedStops())
                .containsExactly("hibernation waits: the disk is failing on cache-0: No space left on device."
                        + " Repair it, or raise spec.persistence.size if it is full");
    }

    @Test
    void hibernation_proceeds_only_while_a_majority_has_working_disks() {
        set.node(0).peers.clear();
        set.node(1).diskError = "No space left on device";
        assertThat(deleted()).containsExactly("cache-0");

        set.node(2).diskError = "No space left on device";
        assertThat(deleted()).isEmpty();
        assertThat(step().haltedStops())
                .containsExactly("hibernation waits: the disk is failing on cache-2: No space left on device."
                        + " Repair it, or raise spec.persistence.size if it is full");
    }

    @Test
    void hibernation_waits_for_a_scale_down() {
        set.replicas = 2;

        assertThat(step().phaseReason()).endsWith("hibernation waits: a scale-down is still removing voters");
    }
}
