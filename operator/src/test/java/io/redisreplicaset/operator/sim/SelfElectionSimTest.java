package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Scripted scenarios of a set with `selfElection`. `n-0` is the first master, and `alpha` the coordinator.
final class SelfElectionSimTest {
    private static Schedule permitted(SimSettings settings) {
        Schedule at = new Schedule(settings, Mutation.NONE).started();
        permit(at);
        return at;
    }

    private static Schedule permitted(int replicas) {
        return permitted(SimSettings.of(replicas, Durability.QUORUM));
    }

    private static void permit(Schedule at) {
        at.sim().changeIntent(intent -> IntentChange.selfElection(intent, true));
        awaitPermits(at);
    }

    private static void awaitPermits(Schedule at) {
        at.until(() -> record(at).hasOpenPermit()
                && at.sim().cluster().processes().stream()
                        .allMatch(node -> node.membership()
                                .permits()
                                .latest()
                                .filter(permit -> permit.limit() == record(at).permitLimit())
                                .isPresent()));
    }

    private static SetRecord record(Schedule at) {
        return at.sim().store().record();
    }

    private static void isolate(Schedule at, String node) {
        at.cut(node, "alpha");
        at.sim().intent().names().forEach(other -> at.cut(node, other));
    }

    /// Waits for a master other than `old`, and for a write on it.
    private static String awaitSuccessor(Schedule at, String old) {
        Predicate<NodeProcess> isSuccessor =
                node -> node.isMaster() && !node.name().equals(old);
        at.until(() -> at.sim().cluster().processes().stream().anyMatch(isSuccessor));
        String name = at.sim().cluster().processes().stream()
                .filter(isSuccessor)
                .findFirst()
                .orElseThrow()
                .name();
        at.writeWithout(name);
        return name;
    }

    private static long failoverMillis(Schedule at) {
        at.sim().runFor(20 * VirtualTime.SECOND - at.sim().time().now());
        long start = at.sim().time().now();
        isolate(at, "n-0");
        awaitSuccessor(at, "n-0");
        return (at.sim().time().now() - start) / VirtualTime.MS;
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void writes_resume_without_an_operator_which_later_adopts_the_winner(Durability durability) {
        Schedule at = permitted(SimSettings.of(3, durability));
        long limit = record(at).permitLimit();
        at.writeWithout("n-0");
        at.coordinator("alpha").crash();

        assertThat(failoverMillis(at)).isBetween(4_500L, 6_500L);

        at.healAll();
        at.coordinator("alpha").begin();
        at.awaitConvergence();
        awaitPermits(at);
        assertThat(at.node("n-1").membership().isSelfElected()).isTrue();
        assertThat(record(at).failovers()).isEqualTo(1);
        assertThat(record(at).permitLimit()).isGreaterThan(limit);
        assertThat(record(at).lastDataLoss().isPresent()).isEqualTo(durability == Durability.ASYNC);
    }

    @Test
    void an_operator_fails_over_as_fast_as_without_a_permit() {
        Schedule with = permitted(3);
        Schedule without = new Schedule(SimSettings.of(3, Durability.QUORUM), Mutation.NONE).started();

        assertThat(failoverMillis(with)).isEqualTo(failoverMillis(without));
        assertThat(with.sim().rules().selfElections()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void one_cut_off_voter_never_deposes_the_master(int replicas) {
        Schedule at = permitted(replicas);
        at.coordinator("alpha").crash();
        at.sim().pingsAreOff();
        at.advance(100);
        int steps = at.sim().rules().electionSteps();

        at.cut("n-1", "n-0");
        at.advance(30_000);
        isolate(at, "n-1");
        at.advance(30_000);
        at.healAll();
        at.advance(30_000);

        assertThat(at.sim().rules().electionSteps()).isEqualTo(steps);
        at.writeWithout("n-0");
    }

    @Test
    void voters_that_were_frozen_together_wait_for_the_master_again() {
        Schedule at = permitted(3);
        at.coordinator("alpha").crash();
        at.sim().cluster().pods().forEach(Pod::freeze);
        at.advance(30_000);

        at.pod("n-1").thaw();
        at.pod("n-2").thaw();
        at.advance(2_000);
        at.pod("n-0").thaw();
        at.advance(10_000);

        assertThat(at.isMasterOf("n-0", 1)).isTrue();
    }

    @Test
    void the_latest_data_wins_and_then_the_priority() {
        Schedule at = permitted(5);
        at.coordinator("alpha").crash();
        at.pod("n-1").priority(1);
        at.pod("n-2").priority(0);
        at.pod("n-4").priority(10);
        at.writeWithout("n-0", "n-1");

        isolate(at, "n-0");

        assertThat(awaitSuccessor(at, "n-0")).isEqualTo("n-4");
    }

    @Test
    void half_of_the_voters_elect_no_master() {
        Schedule at = permitted(4);
        at.coordinator("alpha").crash();

        at.cut("n-0", "n-2", "n-3");
        at.cut("n-1", "n-2", "n-3");
        at.advance(30_000);

        assertThat(at.sim().rules().selfElections()).isZero();
    }

    @Test
    void a_killed_voter_has_no_vote() {
        Schedule at = permitted(3);
        at.coordinator("alpha").crash();
        at.writeWithout("n-0", "n-1");

        isolate(at, "n-0");
        at.kill("n-2");
        at.advance(30_000);

        assertThat(at.sim().rules().selfElections()).isZero();
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void a_chain_survives_one_master_after_another_until_the_block_is_used(Durability durability) {
        Schedule at = permitted(SimSettings.of(3, durability).with(TopologyType.CHAIN));
        at.coordinator("alpha").crash();

        for (int kills = 0; kills < 105; kills++) {
            at.sim().cluster().processes().stream()
                    .filter(NodeProcess::isMaster)
                    .forEach(master -> at.kill(master.name()));
            at.advance(9_000);
        }

        assertThat(at.sim().rules().selfElections()).isEqualTo(99);
        assertThat(at.sim().cluster().processes())
                .allMatch(node -> node.ownAnswer().promisedEpoch() < record(at).permitLimit());
        at.coordinator("alpha").begin();
        at.awaitConvergence();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_operator_that_reaches_only_the_old_master_changes_no_voters(boolean statusLosesGrant) {
        Schedule at = new Schedule(SimSettings.of(3, Durability.QUORUM), Mutation.NONE).started();
        SetRecord beforeGrant = record(at);
        permit(at);
        at.cut("alpha", "n-1", "n-2");
        at.cut("n-0", "n-1", "n-2");
        awaitSuccessor(at, "n-0");

        if (statusLosesGrant) {
            // An aborted attempt has since reserved an epoch above the permit.
            var aborted = new Attempt(
                    200,
                    "",
                    FailoverKind.FAILOVER,
                    FailoverStage.FENCING,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    "",
                    0,
                    Instant.EPOCH);
            at.sim()
                    .store()
                    .restore(beforeGrant.withAttempt(Optional.of(aborted)).withAttempt(Optional.empty()));
        }
        at.sim().changeIntent(intent -> IntentChange.selfElection(IntentChange.replicas(intent, 1), false));
        at.advance(30_000);

        assertThat(at.isMasterOf("n-0", 1)).isTrue();
        at.healAll();
        at.awaitConvergence();
        assertThat(record(at).lastDataLoss()).isEmpty();
    }

    @Test
    void an_approved_loss_outranks_the_masters_of_a_permit_that_the_status_has_lost() {
        Schedule at = new Schedule(SimSettings.of(3, Durability.QUORUM), Mutation.NONE).started();
        SetRecord beforeGrant = record(at);
        permit(at);
        long limit = record(at).permitLimit();
        at.coordinator("alpha").crash();
        at.cut("alpha", "n-1", "n-2");
        at.cut("n-0", "n-1", "n-2");
        at.sim().cluster().kill(at.pod("n-0"), false);
        awaitSuccessor(at, "n-0");

        at.sim().store().restore(beforeGrant);
        at.sim().changeIntent(intent -> IntentChange.allowDataLoss(intent, beforeGrant.epoch()));
        at.coordinator("alpha").begin();
        at.until(() -> record(at).masterEpoch() > 1);

        assertThat(record(at).masterEpoch()).isGreaterThan(limit);
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void scaling_under_a_permit_keeps_the_master_and_reports_nothing(Durability durability) {
        Schedule at = permitted(SimSettings.of(3, durability));

        for (int replicas : List.of(5, 3)) {
            at.sim().changeIntent(intent -> IntentChange.replicas(intent, replicas));
            at.awaitConvergence();
            awaitPermits(at);
        }
        at.loseDisk("n-2");
        at.awaitConvergence();
        awaitPermits(at);

        assertThat(record(at).isMaster("n-0")).isTrue();
        assertThat(record(at).failovers()).isZero();
        assertThat(record(at).lastDataLoss()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void turning_off_the_field_or_failover_revokes_the_permit(boolean isField) {
        Schedule at = permitted(3);

        at.sim()
                .changeIntent(intent ->
                        isField ? IntentChange.selfElection(intent, false) : IntentChange.disableFailover(intent));
        at.advance(1_000);
        at.coordinator("alpha").crash();
        isolate(at, "n-0");
        at.advance(30_000);

        assertThat(at.sim().rules().selfElections()).isZero();
        assertThat(record(at).masterEpoch()).isEqualTo(record(at).targetedEpoch());
        assertThat(record(at).failovers()).isZero();
    }

    @Test
    void hibernation_revokes_the_permit_before_the_master_stops() {
        Schedule at = permitted(3);

        at.sim().changeIntent(intent -> intent.with(new MaintenanceIntent(2, RolloutGates.DEFAULT, Set.of(), true)));
        at.until(() -> at.sim().cluster().pods().isEmpty());
        at.advance(1_000);

        assertThat(record(at).hasOpenPermit()).isFalse();
        at.sim().changeIntent(intent -> intent.with(MaintenanceIntent.DEFAULT));
        at.awaitConvergence();
        awaitPermits(at);
        assertThat(record(at).failovers()).isZero();
    }

    /// Cuts off `n-0` with a write that no replica gets.
    private static String replaceDivergedMaster(Schedule at) {
        isolate(at, "n-0");
        at.clientOf("n-0").write();
        at.advance(10_000);
        return awaitSuccessor(at, "n-0");
    }

    @ParameterizedTest
    @CsvSource({"ASYNC, true", "ASYNC, false", "QUORUM, true", "QUORUM, false", "QUORUM_FSYNC, true"})
    void a_replaced_master_rejoins_without_the_operator_and_votes_at_the_next_failure(
            Durability durability, boolean operatorReplacesIt) {
        Schedule at = permitted(SimSettings.of(3, durability));
        if (!operatorReplacesIt) {
            at.coordinator("alpha").crash();
        }
        String second = replaceDivergedMaster(at);
        at.coordinator("alpha").crash();

        at.healAll();
        at.advance(15_000);
        assertThat(at.node("n-0").upstream().isUp()).isTrue();

        isolate(at, second);
        awaitSuccessor(at, second);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n-0", "n-1", "n-2"})
    void a_replaced_master_keeps_its_writes_if_a_pause_has_reached_any_voter(String voter) {
        Schedule at = permitted(SimSettings.of(3, Durability.ASYNC));
        replaceDivergedMaster(at);
        at.coordinator("alpha").crash();

        NodeProcess reached = at.node(voter);
        reached.applyOutcome(reached.membership().permits().suspend(Sim.SET_ID));
        at.healAll();
        at.advance(30_000);

        assertThat(at.node("n-0").data().end().epoch()).isEqualTo(1);
    }

    @Test
    void a_suspended_voter_does_not_vote() {
        Schedule at = permitted(3);
        at.coordinator("alpha").crash();

        at.node("n-1").applyOutcome(at.node("n-1").membership().permits().suspend(Sim.SET_ID));
        isolate(at, "n-0");
        at.advance(30_000);

        assertThat(at.sim().rules().selfElections()).isZero();
    }

    @Test
    void a_master_that_outlives_both_replicas_disks_continues_and_reports_a_possible_loss() {
        Schedule at = permitted(3);

        at.loseDisk("n-1");
        at.loseDisk("n-2");
        at.awaitConvergence();

        assertThat(record(at).isMaster("n-0")).isTrue();
        assertThat(record(at).lastDataLoss().orElseThrow().how()).contains("most voters lost their disks");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_master_that_alone_saved_when_all_pods_stopped_continues_unless_it_had_a_successor(boolean hadSuccessor) {
        Schedule at = permitted(3);
        at.writeWithout("n-0");
        at.coordinator("alpha").crash();
        if (hadSuccessor) {
            isolate(at, "n-0");
            awaitSuccessor(at, "n-0");
        }

        at.sim().cluster().evict(at.pod("n-1"));
        at.sim().cluster().evict(at.pod("n-2"));
        at.sim().cluster().delete("n-0");
        at.until(() -> at.sim().cluster().pods().isEmpty());
        at.healAll();
        at.coordinator("alpha").begin();
        at.advance(30_000);

        assertThat(new Convergence(at.sim()).isReached()).isEqualTo(!hadSuccessor);
        assertThat(new RecoveryOracle(at.sim()).isRecoverable()).isEqualTo(!hadSuccessor);
        assertThat(record(at).lastDataLoss()).isEmpty();
    }

    @Test
    void the_master_gets_the_permit_before_any_replica() {
        Schedule at = new Schedule(SimSettings.of(3, Durability.QUORUM), Mutation.NONE).started();

        at.immediatelyWhen(
                () -> record(at).hasOpenPermit(),
                () -> at.cut("alpha", "n-0"),
                () -> at.sim().changeIntent(intent -> IntentChange.selfElection(intent, true)));
        at.advance(5_000);

        assertThat(at.sim().cluster().processes())
                .allMatch(node -> node.membership().permits().latest().isEmpty());
    }

    @Test
    void a_frozen_replica_does_not_prolong_the_election_that_revokes_the_permit() {
        Schedule at = permitted(3);
        at.advance(1_000);
        assertThat(at.coordinator("alpha").phaseReason()).isEqualTo("3 of 3 nodes serve");
        long limit = record(at).permitLimit();

        at.pod("n-2").freeze();
        at.sim().changeIntent(intent -> IntentChange.selfElection(intent, false));
        at.advance(200);

        assertThat(at.isMasterOf("n-0", limit + 1)).isTrue();
    }

    @Test
    void a_winner_that_only_the_operator_cannot_reach_is_kept() {
        Schedule at = permitted(3);
        at.coordinator("alpha").crash();
        at.kill("n-0");
        String winner = awaitSuccessor(at, "n-0");
        at.advance(10_000);

        at.cut("alpha", winner);
        at.coordinator("alpha").begin();
        at.advance(30_000);

        assertThat(at.isMasterOf(winner, 2)).isTrue();
    }

    @Test
    void the_voters_wait_with_the_operator_for_an_async_master_that_saved_its_last_writes() {
        Schedule at = permitted(SimSettings.of(3, Durability.ASYNC));
        at.writeWithout("n-0");
        // This leaves the operator without a switchover target.
        at.cut("alpha", "n-1", "n-2");
        at.advance(5_000);

        Pod master = at.pod("n-0");
        at.sim().cluster().delete("n-0");
        at.immediatelyWhen(master::isGone, () -> at.sim().cluster().attachesLate("n-0", 40 * VirtualTime.SECOND));
        at.healAll();
        at.until(() -> at.coordinator("alpha").phaseReason().contains("may have saved writes"));
        at.advance(15_000);

        assertThat(at.sim().rules().selfElections()).isZero();
        at.awaitConvergence();
        awaitPermits(at);
        assertThat(record(at).lastDataLoss()).isEmpty();
    }

    @Test
    void a_voter_that_is_killed_before_its_vote_still_shows_that_the_master_has_no_successor() {
        Schedule at = permitted(3);
        at.writeWithout("n-0");

        at.immediatelyWhen(() -> !at.node("n-0").isMaster(), () -> at.kill("n-1"), () -> at.loseDisk("n-2"));
        at.awaitConvergence();

        assertThat(record(at).isMaster("n-0")).isTrue();
        assertThat(record(at).lastDataLoss()).isEmpty();
    }

    @Test
    void an_approval_re_elects_a_fenced_master_whose_other_voters_have_both_lost_data() {
        Schedule at = permitted(3);
        at.writeWithout("n-0");
        long epoch = record(at).epoch() + 1;
        at.immediatelyWhen(
                () -> !at.node("n-0").isMaster(),
                () -> at.sim().network().cut(at.pod("n-1").host(), "alpha"),
                () -> at.loseDisk("n-2"));
        // A voter that is killed after its promise no longer shows which master it followed.
        at.immediatelyWhen(() -> at.hasPromised("n-1", epoch), () -> at.kill("n-1"));
        at.healAll();
        at.until(() -> at.coordinator("alpha").phaseReason().contains("allow-data-loss="));

        at.sim()
                .changeIntent(
                        intent -> IntentChange.allowDataLoss(intent, record(at).epoch()));
        at.awaitConvergence();

        assertThat(record(at).isMaster("n-0")).isTrue();
    }

    @Test
    void a_change_of_voters_waits_for_killed_replicas_to_become_intact() {
        Schedule at = permitted(3);
        at.cut("n-0", "n-1", "n-2");
        at.kill("n-1");
        at.kill("n-2");
        at.sim().changeIntent(intent -> IntentChange.selfElection(intent, false));
        at.advance(10_000);

        at.healAll();
        at.awaitConvergence();

        assertThat(record(at).lastDataLoss()).isEmpty();
    }

    @Test
    void the_target_of_an_aborted_renewal_is_adopted_without_another_election() {
        Schedule at = permitted(3);
        at.immediatelyWhen(
                () -> at.isAt(FailoverStage.PROMOTING),
                () -> at.sim().network().cut(at.pod("n-1").host(), "alpha"),
                () -> at.sim().changeIntent(intent -> IntentChange.switchover(intent, Optional.of("n-1"))));
        long epoch = record(at).attempt().orElseThrow().epoch();
        at.until(() -> record(at).attempt().isEmpty());

        at.healAll();
        at.awaitConvergence();

        assertThat(record(at).masterEpoch()).isEqualTo(epoch);
        assertThat(record(at).hasOpenPermit()).isTrue();
    }

    @Test
    void an_old_async_master_votes_for_a_successor_whose_other_voter_died_before_the_marker() {
        Schedule at = permitted(SimSettings.of(3, Durability.ASYNC));
        at.advance(10_000);
        at.writeWithout("n-0", "n-1", "n-2", "alpha");
        at.resetLink("n-1");
        at.resetLink("n-2");
        at.immediatelyWhen(() -> at.isAt(FailoverStage.PROMOTING), () -> isolate(at, "n-2"));
        assertThat(record(at).hasOpenPermit()).isTrue();
        at.until(() -> at.node("n-1").isMaster());

        at.heal("n-0", "n-1");
        at.until(() -> at.node("n-1").membership().isSelfElected());
        at.advance(5_000);

        at.writeWithout("n-1");
        assertThat(record(at).lastDataLoss()).isPresent();
    }

    @Test
    void a_winner_that_the_voters_could_not_have_elected_waits_for_an_election_that_revokes_the_permit() {
        Schedule at = permitted(SimSettings.of(3, Durability.ASYNC));
        at.immediatelyWhen(() -> at.isAt(FailoverStage.FENCING), () -> at.loseDisk("n-2"), () -> at.loseDisk("n-0"));
        long renewedLimit = record(at).permitLimit();
        assertThat(record(at).attempt().orElseThrow().epoch()).isLessThan(renewedLimit);

        at.until(() -> record(at).isMaster("n-1"));

        assertThat(record(at).masterEpoch()).isGreaterThan(renewedLimit);
    }

    @Test
    void the_master_is_not_fenced_for_a_change_of_voters_whose_other_voter_has_just_died() {
        Schedule at = permitted(3);
        at.immediatelyWhen(() -> at.isAt(FailoverStage.FENCING), at.pod("n-1")::freeze, () -> at.loseDisk("n-2"));
        at.advance(500);
        assertThat(at.isMasterOf("n-0", 1)).isTrue();

        at.kill("n-1");
        at.pod("n-1").thaw();

        at.awaitConvergence();
        assertThat(record(at).lastDataLoss()).isEmpty();
    }
}
