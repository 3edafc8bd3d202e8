package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Simulates trees, fenced nodes and hibernation under write load. Use `-Dtree.seeds=1000` for a long run.
final class MaintenanceSimTest {
    private static final long SEEDS = Long.getLong("tree.seeds", 10);
    private static final String TREE = "0 0 1 1 2 2";

    private static Schedule begun(SimSettings settings) {
        Schedule at = new Schedule(settings, Mutation.NONE);
        at.sim().trace().keepAll();
        at.sim().begin(3);
        at.awaitConvergence();
        at.advance(3_000);
        return at;
    }

    private static void wants(Schedule at, int fanOut, boolean hibernated, String... fenced) {
        at.sim()
                .changeIntent(intent ->
                        intent.with(new MaintenanceIntent(fanOut, RolloutGates.DEFAULT, Set.of(fenced), hibernated)));
    }

    /// The ordinals of the replicas' upstreams.
    private static String shape(Schedule at) {
        return at.sim().intent().names().stream()
                .flatMap(name -> at.sim().cluster().process(name).stream())
                .flatMap(node -> node.membership().status(node.now()).upstream().stream())
                .flatMap(upstream -> at.sim().cluster().pods().stream()
                        .filter(pod -> pod.host().equals(upstream.host())))
                .map(pod -> pod.name().substring("n-".length()))
                .collect(Collectors.joining(" "));
    }

    private static long fullSyncs(Schedule at) {
        return at.sim().trace().all().stream()
                .filter(line -> line.contains(" copies "))
                .count();
    }

    @Test
    void a_replication_tree_survives_30_inner_node_evictions_and_a_reshape_without_a_full_sync() {
        Schedule at = begun(SimSettings.of(7, Durability.QUORUM)
                .with(SimSettings.Persistence.LOG)
                .asTree());
        long before = fullSyncs(at);

        for (int round = 0; round < 30; round++) {
            at.sim().cluster().evict(at.pod("n-1"));
            at.until(() -> shape(at).endsWith("0 0 0 2 2"));
            at.until(() -> shape(at).equals(TREE));
            at.awaitConvergence();
        }
        wants(at, 3, false);
        at.until(() -> shape(at).equals("0 0 0 1 1 1"));
        at.awaitConvergence();

        assertThat(fullSyncs(at)).isPositive().isEqualTo(before);
    }

    @Test
    void sub_replicas_bypass_an_upstream_that_is_partitioned_from_the_master_and_writes_continue() {
        Schedule at = begun(SimSettings.of(7, Durability.QUORUM).asTree());

        at.cut("n-0", "n-1", "n-2");
        at.advance(5_000);
        assertThat(shape(at)).isEqualTo("0 0 0 0 0 0");
        at.writeWithout("n-0");

        at.healAll();
        at.until(() -> shape(at).equals(TREE));
        at.awaitConvergence();
    }

    @Test
    void random_faults_violate_no_invariant_in_a_tree_topology() {
        long first = Long.getLong("sim.first", 1);
        assertThat(LongStream.range(first, first + SEEDS)
                        .mapToObj(seed -> new SimRun(seed, Mutation.NONE, SimSettings::asTree).run()))
                .contains(SimRun.End.WHOLE);
    }

    @Test
    void a_fenced_master_hands_over_to_a_node_that_is_not_fenced() {
        Schedule at = begun(SimSettings.of(3, Durability.QUORUM));

        wants(at, 2, false, "n-0", "n-1");
        at.advance(5_000);
        assertThat(at.isMasterOf("n-2", 2)).isTrue();
        assertThat(at.pod("n-1").label()).contains(NodeRole.FENCED);

        wants(at, 2, false);
        at.advance(1_000);
        assertThat(at.pod("n-1").label()).contains(NodeRole.REPLICA);
    }

    @Test
    void a_node_fenced_by_annotation_loses_an_election_tie() {
        Schedule at = new Schedule(SimSettings.of(3, Durability.QUORUM), Mutation.NONE).started();
        wants(at, 2, false, "n-1");
        at.advance(3_000);

        at.loseDisk("n-0");

        at.until(() -> at.isMasterOf("n-2", 2));
    }

    /// The simulation's invariants check that no acknowledged write is lost.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5, 50, 500, 5_000, 6_000, 30_000})
    void a_set_resumes_if_hibernation_is_cancelled_at_any_step(int afterMillis) {
        Schedule at = begun(SimSettings.of(3, Durability.QUORUM));

        wants(at, 2, true);
        at.advance(afterMillis);
        if (afterMillis == 30_000) {
            assertThat(at.sim().cluster().pods()).isEmpty();
        }
        wants(at, 2, false);
        at.advance(10_000);
        at.awaitConvergence();

        assertThat(at.sim().events()).doesNotContainKeys(Reason.DATA_LOST, Reason.DATA_LOSS_RISK);
    }
}
