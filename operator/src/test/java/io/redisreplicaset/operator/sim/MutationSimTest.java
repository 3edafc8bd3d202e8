package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.sim.Rules.Rule;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Every injected bug is detected by the damage that it causes in a scripted scenario. The more frequently triggered
/// ones are also detected by random runs.
final class MutationSimTest {
    /// Invariants that an injected bug violates immediately. The scenarios ignore them and check only the
    /// consequence, a lost write.
    private static final Rule[] INTERMEDIATE_RULES = {
        Rule.PROMISE_IS_ON_DISK_BEFORE_IT_IS_TOLD,
        Rule.NOTHING_GOES_BACK,
        Rule.THE_RECORD_GOES_FORWARD,
        Rule.THE_RECORD_KEEPS_THE_LATEST_VOTERS
    };

    private static final long MAX_SEEDS = 100;

    @ParameterizedTest
    @EnumSource(ProtocolBug.class)
    void costs_a_write_that_was_answered(ProtocolBug wrong) {
        assertThatThrownBy(() -> Schedules.run(wrong, wrong, INTERMEDIATE_RULES))
                .isInstanceOfSatisfying(
                        Violation.class,
                        violation -> assertThat(violation.rule()).isEqualTo(Rule.NO_OK_IS_LOST));
    }

    @ParameterizedTest
    @EnumSource(ProtocolBug.class)
    void the_same_events_cost_nothing_where_it_is_done_right(ProtocolBug wrong) {
        Schedule schedule = Schedules.run(wrong, Mutation.NONE);

        assertThat(new Convergence(schedule.sim()).missing()).isEmpty();
    }

    @Test
    void a_promise_that_is_not_on_disk_is_noticed_by_chance() {
        assertThat(noticedBy(ProtocolBug.PROMISE_NOT_PERSISTED)).contains(Rule.PROMISE_IS_ON_DISK_BEFORE_IT_IS_TOLD);
    }

    @Test
    void one_voter_too_few_for_a_write_is_noticed_by_chance() {
        assertThat(noticedBy(ProtocolBug.WRITE_QUORUM_OFF_BY_ONE)).contains(Rule.NO_OK_IS_LOST);
    }

    @Test
    void a_new_disk_under_the_old_ones_name_is_noticed_by_chance() {
        assertThat(noticedBy(ProtocolBug.NEW_DISK_VOTES_FOR_THE_OLD)).contains(Rule.NOTHING_GOES_BACK);
    }

    @Test
    void a_failure_reports_what_happened_and_how_to_reproduce_it() {
        SimRun broken = new SimRun(1, ProtocolBug.PROMISE_NOT_PERSISTED);

        assertThatThrownBy(broken::run)
                .isInstanceOf(SimRun.Failure.class)
                .hasMessageStartingWith("seed 1, step ")
                .hasMessageContaining("PROMISE_IS_ON_DISK_BEFORE_IT_IS_TOLD")
                .hasMessageContaining("SimSettings[")
                .hasMessageContaining("FaultMix[")
                .hasMessageEndingWith("Again: -Dsim.first=1 -Dsim.seeds=1");
    }

    /// The invariant violated by the first seed that violates any.
    private static Optional<Rule> noticedBy(ProtocolBug wrong) {
        return LongStream.rangeClosed(1, MAX_SEEDS)
                .mapToObj(seed -> brokenRule(seed, wrong))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Rule> brokenRule(long seed, ProtocolBug wrong) {
        SimRun run = new SimRun(seed, wrong);
        // A lost write may violate this invariant just before the expected one.
        run.sim().rules().ignore(Rule.NO_MESSAGE_IS_UNDONE);
        return run.brokenRule();
    }
}
