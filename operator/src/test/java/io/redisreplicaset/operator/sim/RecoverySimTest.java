package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/// Regression scenarios for deadlock and livelock. In each, the set must converge by itself.
final class RecoverySimTest {
    private static final SimSettings QUORUM = SimSettings.of(3, Durability.QUORUM);
    private static final SimSettings ASYNC = SimSettings.of(3, Durability.ASYNC);

    private static Schedule begun(SimSettings settings) {
        return new Schedule(settings, Mutation.NONE).started();
    }

    private static String master(Schedule at) {
        return at.sim()
                .store()
                .record()
                .master()
                .map(MasterRecord::node)
                .orElseThrow()
                .name();
    }

    @Test
    void a_single_node_set_starts_and_recovers_from_a_kill() {
        Schedule at = begun(SimSettings.of(1, Durability.ASYNC));

        at.kill("n-0");
        at.awaitConvergence();

        assertThat(at.isMasterOf("n-0", 2)).isTrue();
    }

    /// Kills the master while all disks have the same temporary fault.
    private static void succeedsAMasterInSpiteOf(BiConsumer<Disk, Long> fault, int promotionsMeanwhile) {
        Schedule at = begun(QUORUM);
        at.writeWithout("n-0");
        List<NodeProcess> replicas = List.of(at.node("n-1"), at.node("n-2"));
        long until = at.sim().time().now() + 12 * VirtualTime.SECOND;
        at.sim()
                .cluster()
                .processes()
                .forEach(process -> fault.accept(process.pod().disk(), until));

        at.kill("n-0");
        at.advance(10_000);

        assertThat(at.sim().rules().promotions()).isEqualTo(promotionsMeanwhile);
        assertThat(replicas).allMatch(NodeProcess::isAlive);
        at.awaitConvergence();
        assertThat(at.sim().rules().promotions()).isGreaterThan(1);
        assertThat(replicas).allMatch(NodeProcess::isAlive);
    }

    @Test
    void read_only_disks_delay_an_election_and_crash_no_node() {
        succeedsAMasterInSpiteOf(Disk::isReadOnlyUntil, 1);
    }

    @Test
    void full_disks_do_not_delay_an_election() {
        succeedsAMasterInSpiteOf(Disk::isFullUntil, 2);
    }

    @Test
    void disks_slower_than_the_timeouts_crash_no_node_and_the_election_completes() {
        succeedsAMasterInSpiteOf(Disk::isSlowUntil, 2);
    }

    private static void isReadOnly(Schedule at, String node, long seconds) {
        at.sim().trace().add(node, "READ_ONLY_DISK");
        at.pod(node).disk().isReadOnlyUntil(at.sim().time().now() + seconds * VirtualTime.SECOND);
    }

    private static void wantsMaster(Schedule at, String node) {
        at.sim().changeIntent(intent -> IntentChange.switchover(intent, Optional.of(node)));
    }

    private static boolean takesWrites(Schedule at, String node) {
        return at.node(node).now() < at.node(node).membership().writesOpenUntilNanos();
    }

    @Test
    void a_master_with_a_read_only_disk_is_switched_over_once_enough_replicas_can_vote() {
        Schedule at = begun(ASYNC);
        at.pod("n-2").freeze();
        isReadOnly(at, "n-0", 300);
        at.advance(10_000);

        wantsMaster(at, "n-1");
        at.advance(20_000);

        assertThat(at.isMasterOf("n-0", 1)).isTrue();
        assertThat(takesWrites(at, "n-0")).isTrue();
        at.pod("n-2").thaw();
        at.until(() -> master(at).equals("n-1") && takesWrites(at, "n-1"));
    }

    @Test
    void a_master_whose_disk_fails_during_a_switchover_resumes_if_no_replica_can_take_over() {
        Schedule at = begun(ASYNC);
        at.pod("n-2").freeze();
        at.advance(5_000);

        at.immediatelyWhen(
                () -> at.node("n-0").membership().status(at.node("n-0").now()).paused(),
                () -> isReadOnly(at, "n-0", 60),
                () -> wantsMaster(at, "n-1"));
        at.advance(15_000);

        assertThat(at.isMasterOf("n-0", 1)).isTrue();
        assertThat(takesWrites(at, "n-0")).isTrue();
        at.pod("n-2").thaw();
        at.until(() -> master(at).equals("n-1") && takesWrites(at, "n-1"));
    }

    @Test
    void a_single_node_with_a_read_only_disk_keeps_serving_during_a_scale_up() {
        Schedule at = begun(SimSettings.of(1, Durability.ASYNC));
        isReadOnly(at, "n-0", 40);
        at.advance(10_000);

        at.sim().changeIntent(intent -> IntentChange.replicas(intent, 2));
        at.advance(20_000);

        assertThat(at.isMasterOf("n-0", 1)).isTrue();
        assertThat(takesWrites(at, "n-0")).isTrue();
        at.awaitConvergence();
    }

    @Test
    void a_master_partitioned_only_from_its_replicas_is_replaced() {
        Schedule at = begun(QUORUM);

        at.cut("n-0", "n-1", "n-2");
        at.advance(10_000);

        assertThat(master(at)).isEqualTo("n-1");
        assertThat(at.sim().rules().promotions()).isEqualTo(2);
    }

    @Test
    void an_isolated_master_that_cannot_be_replaced_is_reelected_at_a_bounded_rate() {
        Schedule at = begun(QUORUM.withWriteQuorum(1));

        at.cut("n-0", "n-1", "n-2");
        at.advance(20_000);

        assertThat(master(at)).isEqualTo("n-0");
        assertThat(at.sim().rules().promotions()).isLessThanOrEqualTo(6);
        at.healAll();
        at.awaitConvergence();
    }

    @Test
    void a_master_that_loses_its_disk_while_being_scaled_away_is_replaced() {
        Schedule at = begun(ASYNC);
        at.sim().changeIntent(intent -> IntentChange.switchover(intent, Optional.of("n-2")));
        at.until(() -> master(at).equals("n-2"));
        at.awaitConvergence();

        at.sim().changeIntent(intent -> IntentChange.replicas(IntentChange.switchover(intent, Optional.empty()), 2));
        at.loseDisk("n-2");

        at.awaitConvergence();
        assertThat(master(at)).isNotEqualTo("n-2");
    }

    @Test
    void a_set_recovers_if_a_disk_is_lost_during_its_first_election() {
        Schedule at = new Schedule(SimSettings.of(2, Durability.ASYNC), Mutation.NONE);
        at.sim().begin(0);
        at.immediatelyWhen(() -> at.isAt(FailoverStage.PROMOTING), () -> at.loseDisk("n-1"));

        at.awaitConvergence();

        assertThat(at.sim().store().record().config().size()).isEqualTo(2);
    }

    @Test
    void two_disks_lost_together_are_replaced_when_the_write_quorum_is_all_voters() {
        Schedule at = begun(QUORUM.withWriteQuorum(3));

        at.loseDisk("n-1");
        at.loseDisk("n-2");

        at.awaitConvergence();
        assertThat(at.sim().store().record().config().writeQuorum()).isEqualTo(3);
    }

    @Test
    void a_rolling_update_during_a_scale_up_converges() {
        Schedule at = begun(QUORUM);

        at.sim().changeIntent(intent -> IntentChange.replicas(intent, 5));
        at.until(() -> at.sim().cluster().process("n-4").isPresent());
        at.sim().changeIntent(intent -> IntentChange.revision(intent, "r2"));

        at.awaitConvergence();
    }

    @Test
    void a_rolling_update_finishes_while_a_switchover_annotation_pins_the_master() {
        Schedule at = begun(QUORUM.with(TopologyType.CHAIN));

        at.sim()
                .changeIntent(
                        intent -> IntentChange.revision(IntentChange.switchover(intent, Optional.of("n-0")), "r2"));

        at.awaitConvergence();
        assertThat(master(at)).isEqualTo("n-0");
        assertThat(at.sim().rules().promotions()).isLessThanOrEqualTo(3);
    }

    @Test
    void a_rolling_update_that_is_reverted_immediately_converges() {
        Schedule at = begun(QUORUM);

        at.sim().changeIntent(intent -> IntentChange.revision(intent, "r2"));
        at.until(() -> at.sim().store().record().updatingTo().isPresent());
        at.sim().changeIntent(intent -> IntentChange.revision(intent, "r1"));

        at.awaitConvergence();
    }

    @Test
    void a_failover_interrupted_before_promotion_recovers_without_a_data_loss_warning() {
        Schedule at = begun(QUORUM);
        at.cut("n-0", "alpha", "n-1", "n-2");
        at.immediatelyWhen(() -> at.isAt(FailoverStage.PROMOTING), () -> {
            at.coordinator("alpha").crash();
            at.healAll();
        });

        at.coordinator("alpha").begin();
        at.awaitConvergence();

        assertThat(at.sim().events()).doesNotContainKey(Reason.DATA_LOSS_RISK);
    }

    @Test
    void voters_that_stop_during_a_scale_in_are_started_again() {
        Schedule at = begun(QUORUM);
        wantsMaster(at, "n-2");
        at.until(() -> at.isMasterOf("n-2", 2));
        at.awaitConvergence();
        at.writeWithout("n-2");
        at.coordinator("alpha").crash();
        at.sim().changeIntent(intent -> IntentChange.replicas(intent, 1));
        at.sim().cluster().delete("n-1");
        at.sim().cluster().delete("n-2");
        at.advance(30_000);

        at.coordinator("alpha").begin();
        at.awaitConvergence();

        assertThat(at.sim().store().record().lastDataLoss()).isEmpty();
    }
}
