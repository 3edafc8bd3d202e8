package io.redisreplicaset.operator.failover;

import static io.redisreplicaset.operator.failover.ElectionUnderTest.EPOCH;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.election;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.lacking;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.result;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.votersToBe;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.winner;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.won;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.StorageKind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// Tests elections in a set that has never had a master.
final class BootstrapElectionTest {
    private static SetFixture allPromisedFirst(int nodes) {
        SetFixture set = SetFixture.newlyCreated(nodes);
        for (int i = 0; i < nodes; i++) {
            set.node(i).promised(EPOCH);
        }
        return set.record(record ->
                record.withAttempt(Optional.of(set.attempt(EPOCH, FailoverKind.BOOTSTRAP, FailoverStage.FENCING))));
    }

    @Test
    void a_bootstrap_with_a_missing_node_skips_1000_epochs_and_emits_an_event() {
        SetFixture set = SetFixture.newlyCreated(3).with(2, node -> node.crashLooping("no such value"));
        for (int ordinal : List.of(0, 1)) {
            set.node(ordinal).seenSince = set.now.minus(Deadlines.BOOTSTRAP_TIMEOUT);
        }
        StepUnderTest step = StepUnderTest.of(
                set, CoordinatorState.fresh(SetFixture.COORDINATOR, set.now.minus(Deadlines.BOOTSTRAP_TIMEOUT)));

        assertThat(step.requireSaved().epoch()).isEqualTo(1_001);
        assertThat(step.events()).extracting(Reason::word).containsExactly("EpochsSkipped");
    }

    @Test
    void an_empty_set_elects_ordinal_0_and_all_reachable_nodes_become_voters() {
        ElectionResult result = result(allPromisedFirst(3), FailoverKind.BOOTSTRAP);

        assertThat(winner(result)).isEqualTo("cache-0");
        assertThat(votersToBe(result).nodeIds()).containsExactlyInAnyOrder("disk-0", "disk-1", "disk-2");
        assertThat(won(result).rootEpoch()).isEqualTo(EPOCH);
    }

    @Test
    void a_restored_set_does_not_bootstrap_without_the_node_that_has_the_backup() {
        SetFixture set = SetFixture.newlyCreated(3).with(0, NodeFixture::silent);
        set.isRestored = true;
        set.allowDataLoss = OptionalLong.of(0);

        ElectionResult impatient = Election.bootstrap(set.view(), OutageMemory.NONE, Optional.empty(), true)
                .forecast();

        assertThat(lacking(impatient).why()).isEqualTo("bootstrap waits for cache-0, which restores the backup");
    }

    @Test
    void failover_reports_data_loss_risk_if_restored_data_is_lost_before_any_replica_has_synced() {
        SetFixture set = SetFixture.running(3).async().with(0, NodeFixture::onNewDisk);
        for (int i = 0; i < 3; i++) {
            set.node(i).holds(0, 0).empty = true;
            set.node(i).rootEpoch = 0;
        }
        set.record(record -> record.withMaster(record.master().orElseThrow(), set.masterEpoch()));
        assertThat(election(set, FailoverKind.FAILOVER).forecast()).isInstanceOf(ElectionResult.Won.class);

        set.isRestored = true;

        assertThat(lacking(election(set, FailoverKind.FAILOVER).forecast()).isRisk())
                .isTrue();
    }

    @Test
    void bootstrap_on_empty_retained_volumes_requires_allow_data_loss() {
        SetFixture set = allPromisedFirst(3);
        set.volumes = StorageKind.INHERITED_VOLUMES;
        ElectionResult.Lacking blocked = lacking(result(set, FailoverKind.BOOTSTRAP));
        assertThat(blocked.isRisk()).isTrue();
        // A sharded set repeats this advice, and deleting that set would destroy the other shards' data.
        assertThat(blocked.why())
                .contains("cache continues with the volumes", "restore them")
                .doesNotContain("delete");

        set.allowDataLoss = OptionalLong.of(EPOCH);

        assertThat(won(result(set, FailoverKind.BOOTSTRAP)).dataLoss()).isPresent();
    }

    @Test
    void a_node_with_existing_data_becomes_the_first_master() {
        SetFixture set = allPromisedFirst(3).with(2, node -> node.holds(1, 50));

        assertThat(winner(result(set, FailoverKind.BOOTSTRAP))).isEqualTo("cache-2");
        assertThat(won(result(set, FailoverKind.BOOTSTRAP)).rootEpoch()).isEqualTo(1);
    }

    @Test
    void nodes_with_unrelated_data_sets_require_data_loss_approval() {
        SetFixture set = allPromisedFirst(3).with(1, node -> node.holds(1, 50)).with(2, node -> node.holds(1, 50));
        set.node(2).rootEpoch = 7;
        assertThat(lacking(result(set, FailoverKind.BOOTSTRAP)).isRisk()).isTrue();

        set.allowDataLoss = OptionalLong.of(EPOCH);

        assertThat(winner(result(set, FailoverKind.BOOTSTRAP))).isEqualTo("cache-1");
    }

    @Test
    void bootstrap_waits_for_all_nodes_and_after_a_timeout_only_for_a_majority() {
        SetFixture set = SetFixture.newlyCreated(3).with(2, NodeFixture::silent);
        Election patient = Election.bootstrap(set.view(), OutageMemory.NONE, Optional.empty(), false);
        Election impatient = Election.bootstrap(set.view(), OutageMemory.NONE, Optional.empty(), true);

        assertThat(lacking(patient.forecast()).why()).isEqualTo("bootstrap waits for 3 of 3 nodes, 2 available");
        assertThat(winner(impatient.forecast())).isEqualTo("cache-0");
        set.node(1).silent();
        assertThat(election(set, FailoverKind.BOOTSTRAP).forecast()).isInstanceOf(ElectionResult.Lacking.class);
    }

    @Test
    void bootstrap_elects_a_master_even_if_every_replica_priority_is_0() {
        SetFixture set = allPromisedFirst(2).with(0, node -> node.priority = 0).with(1, node -> node.priority = 0);

        assertThat(winner(result(set, FailoverKind.BOOTSTRAP))).isEqualTo("cache-0");
    }

    /// The user fixes the configuration just as the other nodes bootstrap without the failing one.
    @Test
    void bootstrap_proceeds_while_a_crash_looping_node_awaits_replacement() {
        SetFixture set = SetFixture.newlyCreated(3).with(2, node -> node.crashLooping("no such value"));
        set.revision = "r2";
        set.record(record ->
                record.withAttempt(Optional.of(set.attempt(1, FailoverKind.BOOTSTRAP, FailoverStage.FENCING))));

        assertThat(StepUnderTest.of(set).all(Action.Fence.class)).isNotEmpty();
    }
}
