package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.sim.SimRun.End;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Runs the simulation with many seeds, each with its own set and mix of faults.
///
/// `-Dsim.first=<seed> -Dsim.seeds=<count>` selects other seeds, for example a single one to reproduce a failure.
final class FailoverSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final long SEEDS = Long.getLong("sim.seeds", 1_000);

    /// The result of one seed.
    private record Outcome(Optional<End> end, Optional<Throwable> failure, Map<Reason, Integer> events, int answers) {}

    private static Outcome run(long seed) {
        SimRun run = new SimRun(seed, Mutation.NONE);
        Optional<End> end = Optional.empty();
        Optional<Throwable> failure = Optional.empty();
        try {
            end = Optional.of(run.run());
        } catch (SimRun.Failure broken) {
            failure = Optional.of(broken);
        }
        return new Outcome(end, failure, run.sim().events(), run.sim().rules().answers());
    }

    @Test
    void no_seed_violates_an_invariant_and_every_recoverable_set_recovers() {
        List<Outcome> outcomes = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(FailoverSimTest::run)
                .toList();

        List<Throwable> failures =
                outcomes.stream().flatMap(outcome -> outcome.failure().stream()).toList();
        long whole = outcomes.stream()
                .filter(outcome -> outcome.end().equals(Optional.of(End.WHOLE)))
                .count();
        System.out.println("simulation: " + SEEDS + " seeds from " + FIRST + ": " + whole + " whole, "
                + (SEEDS - whole - failures.size()) + " blocked as they must be, " + failures.size() + " failed");
        assertThat(failures).isEmpty();
        if (SEEDS >= 500) {
            assertCoverage(outcomes);
        }
    }

    /// Asserts that the runs reached the important events. A simulation in which nothing happens proves nothing.
    private static void assertCoverage(List<Outcome> outcomes) {
        Map<Reason, Integer> events = new EnumMap<>(Reason.class);
        outcomes.forEach(
                outcome -> outcome.events().forEach((reason, times) -> events.merge(reason, times, Integer::sum)));
        assertThat(events)
                .containsKeys(
                        Reason.MASTER_ELECTED,
                        Reason.MASTER_SUSPECTED,
                        Reason.FAILOVER_STARTED,
                        Reason.FAILOVER_TARGET_SELECTED,
                        Reason.FAILOVER_COMPLETED,
                        Reason.FAILOVER_ABORTED,
                        Reason.FAILOVER_BLOCKED,
                        Reason.DATA_LOSS_RISK,
                        Reason.SWITCHOVER_STARTED,
                        Reason.SWITCHOVER_COMPLETED,
                        Reason.SWITCHOVER_FAILED,
                        Reason.VOTERS_CHANGED,
                        Reason.STALE_MASTER_DEMOTED,
                        Reason.NODE_CREATED,
                        Reason.NODE_DELETED,
                        Reason.BUSY_NODE_RESTARTED,
                        Reason.ROLLING_UPDATE_STARTED,
                        Reason.ROLLING_UPDATE_COMPLETED);
        double answersASeed =
                outcomes.stream().mapToInt(Outcome::answers).average().orElse(0);
        assertThat(answersASeed).isGreaterThan(50);
        long whole = outcomes.stream()
                .filter(outcome -> outcome.end().equals(Optional.of(End.WHOLE)))
                .count();
        assertThat(whole).isGreaterThan(outcomes.size() * 3L / 4);
    }

    /// All three voters must acknowledge. The approved master is empty, and one replica holds an earlier data set.
    @Test
    void an_election_with_allow_data_loss_excludes_a_replica_that_cannot_sync_from_the_winner() {
        assertThat(new SimRun(191_364, Mutation.NONE).run()).isEqualTo(End.BLOCKED);
    }

    @Test
    void a_seed_reproduces_its_run() {
        for (long seed = 1; seed <= 5; seed++) {
            assertThat(traceLines(seed, Duration.ZERO)).isEqualTo(traceLines(seed, Duration.ZERO));
        }
    }

    /// Skews each process's clock by a different number of years. The trace must not change.
    @Test
    void no_decision_compares_the_clocks_of_two_processes() {
        for (long seed = 1; seed <= 20; seed++) {
            assertThat(traceLines(seed, Duration.ofDays(-900))).isEqualTo(traceLines(seed, Duration.ZERO));
        }
    }

    private static List<String> traceLines(long seed, Duration skew) {
        SimRun run = new SimRun(seed, Mutation.NONE).withClocksOffBy(skew);
        run.sim().trace().keepAll();
        List<String> traceLines = new ArrayList<>();
        try {
            traceLines.add(run.run().name());
        } catch (SimRun.Failure failure) {
            traceLines.add("failed");
        }
        traceLines.addAll(run.sim().trace().all());
        return traceLines;
    }
}
