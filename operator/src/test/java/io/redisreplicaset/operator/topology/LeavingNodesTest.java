package io.redisreplicaset.operator.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.resource.ObservedNodeBuilder;
import io.redisreplicaset.operator.resource.ViewFixture;
import io.redisreplicaset.operator.topology.model.Action;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LeavingNodesTest {
    @Test
    void a_fenced_terminating_replica_is_sent_no_follow_command() {
        assertThat(followRecipients(ObservedNodeBuilder.replica(3).fenced(1).leaving()))
                .isEmpty();
    }

    @Test
    void a_fenced_replica_that_is_not_terminating_is_sent_a_follow_command() {
        assertThat(followRecipients(ObservedNodeBuilder.replica(3).fenced(1))).containsExactly("cache-3");
    }

    @Test
    void a_terminating_replica_with_the_wrong_upstream_is_sent_a_follow_command() {
        assertThat(followRecipients(ObservedNodeBuilder.replica(3).following(1).leaving()))
                .containsExactly("cache-3");
    }

    private static List<String> followRecipients(ObservedNodeBuilder node) {
        return ViewFixture.of(
                        ObservedNodeBuilder.master(0),
                        ObservedNodeBuilder.replica(1),
                        ObservedNodeBuilder.replica(2),
                        node)
                .step()
                .actions()
                .stream()
                .filter(Action.Follow.class::isInstance)
                .map(action -> ((Action.Follow) action).node())
                .toList();
    }
}
