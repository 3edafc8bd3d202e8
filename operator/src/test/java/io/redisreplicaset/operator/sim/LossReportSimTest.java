package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.sim.Rules.Rule;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Every possible loss is reported while a master holds writes that no write quorum has: during a change of
/// durability, and after an accepted loss. [Rules] fails a run that loses a write without a report.
final class LossReportSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final long SEEDS = Long.getLong("sim.seeds", 50);
    private static final int MAX_SEARCHED_SEEDS = 200;

    private static SetRecord record(Schedule at) {
        return at.sim().store().record();
    }

    private static Optional<String> unrecordedMaster(Schedule at) {
        return at.sim().cluster().processes().stream()
                .filter(process -> process.isMaster() && !record(at).isMaster(process.name()))
                .map(NodeProcess::name)
                .findFirst();
    }

    /// Changes the mode, and stops the operator once the rolling update has promoted the first pod in that mode.
    private static String promoteAndStopOperator(Schedule at, Durability mode) {
        at.immediatelyWhen(
                () -> unrecordedMaster(at).isPresent(),
                at.coordinator("alpha")::crash,
                () -> at.sim().changeIntent(intent -> IntentChange.durability(intent, mode)));
        return unrecordedMaster(at).orElseThrow();
    }

    private static String[] othersThan(Schedule at, String name) {
        return at.sim().intent().names().stream()
                .filter(other -> !other.equals(name))
                .toArray(String[]::new);
    }

    /// Two disks are lost, the user approves the survivor, and its disk fails before any replica has its data.
    private static Schedule withApprovedSurvivorLost() {
        Schedule at = new Schedule(SimSettings.of(3, Durability.QUORUM), Mutation.NONE).started();
        at.writeWithout("n-0");
        at.advance(100);
        at.pod("n-2").freeze();
        at.loseDisk("n-0");
        at.loseDisk("n-1");
        at.advance(10_000);
        at.cut("n-2", "n-0", "n-1");
        at.pod("n-2").thaw();
        at.advance(5_000);
        approve(at);
        at.until(() -> record(at).isMaster("n-2"));
        at.loseDisk("n-2");
        return at;
    }

    private static void approve(Schedule at) {
        long epoch = record(at).epoch();
        at.sim().changeIntent(intent -> IntentChange.allowDataLoss(intent, epoch));
    }

    @Test
    void the_last_writes_of_an_async_master_that_was_never_recorded_are_reported() {
        Schedule at = new Schedule(SimSettings.of(3, Durability.QUORUM), Mutation.NONE).started();
        String master = promoteAndStopOperator(at, Durability.ASYNC);
        at.writeWithout(master, othersThan(at, master));
        at.cut(master, "alpha");

        at.coordinator("alpha").begin();

        at.until(() -> record(at).lastDataLoss().isPresent());
        assertThat(at.sim().events()).doesNotContainKey(Reason.REPLICATED_DATA_LOST);
    }

    @Test
    void the_last_writes_of_an_async_master_are_reported_under_a_restored_status_that_says_quorum() {
        Schedule at = new Schedule(SimSettings.of(3, Durability.QUORUM), Mutation.NONE).started();
        SetRecord old = record(at);
        at.sim().changeIntent(intent -> IntentChange.durability(intent, Durability.ASYNC));
        at.awaitConvergence();
        String master = record(at).master().orElseThrow().node().name();
        at.coordinator("alpha").crash();
        at.writeWithout(master, othersThan(at, master));
        at.cut(master, "alpha");

        at.sim().store().restore(old);
        at.coordinator("alpha").begin();

        at.until(() -> record(at).lastDataLoss().isPresent());
        assertThat(record(at).replicatedLossEpoch()).isZero();
    }

    @Test
    void the_last_writes_of_an_async_master_are_reported_if_the_status_is_lost_and_all_others_run_quorum() {
        Schedule at = new Schedule(SimSettings.of(3, Durability.ASYNC), Mutation.NONE).started();
        at.immediatelyWhen(
                () -> at.isAt(FailoverStage.PAUSING),
                at.coordinator("alpha")::crash,
                () -> at.sim().changeIntent(intent -> IntentChange.durability(intent, Durability.QUORUM)));
        at.writeWithout("n-0", "n-1", "n-2");
        at.cut("n-0", "alpha");

        at.sim().store().forget();
        at.coordinator("alpha").begin();

        at.until(() -> record(at).master().isPresent());
        assertThat(record(at).lastDataLoss().orElseThrow().how()).contains("if it ran Async");
        assertThat(record(at).replicatedLossEpoch()).isZero();
    }

    /// A `Quorum` set whose pods have stopped, and whose status is lost.
    private static Schedule deleted() {
        Schedule at = new Schedule(SimSettings.of(3, Durability.QUORUM), Mutation.NONE).started();
        at.writeWithout("n-0");
        at.coordinator("alpha").crash();
        at.sim().intent().names().forEach(at.sim().cluster()::delete);
        at.until(() -> at.sim().cluster().pods().isEmpty());
        at.sim().store().forget();
        return at;
    }

    @Test
    void a_quorum_set_that_is_recreated_with_all_its_volumes_reports_nothing() {
        Schedule at = deleted();

        at.coordinator("alpha").begin();

        at.awaitConvergence();
        assertThat(record(at).lastDataLoss()).isEmpty();
    }

    @Test
    void a_recreated_quorum_set_reports_nothing_if_its_first_master_fails_after_replicating_its_marker() {
        Schedule at = deleted();
        Coordinator alpha = at.coordinator("alpha");
        at.immediatelyWhen(() -> record(at).master().isPresent(), alpha::crash, alpha::begin);
        String master = record(at).master().orElseThrow().node().name();
        at.advance(5_000);
        assertThat(record(at).hasUnknownPredecessor()).isTrue();

        at.loseDisk(master);
        alpha.begin();

        at.awaitConvergence();
        assertThat(record(at).lastDataLoss()).isEmpty();
    }

    @Test
    void a_change_of_durability_without_faults_reports_nothing_and_leaves_later_failovers_lossless() {
        Schedule at = new Schedule(SimSettings.of(3, Durability.QUORUM), Mutation.NONE).started();
        for (Durability mode : List.of(Durability.ASYNC, Durability.QUORUM)) {
            at.sim().changeIntent(intent -> IntentChange.durability(intent, mode));
            at.awaitConvergence();
            assertThat(record(at).durability()).contains(mode);
        }

        String master = record(at).master().orElseThrow().node().name();
        at.loseDisk(master);
        at.until(() -> !record(at).isMaster(master));
        at.awaitConvergence();

        assertThat(record(at).lastDataLoss()).isEmpty();
    }

    @Test
    void a_set_whose_approved_survivor_is_lost_before_it_was_copied_needs_a_second_approval() {
        Schedule at = withApprovedSurvivorLost();
        DataLoss first = record(at).lastDataLoss().orElseThrow();

        at.advance(40_000);
        assertThat(record(at).lastDataLoss()).contains(first);
        assertThat(at.coordinator("alpha").phaseReason()).contains("had yet to replicate", "allow-data-loss=");

        approve(at);
        at.awaitConvergence();
        assertThat(record(at).replicatedLossEpoch()).isGreaterThan(first.epoch());
    }

    @Test
    void the_writes_of_an_async_first_master_that_was_never_recorded_are_reported_after_a_change_to_quorum() {
        SimRun run = UnreplicatedFaults.run(4_300_147, Mutation.NONE);

        assertThat(run.brokenRule()).isEmpty();
        assertThat(run.sim().events()).containsKey(Reason.DATA_LOST);
    }

    @Test
    void no_seed_loses_a_write_without_a_report() {
        LongStream.range(FIRST, FIRST + SEEDS).parallel().forEach(LossReportSimTest::run);
    }

    /// Runs one seed, and throws if it fails.
    static void run(long seed) {
        UnreplicatedFaults.run(seed, Mutation.NONE).run();
    }

    @Test
    void random_seeds_find_both_kinds_of_unreported_loss_if_winning_counts_as_proof() {
        Set<Rule> unbroken = EnumSet.of(Rule.EVERY_LOSS_IS_REPORTED, Rule.NO_ACKNOWLEDGED_WRITE_IS_LOST);
        for (long seed = 1; seed <= MAX_SEARCHED_SEEDS && !unbroken.isEmpty(); seed++) {
            Optional<Rule> broken = UnreplicatedFaults.run(seed, RecoveryBug.WINNING_PROVES_EVERY_WRITE)
                    .brokenRule();
            if (broken.isPresent() && unbroken.remove(broken.get())) {
                System.out.println("simulation: seed " + seed + " breaks " + broken.get());
            }
        }

        assertThat(unbroken).isEmpty();
    }
}
