package io.redisreplicaset.operator.topology.plan;
import io.redisreplicaset.operator.topology.NodeSketch;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.SetSketch;
import io.redisreplicaset.operator.topology.model.Deadlines;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A new set with a custom configuration starts one canary node first, to detect an invalid configuration.
final class CanaryStartTest {
    private final SetSketch set = configured();

    private static SetSketch configured() {
        SetSketch set = SetSketch.justMade(3).without(0).without(1).without(2);
        set.hasOwnConfig = true;
        return set;
    }

    private static SetSketch withOne() {
        SetSketch set = SetSketch.justMade(3).without(1).without(2);
        set.hasOwnConfig = true;
        set.node(0).seenSince = SetSketch.NOW;
        return set;
    }

    private static List<String> created(SetSketch set) {
        return TopologyPlanner.alwaysSafeActions(set.view()).stream()
                .flatMap(action ->
                        action instanceof Action.CreateNode(String node, String _) ? Stream.of(node) : Stream.empty())
                .toList();
    }

    private static List<String> deleted(SetSketch set) {
        return TopologyPlanner.alwaysSafeActions(set.view()).stream()
                .flatMap(action ->
                        action instanceof Action.DeleteNode(String node, String _) ? Stream.of(node) : Stream.empty())
                .toList();
    }

    @Test
    void all_begin_at_once_where_there_is_nothing_to_refuse() {
        set.hasOwnConfig = false;

        assertThat(created(set)).containsExactly("cache-0", "cache-1", "cache-2");
    }

    @Test
    void one_tries_what_the_user_wrote() {
        assertThat(created(set)).containsExactly("cache-0");
        assertThat(created(withOne().with(0, NodeSketch::silent))).isEmpty();
    }

    @Test
    void the_others_follow_as_soon_as_it_answers() {
        assertThat(created(withOne())).containsExactly("cache-1", "cache-2");
    }

    @Test
    void a_refusal_stays_the_trouble_of_one() {
        SetSketch refused = withOne().with(0, node -> node.refusesToRun("no such value"));

        assertThat(created(refused.later(Duration.ofHours(1)))).isEmpty();
        assertThat(deleted(refused)).isEmpty();
    }

    @Test
    void another_configuration_gets_another_try() {
        SetSketch mended = withOne().with(0, node -> node.refusesToRun("no such value"));
        mended.revision = "r2";

        assertThat(deleted(mended)).containsExactly("cache-0");
        assertThat(created(mended)).isEmpty();
        assertThat(created(mended.without(0))).containsExactly("cache-0");
    }

    @Test
    void one_that_is_late_for_another_reason_does_not_hold_up_the_rest_for_long() {
        SetSketch late = withOne().with(0, NodeSketch::silent);

        assertThat(created(late.later(Deadlines.BOOTSTRAP_TIMEOUT))).containsExactly("cache-1", "cache-2");
    }

    @Test
    void a_node_of_a_set_with_data_is_made_again_whatever_the_others_do() {
        SetSketch running =
                SetSketch.running(3).without(2).with(0, NodeSketch::silent).with(1, NodeSketch::silent);
        running.hasOwnConfig = true;

        assertThat(created(running)).containsExactly("cache-2");
    }

    /// For example, the node's pod mounts a Secret that does not exist.
    @Test
    void a_node_without_an_address_is_replaced_when_the_specification_is_corrected() {
        SetSketch set = SetSketch.justMade(3).with(1, node -> node.silent().address = Optional.empty());
        assertThat(deleted(set)).isEmpty();

        set.revision = "r2";

        assertThat(deleted(set)).containsExactly("cache-1");
    }

    /// For example, the pod requested more memory than is available, or an image that does not exist.
    @Test
    void a_node_that_never_ran_is_made_anew_from_a_specification_that_was_mended() {
        SetSketch set = SetSketch.justMade(3);
        for (int i = 0; i < 3; i++) {
            set.node(i).findsNoHost();
        }
        assertThat(deleted(set)).isEmpty();

        set.revision = "r2";

        assertThat(deleted(set)).containsExactly("cache-0", "cache-1", "cache-2");
    }
}
