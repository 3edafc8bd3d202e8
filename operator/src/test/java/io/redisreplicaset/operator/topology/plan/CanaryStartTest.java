package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Deadlines;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A new set with a custom configuration starts one canary node first, to detect an invalid configuration.
final class CanaryStartTest {
    private final SetFixture set = configured();

    private static SetFixture configured() {
        SetFixture set = SetFixture.newlyCreated(3).without(0).without(1).without(2);
        set.hasOwnConfig = true;
        return set;
    }

    private static SetFixture withOne() {
        SetFixture set = SetFixture.newlyCreated(3).without(1).without(2);
        set.hasOwnConfig = true;
        set.node(0).seenSince = SetFixture.NOW;
        return set;
    }

    private static List<String> created(SetFixture set) {
        return TopologyPlanner.alwaysSafeActions(set.view()).stream()
                .flatMap(action ->
                        action instanceof Action.CreateNode(String node, String _) ? Stream.of(node) : Stream.empty())
                .toList();
    }

    private static List<String> deleted(SetFixture set) {
        return TopologyPlanner.alwaysSafeActions(set.view()).stream()
                .flatMap(action -> action instanceof Action.DeleteNode(String node, String _, boolean _)
                        ? Stream.of(node)
                        : Stream.empty())
                .toList();
    }

    @Test
    void all_nodes_start_together_without_a_custom_config() {
        set.hasOwnConfig = false;

        assertThat(created(set)).containsExactly("cache-0", "cache-1", "cache-2");
    }

    @Test
    void one_canary_node_tries_a_custom_configuration() {
        assertThat(created(set)).containsExactly("cache-0");
        assertThat(created(withOne().with(0, NodeFixture::silent))).isEmpty();
    }

    @Test
    void the_other_nodes_start_once_the_canary_responds() {
        assertThat(created(withOne())).containsExactly("cache-1", "cache-2");
    }

    @Test
    void a_rejected_configuration_affects_only_the_canary() {
        SetFixture refused = withOne().with(0, node -> node.crashLooping("no such value"));

        assertThat(created(refused.later(Duration.ofHours(1)))).isEmpty();
        assertThat(deleted(refused)).isEmpty();
    }

    @Test
    void a_corrected_config_replaces_the_crashing_canary_before_other_nodes_are_created() {
        SetFixture fixed = withOne().with(0, node -> node.crashLooping("no such value"));
        fixed.revision = "r2";

        assertThat(deleted(fixed)).containsExactly("cache-0");
        assertThat(created(fixed)).isEmpty();
        assertThat(created(fixed.without(0))).containsExactly("cache-0");
    }

    @Test
    void a_slow_canary_delays_the_other_nodes_only_for_a_limited_time() {
        SetFixture late = withOne().with(0, NodeFixture::silent);

        assertThat(created(late.later(Deadlines.BOOTSTRAP_TIMEOUT))).containsExactly("cache-1", "cache-2");
    }

    @Test
    void an_initialized_set_recreates_a_missing_node_without_a_canary() {
        SetFixture running =
                SetFixture.running(3).without(2).with(0, NodeFixture::silent).with(1, NodeFixture::silent);
        running.hasOwnConfig = true;

        assertThat(created(running)).containsExactly("cache-2");
    }

    /// For example, the node's pod mounts a Secret that does not exist.
    @Test
    void a_node_without_an_address_is_replaced_when_the_specification_is_corrected() {
        SetFixture set = SetFixture.newlyCreated(3).with(1, node -> node.silent().address = Optional.empty());
        assertThat(deleted(set)).isEmpty();

        set.revision = "r2";

        assertThat(deleted(set)).containsExactly("cache-1");
    }

    /// For example, the pod requested more memory than is available, or an image that does not exist.
    @Test
    void a_node_that_never_ran_is_recreated_when_the_spec_is_fixed() {
        SetFixture set = SetFixture.newlyCreated(3);
        for (int i = 0; i < 3; i++) {
            set.node(i).unschedulable();
        }
        assertThat(deleted(set)).isEmpty();

        set.revision = "r2";

        assertThat(deleted(set)).containsExactly("cache-0", "cache-1", "cache-2");
    }
}
