package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.StorageKind;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A set without volumes has lost all voters and their disks. No data can return, so it bootstraps again without the
/// user's approval.
final class LostCacheTest {
    private static SetFixture cache() {
        SetFixture set = SetFixture.running(3);
        set.persistent = false;
        return set;
    }

    private static SetFixture onNewDisks(SetFixture set) {
        return set.with(0, NodeFixture::onNewDisk)
                .with(1, NodeFixture::onNewDisk)
                .with(2, NodeFixture::onNewDisk);
    }

    @Test
    void a_set_without_persistence_that_lost_all_data_bootstraps_again_without_approval() {
        SetFixture set = onNewDisks(cache());

        StepUnderTest step = StepUnderTest.of(set);

        Attempt begun = step.requireSaved().attempt().orElseThrow();
        assertThat(begun.kind()).isEqualTo(FailoverKind.BOOTSTRAP);
        assertThat(begun.epoch()).isEqualTo(2);
        assertThat(begun.reason()).isEqualTo("bootstrap after data loss: cache-0 seeds an empty set");
    }

    @Test
    void a_set_without_persistence_that_restarts_empty_reports_the_data_loss() {
        SetFixture set = onNewDisks(cache());
        set.record(record ->
                record.withAttempt(StepUnderTest.of(set).requireSaved().attempt()));
        for (int i = 0; i < 3; i++) {
            set.node(i).promised(2);
        }

        StepUnderTest step = StepUnderTest.of(set);

        SetRecord next = step.requireSaved();
        assertThat(next.lastDataLoss())
                .contains(new DataLoss(2, "the disks of all 3 voters of this cache are gone", set.now, 2));
        assertThat(next.rootEpoch()).isEqualTo(2);
        assertThat(next.groups().getLast().nodeIds()).containsExactlyInAnyOrder("disk-0b", "disk-1b", "disk-2b");
        assertThat(next.groups()).hasSize(1);
        assertThat(step.events())
                .containsExactly(Reason.DATA_LOST, Reason.REPLICATED_DATA_LOST, Reason.FAILOVER_TARGET_SELECTED);
    }

    @Test
    void a_spec_change_replaces_a_single_crash_looping_pod_and_reports_its_empty_dir_data_as_lost() {
        SetFixture set = SetFixture.running(1).with(0, node -> node.crashLooping("out of memory"));
        set.persistent = false;
        set.revision = "r2";
        assertThat(StepUnderTest.of(set).effects())
                .contains(new Action.DeleteNode(
                        "cache-0",
                        "it is not running, and the spec has changed; any snapshot in its emptyDir is lost"));

        NodeFixture replacement = set.node(0).onNewDisk();
        replacement.revision = "r2";
        replacement.failure = Optional.empty();
        replacement.answers = true;
        set.record(record ->
                record.withAttempt(StepUnderTest.of(set).requireSaved().attempt()));
        replacement.promised(2);

        StepUnderTest election = StepUnderTest.of(set);
        assertThat(election.events()).contains(Reason.DATA_LOST, Reason.REPLICATED_DATA_LOST);
        assertThat(election.requireSaved().lastDataLoss()).isPresent();
    }

    @Test
    void a_set_with_persistent_volumes_does_not_restart_empty() {
        SetFixture set = onNewDisks(SetFixture.running(3));

        assertThat(StepUnderTest.of(set).step().phase()).isEqualTo(Phase.BLOCKED);
    }

    /// The voter's Kubernetes node may only be unreachable.
    @Test
    void a_set_without_persistence_does_not_restart_empty_while_a_voter_is_merely_unreachable() {
        SetFixture set = onNewDisks(cache()).with(2, NodeFixture::silent);

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
        assertThat(StepUnderTest.of(set).step().phase()).isEqualTo(Phase.BLOCKED);
    }

    /// A restarted container still has its pod's disk and the data saved there.
    @Test
    void a_set_without_persistence_does_not_restart_empty_while_a_restarted_voter_has_its_disk() {
        SetFixture set = onNewDisks(cache());
        set.node(2).disk = SetFixture.disk(2);
        set.node(2).holds(1, 50);
        set.node(2).intact = false;

        assertThat(StepUnderTest.of(set).step().phase()).isEqualTo(Phase.BLOCKED);
    }

    /// The coordinator saw the old pod disappear, and its replacement cannot be scheduled.
    @Test
    void an_empty_restart_does_not_wait_for_a_replacement_pod_that_cannot_start() {
        SetFixture set = onNewDisks(cache()).without(2);
        CoordinatorState memory = StepUnderTest.of(set).step().memory();
        SetFixture later = onNewDisks(cache()).with(2, NodeFixture::silent);

        assertThat(StepUnderTest.of(later, memory).requireSaved().attempt())
                .map(Attempt::kind)
                .isEqualTo(Optional.of(FailoverKind.BOOTSTRAP));
    }

    /// A local data directory outlives its process, so a missing node does not prove that its data is gone.
    @Test
    void a_set_on_local_directories_does_not_restart_empty_while_a_node_is_missing() {
        SetFixture set = onNewDisks(cache());
        set.ephemeralStorage = StorageKind.LOCAL_DIRECTORIES;
        assertThat(StepUnderTest.of(set).requireSaved().attempt()).isPresent();

        set.without(2);

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
    }

    @Test
    void an_empty_restart_does_not_proceed_if_a_voter_returns_with_its_data() {
        SetFixture set = onNewDisks(cache());
        set.record(record ->
                record.withAttempt(StepUnderTest.of(set).requireSaved().attempt()));
        for (int i = 0; i < 3; i++) {
            set.node(i).promised(2);
        }
        set.node(1).disk = SetFixture.disk(1);
        set.node(1).holds(1, 100).intact = false;

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
    }
}
