package io.redisreplicaset.operator.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.plan.EpochChangeRequest;
import io.redisreplicaset.operator.topology.plan.SwitchoverTargets;
import io.redisreplicaset.operator.topology.plan.TopologyPlanner;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LeavingHostsTest {
    private static SetFixture leaving(int... ordinals) {
        SetFixture set = SetFixture.running(3);
        set.hosts = new KubernetesNodes(
                Map.of(),
                IntStream.of(ordinals)
                        .boxed()
                        .collect(Collectors.toMap(SetFixture::name, i -> "h" + i + " is cordoned")),
                Map.of());
        return set;
    }

    private static Optional<EpochChangeRequest> epochChange(SetFixture set) {
        ClusterView view = set.view();
        return TopologyPlanner.carefulPlan(view, view.observed().nodes().getFirst())
                .request();
    }

    @Test
    void a_master_switches_over_to_a_kubernetes_node_that_is_not_cordoned() {
        SetFixture set = leaving(0, 1);

        assertThat(epochChange(set))
                .contains(new EpochChangeRequest.Switchover(
                        Optional.empty(), "cache-0 must leave its Kubernetes node: h0 is cordoned"));
        assertThat(SwitchoverTargets.best(set.view())).contains(set.voter(2));
    }

    @Test
    void a_master_stays_on_a_draining_kubernetes_node_if_all_replicas_are_draining_or_unreachable() {
        assertThat(epochChange(leaving(0, 1, 2))).isEmpty();
        assertThat(epochChange(leaving(0, 1).with(2, NodeFixture::silent))).isEmpty();
        assertThat(epochChange(leaving(1))).isEmpty();
    }

    @Test
    void an_updated_master_does_not_switch_over_to_an_outdated_replica() {
        SetFixture set = leaving(0, 1).with(2, node -> node.revision = "older");
        assertThat(epochChange(set)).isEmpty();

        set.with(0, node -> node.revision = "older");
        assertThat(epochChange(set)).isPresent();
    }

    @Test
    void a_requested_switchover_to_a_draining_kubernetes_node_runs_only_if_all_are_draining() {
        SetFixture set = leaving(1);
        set.switchoverTo = Optional.of("cache-1");
        assertThat(epochChange(set)).isEmpty();

        set.hosts = leaving(0, 1, 2).hosts;
        assertThat(epochChange(set)).isPresent();
    }
}
