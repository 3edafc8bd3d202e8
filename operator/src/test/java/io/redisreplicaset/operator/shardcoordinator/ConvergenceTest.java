package io.redisreplicaset.operator.shardcoordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.testing.TestSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Whatever came before, a sharded set reaches a spec that fits its quota.
final class ConvergenceTest {
    private static final int SEQUENCES = Integer.getInteger("convergence.sequences", 12);
    private static final int MAX_STEPS = 300;

    private record Spec(int shards, int replicas, int memoryMi) {}

    private final Random random = new Random(TestSeed.next());
    private final List<String> history = new ArrayList<>();
    private FakeNamespace namespace = new FakeNamespace(random);
    private String requests = "";
    private String config = "";

    @Test
    void a_refused_scale_out_succeeds_at_the_second_try() {
        reach(new Spec(1, 1, 512), 512);
        attempt(new Spec(2, 1, 512), 512, 10);
        reach(new Spec(1, 1, 512), 512);

        reach(new Spec(2, 1, 512), 1024);
    }

    @Test
    void a_shard_with_slots_stays_blocked_on_empty_pvcs() {
        reach(new Spec(2, 1, 512), 1024);

        namespace.set.shards.remove(1);
        attempt(new Spec(2, 1, 512), 1024, 10);

        assertThat(namespace.set.shard(1).hasStarted).isFalse();
    }

    @Test
    void a_smaller_template_makes_room_for_a_shard_without_pods() {
        reach(new Spec(2, 1, 512), 1024);
        attempt(new Spec(3, 1, 512), 1024, 10);

        reach(new Spec(3, 1, 320), 1024);
    }

    @Test
    void a_smaller_template_makes_room_for_a_shard_that_runs_without_its_last_pod() {
        reach(new Spec(2, 3, 512), 4096);
        attempt(new Spec(3, 3, 512), 4096, 20);

        reach(new Spec(3, 3, 400), 4096);
    }

    @Test
    void a_new_set_that_is_too_large_to_start_can_be_scaled_in() {
        attempt(new Spec(2, 1, 512), 512, 0);
        namespace.podsOf(1).add(512);
        attempt(new Spec(2, 1, 512), 512, 5);

        reach(new Spec(1, 1, 512), 512);
    }

    @Test
    void a_scale_in_makes_room_for_a_larger_template() {
        reach(new Spec(4, 1, 512), 2048);

        reach(new Spec(2, 1, 1024), 2048);
    }

    @Test
    void a_template_that_only_needs_more_quota_stops_at_the_first_shard() {
        reach(new Spec(2, 1, 512), 1024);

        attempt(new Spec(2, 1, 1024), 1024, 10);

        assertThat(namespace.set.updated).containsExactly(0);
    }

    @Test
    void a_template_that_grows_the_exceeded_resource_stops_whatever_else_it_lowers() {
        for (String next : List.of("", "cpu: 100m", "cpu: 200m, memory: 64Mi")) {
            namespace = new FakeNamespace(random);
            requests = "cpu: 200m";
            reach(new Spec(2, 1, 512), 1024);

            requests = next;
            attempt(new Spec(2, 1, 1024), 1024, 10);

            assertThat(namespace.set.updated).as(next).containsExactly(0);
        }
    }

    @Test
    void a_cache_is_not_scaled_in_before_its_larger_template() {
        config = "maxmemory-policy: allkeys-lru";
        reach(new Spec(4, 1, 1024), 4096);

        attempt(new Spec(2, 1, 2048), 4096, 30);

        assertThat(namespace.set.status.slotsToMove()).isEqualTo(8192);
        assertThat(namespace.set.status.holds(ConditionType.STALLED)).isTrue();
        assertThat(namespace.set.status.phaseReason()).contains("could evict keys", "Raise the ResourceQuota");
        reach(new Spec(2, 1, 2048), 8192);
    }

    @Test
    void a_stalled_cache_can_be_scaled_in_with_its_former_template() {
        config = "maxmemory-policy: allkeys-lru";
        reach(new Spec(4, 1, 1024), 4096);
        attempt(new Spec(2, 1, 2048), 4096, 5);

        reach(new Spec(2, 1, 1024), 4096);
        reach(new Spec(2, 1, 2048), 4096);
    }

    @Test
    void random_changes_converge_once_the_spec_is_feasible() {
        for (int sequence = 0; sequence < SEQUENCES; sequence++) {
            namespace = new FakeNamespace(random);
            history.clear();
            for (int change = random.nextInt(1, 6); change > 0; change--) {
                attempt(randomSpec(), 256 * random.nextInt(32), random.nextInt(20));
                if (random.nextInt(4) == 0) {
                    namespace.set.restartOperator();
                }
            }
            Spec last = randomSpec();
            reach(last, feasibleQuota(last));
        }
    }

    private Spec randomSpec() {
        return new Spec(random.nextInt(1, 5), random.nextInt(1, 4), 256 * random.nextInt(1, 5));
    }

    /// The quota must cover the present pods, or none could be replaced. A shard adds pods before it shrinks any.
    private int feasibleQuota(Spec spec) {
        int needed = 0;
        for (int shard = 0; shard < spec.shards; shard++) {
            List<Integer> pods = namespace.set.shards.containsKey(shard) ? namespace.podsOf(shard) : List.of();
            int excess = pods.stream()
                    .mapToInt(limit -> Math.max(0, limit - spec.memoryMi))
                    .sum();
            needed += spec.replicas * spec.memoryMi + (pods.size() < spec.replicas ? excess : 0);
        }
        return Math.max(needed, namespace.limitsMi().sum());
    }

    private void attempt(Spec spec, int quotaMi, int steps) {
        history.add(spec + " under " + quotaMi + "Mi for " + steps + " s");
        namespace.quotaMi = quotaMi;
        namespace.set.apply("""
                shards: %d, template: {replicas: %d, resources: {limits: {memory: %dMi}, requests: {%s}}, config: {%s},
                persistence: {enabled: true, size: 1Gi}, terminationGracePeriodSeconds: 3}""".formatted(spec.shards, spec.replicas, spec.memoryMi, requests, config));
        IntStream.range(0, steps).forEach(_ -> namespace.step());
    }

    private void reach(Spec spec, int quotaMi) {
        FakeShardedSet set = namespace.set;
        attempt(spec, quotaMi, 1);
        for (int step = 0; step < MAX_STEPS && set.status.phase() != Phase.RUNNING; step++) {
            namespace.step();
        }
        assertThat(set.status.phase())
                .as(
                        "%s, with pods %s, after %s",
                        set.status.phaseReason(),
                        set.shards.keySet().stream().map(namespace::podsOf).toList(),
                        history)
                .isEqualTo(Phase.RUNNING);
        assertThat(namespace.limitsMi()).hasSize(spec.shards * spec.replicas).containsOnly(spec.memoryMi);
        assertThat(set.status.slotsToMove()).isZero();
        assertThat(set.status.lastDataLoss()).isNull();
    }
}
