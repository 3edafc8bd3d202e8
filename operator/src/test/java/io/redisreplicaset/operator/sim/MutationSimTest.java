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
        Rule.PROMISE_IS_PERSISTED_BEFORE_REPLY,
        Rule.NODE_EPOCHS_NEVER_DECREASE,
        Rule.RECORDED_EPOCHS_NEVER_DECREASE,
        Rule.LATEST_VOTERS_STAY_RECORDED
    };

    private static final long MAX_SEEDS = 100;

    @ParameterizedTest
    @EnumSource(ProtocolBug.class)
    void each_injected_protocol_bug_loses_an_acknowledged_write(ProtocolBug wrong) {
        assertThatThrownBy(() -> Schedules.run(wrong, wrong, INTERMEDIATE_RULES))
                .isInstanceOfSatisfying(
                        Violation.class,
                        violation -> assertThat(violation.rule()).isEqualTo(Rule.NO_ACKNOWLEDGED_WRITE_IS_LOST));
    }

    @ParameterizedTest
    @EnumSource(ProtocolBug.class)
    void each_bug_scenario_converges_without_the_injected_bug(ProtocolBug wrong) {
        Schedule schedule = Schedules.run(wrong, Mutation.NONE);

        assertThat(new Convergence(schedule.sim()).missing()).isEmpty();
    }

    @Test
    void the_simulation_catches_an_injected_bug_that_does_not_persist_votes() {
        assertThat(noticedBy(ProtocolBug.PROMISE_NOT_PERSISTED)).contains(Rule.PROMISE_IS_PERSISTED_BEFORE_REPLY);
    }

    @Test
    void the_simulation_catches_an_injected_off_by_one_bug_in_the_write_quorum() {
        assertThat(noticedBy(ProtocolBug.WRITE_QUORUM_OFF_BY_ONE)).contains(Rule.NO_ACKNOWLEDGED_WRITE_IS_LOST);
    }

    @Test
    void the_simulation_catches_an_injected_bug_that_reuses_the_node_id_on_a_new_disk() {
        assertThat(noticedBy(ProtocolBug.NEW_DISK_REUSES_NODE_ID)).contains(Rule.NODE_EPOCHS_NEVER_DECREASE);
    }

    @Test
    void a_failure_reports_what_happened_and_how_to_reproduce_it() {
        SimRun broken = new SimRun(1, ProtocolBug.PROMISE_NOT_PERSISTED);

        assertThatThrownBy(broken::run)
                .isInstanceOf(SimRun.Failure.class)
                .hasMessageStartingWith("seed 1, step ")
                .hasMessageContaining("PROMISE_IS_PERSISTED_BEFORE_REPLY")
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
        run.sim().rules().ignore(Rule.NO_PUBLISHED_WRITE_IS_LOST);
        return run.brokenRule();
    }
}
