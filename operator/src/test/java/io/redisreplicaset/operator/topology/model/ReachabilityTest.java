package io.redisreplicaset.operator.topology.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ReachabilityTest {
    private static boolean isUnreachable(SetFixture set, int ordinal) {
        ClusterView view = set.view();
        return new Reachability(view).isUnreachable(view.observed().nodes().get(ordinal));
    }

    private static boolean isOutOfService(SetFixture set, int ordinal) {
        ClusterView view = set.view();
        return new Reachability(view).isOutOfService(view.observed().nodes().get(ordinal));
    }

    @Test
    void a_node_is_unreachable_once_no_peer_has_heard_it_for_the_detection_timeout() {
        SetFixture set = SetFixture.running(3).with(2, NodeFixture::silent);
        set.node(0).reportsPeer(2, true, 2_500);
        set.node(1).reportsPeer(2, true, 1_900);

        assertThat(isUnreachable(set, 2)).isFalse();
        assertThat(isUnreachable(set.later(Duration.ofMillis(100)), 2)).isTrue();
        assertThat(isOutOfService(set, 2)).isTrue();
    }

    @Test
    void a_node_that_its_peers_reach_is_not_unreachable_even_if_the_operator_cannot_reach_it() {
        assertThat(isUnreachable(SetFixture.running(3).with(2, NodeFixture::silent), 2))
                .isFalse();
    }

    @Test
    void a_node_unreachable_from_a_minority_partition_is_out_of_service_only_if_its_pod_is_unready() {
        SetFixture set = SetFixture.running(3).with(0, NodeFixture::silent).with(1, NodeFixture::silent);
        set.node(2).reportsPeer(0, false, 9_000).reportsPeer(1, false, 9_000);

        assertThat(isUnreachable(set, 0)).isTrue();
        assertThat(isOutOfService(set, 0)).isFalse();
        assertThat(isOutOfService(set.with(0, node -> node.readySince = Optional.empty()), 0))
                .isTrue();
    }
}
