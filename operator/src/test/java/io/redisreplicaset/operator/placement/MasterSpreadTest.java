package io.redisreplicaset.operator.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.placement.MasterSpread.Move;
import io.redisreplicaset.operator.placement.MasterSpread.Shard;
import io.redisreplicaset.operator.placement.MasterSpread.Site;
import io.redisreplicaset.testing.TestSeed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A shard is written as the Kubernetes nodes of its pods, the master's first. Nodes a and b share a zone, as do c and
/// d.
final class MasterSpreadTest {
    @Test
    void three_masters_on_one_kubernetes_node_end_with_one_on_each() {
        assertThat(spread("abc", "abc", "abc"))
                .hasSize(3)
                .last()
                .satisfies(masters -> assertThat(masters.toCharArray()).containsExactlyInAnyOrder('a', 'b', 'c'));
    }

    @Test
    void a_chain_of_moves_is_taken_from_its_end() {
        assertThat(spread("a", "ab", "bc", "cd")).containsExactly("aabc", "aabd", "aacd", "abcd");
    }

    @Test
    void masters_on_different_kubernetes_nodes_are_spread_over_zones() {
        assertThat(spread("a", "bc")).containsExactly("ab", "ac");
    }

    @Test
    void the_largest_set_is_spread_evenly() {
        String[] shards = Collections.nCopies(Bounds.MAX_SHARDS, "abcd").toArray(String[]::new);

        assertThat(spread(shards)).hasSize(1 + 48);
    }

    @Test
    void random_sets_reach_the_best_spread_with_the_fewest_moves() {
        Random random = new Random(TestSeed.next());
        for (int run = 0; run < 300; run++) {
            String[] shards = Stream.generate(() -> random.ints(random.nextInt(1, 4), 'a', 'f')
                            .mapToObj(Character::toString)
                            .collect(Collectors.joining()))
                    .limit(random.nextInt(1, 7))
                    .toArray(String[]::new);
            List<String> steps = spread(shards);
            String start = steps.getFirst();
            Comparator<String> evenness = Comparator.comparingLong((String masters) -> sumOfSquares(masters.chars()))
                    .thenComparingLong(masters -> sumOfSquares(masters.chars().map(MasterSpreadTest::zone)));
            String best = placements(List.of(shards))
                    .min(evenness.thenComparingInt(masters -> moves(start, masters)))
                    .orElseThrow();

            assertThat(steps).as(Arrays.toString(shards)).hasSize(1 + moves(start, best));
            assertThat(steps.getLast()).usingComparator(evenness).isEqualTo(best);
        }
    }

    private static Stream<String> placements(List<String> shards) {
        return shards.isEmpty()
                ? Stream.of("")
                : placements(shards.subList(1, shards.size()))
                        .flatMap(rest -> shards.getFirst().chars().mapToObj(host -> Character.toString(host) + rest));
    }

    private static long sumOfSquares(IntStream domains) {
        return domains.boxed().collect(Collectors.groupingBy(domain -> domain, Collectors.counting())).values().stream()
                .mapToLong(count -> count * count)
                .sum();
    }

    private static int moves(String from, String to) {
        return (int) IntStream.range(0, from.length())
                .filter(shard -> from.charAt(shard) != to.charAt(shard))
                .count();
    }

    private static int zone(int host) {
        return (host - 'a') / 2;
    }

    /// Returns the masters' Kubernetes nodes at the start and after each move.
    private static List<String> spread(String... hosts) {
        List<Shard> shards = new ArrayList<>();
        for (String pods : hosts) {
            List<Site> sites = new ArrayList<>();
            pods.chars()
                    .forEach(host -> sites.add(new Site(
                            "pod-" + sites.size(), Character.toString(host), Optional.of("zone-" + zone(host)))));
            shards.add(new Shard(shards.size(), 1, sites.getFirst(), sites));
        }
        List<String> steps = new ArrayList<>();
        Optional<Move> next;
        do {
            assertThat(steps).hasSizeLessThanOrEqualTo(hosts.length);
            steps.add(shards.stream()
                    .map(shard -> shard.master().kubernetesNode())
                    .collect(Collectors.joining()));
            next = MasterSpread.next(shards);
            next.ifPresent(move -> shards.set(
                    move.shard().index(),
                    new Shard(move.shard().index(), 2, move.to(), move.shard().targets())));
        } while (next.isPresent());
        return steps;
    }
}
