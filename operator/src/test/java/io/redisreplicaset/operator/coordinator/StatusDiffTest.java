package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.resource.ObservedNodeBuilder;
import io.redisreplicaset.operator.resource.ViewFixture;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class StatusDiffTest {
    @Test
    void changed_replication_offsets_and_ages_do_not_count_as_a_status_change() {
        assertThat(differ(
                        ObservedNodeBuilder.replica(1),
                        ObservedNodeBuilder.replica(1).at(99_999).withHeartbeatAge(240)))
                .isFalse();
        assertThat(differ(
                        ObservedNodeBuilder.replica(1).withoutLink(100),
                        ObservedNodeBuilder.replica(1).withoutLink(900)))
                .isFalse();
    }

    @Test
    void the_first_heartbeat_of_a_peer_is_a_change() {
        assertThat(differ(
                        ObservedNodeBuilder.replica(1).withHeartbeatAge(-1),
                        ObservedNodeBuilder.replica(1).withHeartbeatAge(0)))
                .isTrue();
    }

    @Test
    void changed_memory_limits_or_full_memory_count_as_a_status_change_but_mere_usage_does_not() {
        ObservedNodeBuilder before = ObservedNodeBuilder.master(0).withMemory(80, 0, 256);

        assertThat(differ(
                        before,
                        ObservedNodeBuilder.master(0).withMemory(80, 0, 256).using(50)))
                .isFalse();
        assertThat(differ(
                        before,
                        ObservedNodeBuilder.master(0).withMemory(80, 0, 256).full()))
                .isTrue();
        assertThat(differ(before, ObservedNodeBuilder.master(0).withMemory(80, 200, 256)))
                .isTrue();
        assertThat(differ(before, ObservedNodeBuilder.master(0).withMemory(80, 0, 300)))
                .isTrue();
    }

    static Stream<UnaryOperator<ObservedNodeBuilder>> changes() {
        return Stream.of(
                node -> node.fenced(1),
                node -> node.ofEpoch(2),
                node -> node.inProcess(2),
                node -> node.onDisk("another"),
                node -> node.notIntact(),
                node -> node.following(2),
                node -> node.inFullSync(),
                node -> node.withoutLink(1),
                node -> node.paused());
    }

    @ParameterizedTest
    @MethodSource("changes")
    void every_field_that_affects_a_decision_is_compared(UnaryOperator<ObservedNodeBuilder> change) {
        assertThat(differ(ObservedNodeBuilder.replica(1), change.apply(ObservedNodeBuilder.replica(1))))
                .isTrue();
    }

    @Test
    void a_data_node_status_differs_when_reachability_changes_but_not_when_only_the_error_does() {
        Observation<NodeStatus> known = observation(ObservedNodeBuilder.replica(1));
        Observation<NodeStatus> unknown =
                observation(ObservedNodeBuilder.replica(1).silent());

        assertThat(StatusDiff.differ(known, unknown)).isTrue();
        assertThat(StatusDiff.differ(unknown, known)).isTrue();
        assertThat(StatusDiff.differ(
                        unknown, new Observation.Unknown<>("connection refused", ViewFixture.NOW.plusSeconds(9))))
                .isFalse();
    }

    @Test
    void loading_progress_is_a_change() {
        Observation<NodeStatus> some = new Observation.Unknown<>("LOADING 10 % of the data is loaded", ViewFixture.NOW);
        Observation<NodeStatus> same =
                new Observation.Unknown<>("LOADING 10 % of the data is loaded", ViewFixture.NOW.plusSeconds(1));
        Observation<NodeStatus> more =
                new Observation.Unknown<>("LOADING 20 % of the data is loaded", ViewFixture.NOW.plusSeconds(2));

        assertThat(StatusDiff.differ(some, same)).isFalse();
        assertThat(StatusDiff.differ(same, more)).isTrue();
    }

    private static boolean differ(ObservedNodeBuilder before, ObservedNodeBuilder after) {
        return StatusDiff.differ(observation(before), observation(after));
    }

    private static Observation<NodeStatus> observation(ObservedNodeBuilder node) {
        return node.observed(ViewFixture.NOW).status();
    }
}
