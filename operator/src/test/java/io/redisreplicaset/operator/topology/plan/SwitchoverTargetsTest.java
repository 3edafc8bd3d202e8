package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Activity;
import java.util.Optional;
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

    @Test
    void not_a_node_that_is_not_synced() {
        isNoTargetWhen(node -> node.synced = false);
    }

    @Test
    void not_a_node_that_may_have_forgotten_something() {
        isNoTargetWhen(node -> node.intact = false);
    }

    @Test
    void not_a_node_that_is_about_to_end() {
        isNoTargetWhen(node -> node.deleting = true);
        isNoTargetWhen(node -> node.shuttingDown = true);
    }

    @Test
    void not_a_node_that_is_busy_or_stalled() {
        isNoTargetWhen(node -> node.busy(Activity.Work.KILLABLE_SCRIPT, 2_000));
        isNoTargetWhen(node -> node.stalled(2_000));
    }

    @Test
    void not_a_node_that_does_not_answer() {
        isNoTargetWhen(NodeFixture::silent);
    }

    @Test
    void not_a_name_that_came_back_on_another_disk() {
        isNoTargetWhen(node -> node.disk = "disk-1b");
    }

    @Test
    void not_a_learner_and_not_a_node_that_is_scaled_away() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.replicas = 2;

        assertThat(SwitchoverTargets.all(set.view())).containsExactly(set.voter(1));
    }

    @Test
    void of_two_that_are_as_good_the_one_that_has_run_for_a_while() {
        SetFixture set =
                SetFixture.running(3).with(1, node -> node.readySince = Optional.of(SetFixture.NOW.minusSeconds(1)));
        assertThat(SwitchoverTargets.best(set.view())).contains(set.voter(2));
    }

    @Test
    void the_best_is_of_the_current_revision_then_of_the_lower_priority_then_of_the_lower_ordinal() {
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
