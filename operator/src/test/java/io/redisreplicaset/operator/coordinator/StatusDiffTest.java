package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.resource.Scene;
import io.redisreplicaset.operator.resource.SceneNode;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class StatusDiffTest {
    @Test
    void offsets_and_ages_are_no_news() {
        assertThat(differ(SceneNode.replica(1), SceneNode.replica(1).at(99_999).heard(240)))
                .isFalse();
        assertThat(differ(
                        SceneNode.replica(1).withoutLink(100),
                        SceneNode.replica(1).withoutLink(900)))
                .isFalse();
    }

    @Test
    void that_a_peer_is_heard_for_the_first_time_is_news() {
        assertThat(differ(SceneNode.replica(1).heard(-1), SceneNode.replica(1).heard(0)))
                .isTrue();
    }

    @Test
    void the_memory_budget_of_the_master_is_news_and_its_use_is_not() {
        SceneNode before = SceneNode.master(0).withMemory(80, 0, 256);

        assertThat(differ(before, SceneNode.master(0).withMemory(80, 0, 256).using(50)))
                .isFalse();
        assertThat(differ(before, SceneNode.master(0).withMemory(80, 0, 256).full()))
                .isTrue();
        assertThat(differ(before, SceneNode.master(0).withMemory(80, 200, 256))).isTrue();
        assertThat(differ(before, SceneNode.master(0).withMemory(80, 0, 300))).isTrue();
    }

    static Stream<UnaryOperator<SceneNode>> changes() {
        return Stream.of(
                node -> node.fenced(1),
                node -> node.ofEpoch(2),
                node -> node.inProcess(2),
                node -> node.onDisk("another"),
                node -> node.notIntact(),
                node -> node.following(2),
                node -> node.copying(),
                node -> node.withoutLink(1),
                node -> node.paused());
    }

    @ParameterizedTest
    @MethodSource("changes")
    void what_can_change_a_decision_is_news(UnaryOperator<SceneNode> change) {
        assertThat(differ(SceneNode.replica(1), change.apply(SceneNode.replica(1))))
                .isTrue();
    }

    @Test
    void that_a_node_answers_no_more_is_news_and_that_it_still_does_not_is_none() {
        Observation<NodeStatus> known = fact(SceneNode.replica(1));
        Observation<NodeStatus> unknown = fact(SceneNode.replica(1).silent());

        assertThat(StatusDiff.differ(known, unknown)).isTrue();
        assertThat(StatusDiff.differ(unknown, known)).isTrue();
        assertThat(StatusDiff.differ(
                        unknown, new Observation.Unknown<>("connection refused", Scene.NOW.plusSeconds(9))))
                .isFalse();
    }

    @Test
    void how_far_a_node_is_that_reads_its_own_file_is_news() {
        Observation<NodeStatus> some = new Observation.Unknown<>("LOADING 10 % of the data is loaded", Scene.NOW);
        Observation<NodeStatus> same =
                new Observation.Unknown<>("LOADING 10 % of the data is loaded", Scene.NOW.plusSeconds(1));
        Observation<NodeStatus> more =
                new Observation.Unknown<>("LOADING 20 % of the data is loaded", Scene.NOW.plusSeconds(2));

        assertThat(StatusDiff.differ(some, same)).isFalse();
        assertThat(StatusDiff.differ(same, more)).isTrue();
    }

    private static boolean differ(SceneNode before, SceneNode after) {
        return StatusDiff.differ(fact(before), fact(after));
    }

    private static Observation<NodeStatus> fact(SceneNode node) {
        return node.observed(Scene.NOW).status();
    }
}
