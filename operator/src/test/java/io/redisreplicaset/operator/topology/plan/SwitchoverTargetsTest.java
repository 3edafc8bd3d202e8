package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.ClusterView;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class SwitchoverTargetsTest {
    private static void isNoTargetWhen(Consumer<NodeFixture> change) {
        SetFixture set = SetFixture.running(3).with(1, change);

        assertThat(SwitchoverTargets.all(set.view())).containsExactly(set.voter(2));
    }

    @Test
    void every_synced_voter_but_the_master_can_take_over() {
        SetFixture set = SetFixture.running(3);

        assertThat(SwitchoverTargets.all(set.view())).containsExactly(set.voter(1), set.voter(2));
    }

    private static ClusterView withMismatch(SetFixture set, String node) {
        set.mismatched = Set.of(node);
        return set.view();
    }

    @Test
    void a_node_with_mismatched_data_is_not_eligible() {
        SetFixture set = SetFixture.running(3);

        assertThat(SwitchoverTargets.all(withMismatch(set, "cache-1"))).containsExactly(set.voter(2));
    }

    @Test
    void a_node_with_mismatched_data_is_the_last_choice_of_a_master_that_shuts_down() {
        SetFixture three = SetFixture.running(3).with(0, node -> node.shuttingDown = true);
        SetFixture pair = SetFixture.running(2).with(0, node -> node.shuttingDown = true);

        assertThat(SwitchoverTargets.best(withMismatch(three, "cache-1"))).contains(three.voter(2));
        assertThat(SwitchoverTargets.best(withMismatch(pair, "cache-1"))).contains(pair.voter(1));
    }

    @Test
    void an_unsynced_node_is_not_eligible() {
        isNoTargetWhen(node -> node.synced = false);
    }

    @Test
    void a_node_that_may_have_lost_writes_is_not_eligible() {
        isNoTargetWhen(node -> node.intact = false);
    }

    @Test
    void a_terminating_node_is_not_eligible() {
        isNoTargetWhen(node -> node.deleting = true);
        isNoTargetWhen(node -> node.shuttingDown = true);
    }

    @Test
    void a_busy_or_stalled_node_is_not_eligible() {
        isNoTargetWhen(node -> node.busy(Activity.Work.KILLABLE_SCRIPT, 2_000));
        isNoTargetWhen(node -> node.stalled(2_000));
    }

    @Test
    void an_unresponsive_node_is_not_eligible() {
        isNoTargetWhen(NodeFixture::silent);
    }

    @Test
    void a_node_that_returned_on_a_new_disk_is_not_eligible() {
        isNoTargetWhen(node -> node.disk = "disk-1b");
    }

    @Test
    void a_non_voter_or_a_node_being_scaled_away_is_not_eligible() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.replicas = 2;

        assertThat(SwitchoverTargets.all(set.view())).containsExactly(set.voter(1));
    }

    @Test
    void a_stable_node_is_preferred_to_a_recently_started_one() {
        SetFixture set =
                SetFixture.running(3).with(1, node -> node.readySince = Optional.of(SetFixture.NOW.minusSeconds(1)));
        assertThat(SwitchoverTargets.best(set.view())).contains(set.voter(2));
    }

    @Test
    void targets_are_ranked_by_current_revision_then_replica_priority_then_ordinal() {
        SetFixture set = SetFixture.running(4);
        assertThat(SwitchoverTargets.best(set.view())).contains(set.voter(1));

        set.node(2).priority = 10;
        assertThat(SwitchoverTargets.best(set.view())).contains(set.voter(2));

        set.revision = "r2";
        set.node(3).revision = "r2";
        assertThat(SwitchoverTargets.best(set.view())).contains(set.voter(3));

        set.node(3).diskError = "No space left on device";
        assertThat(SwitchoverTargets.best(set.view())).contains(set.voter(2));

        set.node(3).diskError = "";
        // A node with a replication error is the last resort if the master must be replaced.
        set.node(3).upstreamError = "could not apply 'hset' of its master";
        assertThat(SwitchoverTargets.best(set.view())).contains(set.voter(2));
    }
}
