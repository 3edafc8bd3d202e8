package io.redisreplicaset.operator.topology;
import io.redisreplicaset.operator.topology.plan.EpochChangeRequest;
import io.redisreplicaset.operator.topology.plan.TopologyPlanner;
import io.redisreplicaset.operator.topology.plan.SwitchoverTargets;
import io.redisreplicaset.operator.topology.model.Hosts;
import io.redisreplicaset.operator.topology.model.ClusterView;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LeavingHostsTest {
    private static SetSketch leaving(int... ordinals) {
        SetSketch set = SetSketch.running(3);
        set.hosts = new Hosts(
                Map.of(),
                IntStream.of(ordinals)
                        .boxed()
                        .collect(Collectors.toMap(SetSketch::name, i -> "h" + i + " is cordoned")));
        return set;
    }

    private static Optional<EpochChangeRequest> wish(SetSketch set) {
        ClusterView view = set.view();
        return TopologyPlanner.carefulPlan(view, view.observed().nodes().getFirst())
                .wish();
    }

    @Test
    void a_master_hands_over_to_a_node_whose_host_stays() {
        SetSketch set = leaving(0, 1);

        assertThat(wish(set))
                .contains(new EpochChangeRequest.Switchover(
                        Optional.empty(), "the host of cache-0 is about to go: h0 is cordoned"));
        assertThat(SwitchoverTargets.best(set.view())).contains(set.voter(2));
    }

    @Test
    void a_master_stays_where_no_other_host_is_better() {
        assertThat(wish(leaving(0, 1, 2))).isEmpty();
        assertThat(wish(leaving(0, 1).with(2, NodeSketch::silent))).isEmpty();
        assertThat(wish(leaving(1))).isEmpty();
    }

    @Test
    void an_updated_master_does_not_hand_back_to_the_node_that_is_replaced_next() {
        SetSketch set = leaving(0, 1).with(2, node -> node.revision = "older");
        assertThat(wish(set)).isEmpty();

        set.with(0, node -> node.revision = "older");
        assertThat(wish(set)).isPresent();
    }

    @Test
    void a_node_is_made_master_by_request_only_where_it_could_stay_so() {
        SetSketch set = leaving(1);
        set.switchoverTo = Optional.of("cache-1");
        assertThat(wish(set)).isEmpty();

        set.hosts = leaving(0, 1, 2).hosts;
        assertThat(wish(set)).isPresent();
    }
}
