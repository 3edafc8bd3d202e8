package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Runs random seeds with `selfElection` and [OperatorOutages]. `-Dsim.first` and `-Dsim.seeds` select others.
final class OperatorOutageSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final long SEEDS = Long.getLong("sim.seeds", 300);

    private record Result(Optional<SimRun.Failure> failure, int selfElections) {}

    /// Runs one seed, and returns its number of self-elections.
    static int run(long seed) {
        SimRun run = SimRun.withSelfElection(seed, Mutation.NONE);
        run.run();
        return run.sim().rules().selfElections();
    }

    private static Result resultOf(long seed) {
        try {
            return new Result(Optional.empty(), run(seed));
        } catch (SimRun.Failure failure) {
            return new Result(Optional.of(failure), 0);
        }
    }

    /// All pods stop while a switchover promotes its target, and the fenced master exits after the others are back.
    @Test
    void a_clean_stop_of_all_pods_during_a_switchover_reports_no_loss() {
        assertThat(resultOf(33_035_502).failure()).isEmpty();
    }

    @Test
    void no_seed_violates_an_invariant_and_a_majority_recovers_without_an_operator() {
        List<Result> results = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(OperatorOutageSimTest::resultOf)
                .toList();
        long elections = results.stream().mapToLong(Result::selfElections).sum();

        System.out.println("simulation: " + SEEDS + " seeds from " + FIRST + ": " + elections + " self-elections");
        assertThat(results.stream().flatMap(result -> result.failure().stream()))
                .isEmpty();
        if (SEEDS >= 300) {
            assertThat(elections).isGreaterThan(SEEDS / 4);
        }
    }
}
