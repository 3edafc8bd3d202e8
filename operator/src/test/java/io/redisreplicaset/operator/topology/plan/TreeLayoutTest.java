package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TreeLayoutTest {
    /// The ordinals of the replicas' upstreams, below the master 0.
    ///
    /// @param zones a letter for each node; `?` where its zone is not known
    private static String shape(String zones, int fanOut, int... silent) {
        SetFixture set = SetFixture.running(zones.length());
        set.topology = TopologyType.TREE;
        set.maxFanOut = fanOut;
        Map<String, String> known = new HashMap<>();
        for (int i = 0; i < zones.length(); i++) {
            known.put(SetFixture.name(i), zones.substring(i, i + 1));
        }
        known.values().removeIf("?"::equals);
        set.hosts = new KubernetesNodes(known, Map.of(), Map.of());
        IntStream.of(silent).forEach(ordinal -> set.with(ordinal, NodeFixture::silent));
        ClusterView view = set.view();
        return new Upstreams(view, view.observed().nodes().getFirst())
                .byName().values().stream()
                        .map(upstream -> upstream.name().replace("cache-", ""))
                        .collect(Collectors.joining());
    }

    @Test
    void the_replication_stream_enters_each_zone_once() {
        assertThat(shape("abcabca", 2)).isEqualTo("030123");
        assertThat(shape("abcabca", 3)).isEqualTo("000123");
        assertThat(shape("abab", 1)).isEqualTo("201");
    }

    @Test
    void a_single_zone_gives_the_same_tree_as_unknown_zones() {
        assertThat(shape("aaaaaaa", 2)).isEqualTo(shape("???????", 2)).isEqualTo("001122");
    }

    @Test
    void adding_an_unscheduled_pod_changes_the_upstream_of_no_replica() {
        assertThat(shape("abcabca?", 2)).startsWith(shape("abcabca", 2));
    }

    @Test
    void replicas_of_a_dead_node_follow_its_upstream_regardless_of_zone() {
        assertThat(shape("abcabca", 2, 3)).isEqualTo("000120");
    }

    @Test
    void no_zone_distribution_causes_extra_cross_zone_links_or_exceeds_the_fan_out() {
        Random random = new Random(13);
        for (int round = 0; round < 300; round++) {
            int fanOut = 1 + random.nextInt(3);
            String zones = random.ints(2 + random.nextInt(8), 'a', 'e')
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining());
            List<Integer> above =
                    shape(zones, fanOut).chars().mapToObj(digit -> digit - '0').toList();

            assertThat(IntStream.range(1, zones.length())
                            .filter(node -> zones.charAt(node) != zones.charAt(above.get(node - 1)))
                            .count())
                    .as("%s by %d", zones, fanOut)
                    .isEqualTo(zones.chars().distinct().count() - 1);
            assertThat(above).allMatch(parent -> Collections.frequency(above, parent) <= fanOut);
        }
    }
}
