package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.sim.Rules.Rule;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Random seeds find each [RecoveryBug]. To save time, a search skips the seeds that lack the faults which it needs.
final class RecoveryBugSimTest {
    private static final long MAX_SEEDS = 50_000;
    private static final long MAX_RUNS = 400;

    @Test
    void the_simulation_catches_an_injected_bug_that_lets_a_stale_master_complete_a_voter_change() {
        assertFound(
                RecoveryBug.STALE_MASTER_ENDS_A_VOTER_CHANGE,
                Rule.LATEST_VOTERS_STAY_RECORDED,
                run -> run.mix().aimed().get(Transition.VOTER_CHANGE_COMMITTED) == FaultMix.Kind.SPLIT
                        && run.mix().aimed().get(Transition.SUCCESSOR_CHOSEN) == FaultMix.Kind.TAKEOVER);
    }

    @Test
    void the_simulation_catches_an_injected_bug_that_never_replaces_lost_voters() {
        assertFound(RecoveryBug.UNREADY_MASTER_KEEPS_ITS_VOTERS, Rule.THE_SET_RECOVERS, _ -> true);
    }

    @Test
    void the_simulation_catches_an_injected_bug_that_reports_an_unwritable_set_as_running() {
        assertFound(RecoveryBug.ANY_MASTER_MEANS_RUNNING, Rule.RUNNING_MEANS_WRITABLE, _ -> true);
    }

    @Test
    void the_simulation_catches_an_injected_bug_that_leaves_data_loss_unreported() {
        assertFound(
                RecoveryBug.ASYNC_LOSS_IS_NOT_RECORDED,
                Rule.EVERY_LOSS_IS_REPORTED,
                run -> !run.settings().holdsReplies());
    }

    @Test
    void an_acknowledged_write_is_lost_only_if_an_injected_bug_lets_a_stale_master_complete_a_voter_change() {
        assertThatThrownBy(() -> takeOverDuringVoterChange(RecoveryBug.STALE_MASTER_ENDS_A_VOTER_CHANGE))
                .isInstanceOfSatisfying(
                        Violation.class,
                        violation -> assertThat(violation.rule()).isEqualTo(Rule.NO_ACKNOWLEDGED_WRITE_IS_LOST));

        assertThat(takeOverDuringVoterChange(Mutation.NONE).lastDataLoss()).isEmpty();
    }

    /// `n-0` commits the removal of `n-2`. Behind a partition, `n-1` takes over with the old voters and acknowledges a
    /// write. The next coordinator reaches only `n-0`.
    private static SetRecord takeOverDuringVoterChange(Mutation mutation) {
        Schedule at = new Schedule(SimSettings.of(3, Durability.QUORUM).withCoordinators(2), mutation).started();
        Sim sim = at.sim();
        sim.rules().ignore(Rule.LATEST_VOTERS_STAY_RECORDED);
        at.immediatelyWhen(
                () -> sim.store().record().master().orElseThrow().epoch() == 2,
                () -> at.cut("alpha", "n-0"),
                () -> sim.changeIntent(intent -> IntentChange.replicas(intent, 2)));
        at.advance(500);
        at.cut("n-0", "n-1", "n-2");
        at.cut("beta", "n-1", "n-2");
        at.immediatelyWhen(() -> at.isMasterOf("n-1", 3), () -> at.cut("alpha", Sim.API));
        at.writeWithout("n-1");
        at.coordinator("alpha").crash();
        at.coordinator("beta").thaw();
        at.advance(5_000);
        at.heal("n-0", "n-1");
        at.advance(10_000);
        at.healAll();
        at.awaitConvergence();
        return sim.store().record();
    }

    private static void assertFound(RecoveryBug bug, Rule rule, Predicate<SimRun> hasFaults) {
        OptionalLong first = LongStream.rangeClosed(1, MAX_SEEDS)
                .filter(seed -> hasFaults.test(new SimRun(seed, bug)))
                .limit(MAX_RUNS)
                .filter(seed -> new SimRun(seed, bug).brokenRule().equals(Optional.of(rule)))
                .findFirst();

        assertThat(first).isPresent();
        System.out.println("simulation: seed " + first.getAsLong() + " finds " + bug);
        assertThat(new SimRun(first.getAsLong(), Mutation.NONE).brokenRule()).isEmpty();
    }
}
