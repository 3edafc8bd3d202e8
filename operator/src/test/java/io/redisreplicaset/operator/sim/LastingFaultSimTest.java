package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.sim.LastingFault.Cut;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A connected, intact majority takes writes while a [LastingFault] lasts. `-Dsim.first` and `-Dsim.seeds` select other
/// seeds.
final class LastingFaultSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final long SEEDS = Long.getLong("sim.seeds", 60);

    /// The time after which the set must have its final master.
    private static final long SETTLING_MILLIS = 45_000;
    /// Each of the following periods must have an acknowledged write, and no promotion.
    private static final long PERIOD_MILLIS = 5_000;
    private static final int PERIODS = 3;
    private static final int MAX_PROMOTIONS = 4;
    private static final int NO_ELECTION = 0;

    /// The operator reaches neither the master nor the target of its switchover.
    private static final LastingFault TWO_HIDDEN = new LastingFault(
            SimSettings.of(5, Durability.ASYNC), true, List.of(), List.of(0, 1), List.of(), List.of(), List.of());

    @Test
    void a_connected_intact_majority_takes_writes_under_every_seed() {
        List<String> failures = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .mapToObj(LastingFaultSimTest::failureOfSeed)
                .flatMap(Optional::stream)
                .toList();

        assertThat(failures).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # fault                    | set                 | permit | cuts                    | hidden    | dead | disks
        the minority is ahead      | 5 QUORUM STAR       | false  | 0>2 0>3 0>4 1>2 1>3 1>4 | -         | -    | -
        the minority is ahead      | 5 ASYNC STAR        | true   | 0>2 0>3 0>4 1>2 1>3 1>4 | -         | -    | -
        the winner is hidden       | 3 QUORUM STAR       | true   | 0>1 0>2                 | 1         | -    | -
        its voter is hidden        | 3 QUORUM STAR       | true   | 0>1 0>2                 | 2         | -    | -
        its voter is hidden        | 3 ASYNC STAR        | true   | 0>1 0>2                 | 2         | -    | -
        too few report the master  | 5 QUORUM STAR       | false  | 0>2 0>3                 | -         | 4    | -
        the same, and it is hidden | 5 ASYNC STAR        | false  | 0>2 0>3                 | 0         | 4    | -
        a replica cannot fsync     | 5 QUORUM_FSYNC STAR | false  | 0>3 0>4                 | -         | -    | 1
        a relay is out of reach    | 5 QUORUM CHAIN      | false  | 1>2                     | -         | -    | -
        a hidden master, no relay  | 5 QUORUM CHAIN      | false  | 0>1                     | 0         | -    | -
        the master cannot fsync    | 3 QUORUM_FSYNC STAR | true   | -                       | 0 1 2     | -    | 0
        the master cannot promise  | 3 QUORUM_FSYNC STAR | true   | -                       | 2         | -    | 0
        no operator fixes a chain  | 5 QUORUM CHAIN      | true   | 0>1                     | 0 1 2 3 4 | -    | -
        its disk fails, unseen     | 3 QUORUM_FSYNC STAR | false  | -                       | 0         | -    | 0
        the master has to vote     | 5 QUORUM_FSYNC TREE | true   | 0>1 1>2 2>4             | 0 1 2 3 4 | -    | 4
        """)
    void a_connected_intact_majority_takes_writes(
            String name, String set, boolean selfElection, String cuts, String hidden, String dead, String disks) {
        List<String> spec = words(set);
        SimSettings settings = SimSettings.of(Integer.parseInt(spec.get(0)), Durability.valueOf(spec.get(1)))
                .with(TopologyType.valueOf(spec.get(2)));
        List<Cut> links = words(cuts).stream().map(Cut::parse).toList();
        var fault = new LastingFault(
                settings, selfElection, links, ordinals(hidden), ordinals(dead), List.of(), ordinals(disks));

        assertThat(failure(fault, NO_ELECTION, new SplittableRandom(1)))
                .as(name)
                .isEmpty();
    }

    @ParameterizedTest(name = "{0}, after step {1}")
    @CsvSource({"QUORUM, 1", "QUORUM, 3", "ASYNC, 2", "ASYNC, 4"})
    void the_voters_go_on_if_the_operator_is_cut_off_during_its_election(Durability durability, int steps) {
        var fault = new LastingFault(
                SimSettings.of(3, durability), true, List.of(), List.of(0, 1, 2), List.of(1), List.of(), List.of());

        assertThat(failure(fault, steps, new SplittableRandom(1))).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"its voters are fenced, 1170", "only it is fenced, 910264", "it has restarted, 910283"})
    void a_hidden_master_that_only_answers_heartbeats_is_replaced(String name, long seed) {
        assertThat(failureOfSeed(seed)).as(name).isEmpty();
    }

    @Test
    void an_async_election_does_not_await_a_hidden_master_until_the_voters_supersede_it() {
        assertThat(failure(TWO_HIDDEN, 1, new SplittableRandom(1))).isEmpty();
    }

    @Test
    void a_hidden_master_that_the_voters_elected_again_is_not_deposed() {
        Schedule at = new Schedule(TWO_HIDDEN.settings(), Mutation.NONE).started();
        Sim sim = at.sim();
        sim.changeIntent(intent -> IntentChange.selfElection(intent, true));
        new MasterProbe(sim).begin();
        at.advance(6_000);
        int before = sim.rules().promotions();

        duringSwitchover(at, 2, () -> TWO_HIDDEN.inject(sim, new SplittableRandom(1)));
        requireProgress(at);

        assertThat(sim.rules().promotions()).isEqualTo(before + 1);
    }

    @Test
    void a_voter_that_is_isolated_since_its_restart_does_not_count_as_a_follower() {
        assertThat(failureOfSeed(961126)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {4122722, 4129469})
    void two_voters_that_stand_together_do_not_split_the_votes_for_ever(long seed) {
        assertThat(failureOfSeed(seed)).isEmpty();
    }

    @Test
    void a_master_that_has_just_restarted_is_not_elected_again_and_again_until_its_peers_reconnect() {
        assertThat(failureOfSeed(4124153)).isEmpty();
    }

    @Test
    void a_stalled_master_is_not_kept_by_a_voter_at_the_end_of_a_chain_that_lags_for_a_moment() {
        assertThat(failureOfSeed(4400565)).isEmpty();
    }

    @Test
    void a_stalled_master_is_not_kept_by_a_hidden_voter_behind_a_relay_that_is_cut_off() {
        assertThat(failureOfSeed(30085865)).isEmpty();
    }

    private static List<String> words(String text) {
        return text.equals("-") ? List.of() : List.of(text.split(" "));
    }

    private static List<Integer> ordinals(String text) {
        return words(text).stream().map(Integer::valueOf).toList();
    }

    /// Runs one seed, and throws if it fails.
    static void run(long seed) {
        failureOfSeed(seed).ifPresent(why -> {
            throw new AssertionError(why);
        });
    }

    private static Optional<String> failureOfSeed(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        LastingFault fault = LastingFault.drawn(random);
        int steps = seed % 2 == 0 ? random.nextInt(1, fault.settings().replicas() + 2) : NO_ELECTION;
        return failure(fault, steps, random).map(why -> "seed " + seed + ": " + why);
    }

    /// @param steps how many promises and promotions of a switchover precede the fault
    private static Optional<String> failure(LastingFault fault, int steps, SplittableRandom random) {
        Schedule at = new Schedule(fault.settings(), Mutation.NONE).started();
        Sim sim = at.sim();
        sim.changeIntent(intent -> IntentChange.selfElection(intent, fault.selfElection()));
        sim.randomizeTiming();
        new MasterProbe(sim).begin();
        at.advance(random.nextLong(6_000, 7_000));
        try {
            if (steps == NO_ELECTION) {
                fault.inject(sim, random);
            } else {
                duringSwitchover(at, steps, () -> fault.inject(sim, random));
            }
            requireProgress(at);
            return Optional.empty();
        } catch (Violation | IllegalStateException broken) {
            return Optional.of(broken + "\n" + fault + "\n" + sim.trace().tail());
        }
    }

    private static void duringSwitchover(Schedule at, int steps, Runnable then) {
        Sim sim = at.sim();
        int due = sim.rules().electionSteps() + steps;
        at.immediatelyWhen(
                () -> sim.rules().electionSteps() >= due,
                then,
                () -> sim.changeIntent(intent -> IntentChange.switchover(intent, Optional.of(intent.name(1)))));
        sim.changeIntent(intent -> IntentChange.switchover(intent, Optional.empty()));
    }

    private static void requireProgress(Schedule at) {
        Rules rules = at.sim().rules();
        int before = rules.promotions();
        at.advance(SETTLING_MILLIS);
        int settled = rules.promotions();
        for (int period = 0; period < PERIODS; period++) {
            int answers = rules.answers();
            at.advance(PERIOD_MILLIS);
            if (rules.answers() == answers || rules.promotions() > settled || settled - before > MAX_PROMOTIONS) {
                throw new Violation(
                        Rules.Rule.THE_SET_RECOVERS,
                        (rules.promotions() - before) + " promotions, and " + (rules.answers() - answers)
                                + " writes in the last " + PERIOD_MILLIS + " ms");
            }
        }
    }
}
