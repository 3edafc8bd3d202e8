package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.NodeSketch;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.SetSketch;
import io.redisreplicaset.operator.topology.model.StorageKind;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A set without volumes has lost all voters and their disks. No data can return, so it bootstraps again without the
/// user's approval.
final class LostCacheTest {
    private static SetSketch cache() {
        SetSketch set = SetSketch.running(3);
        set.persistent = false;
        return set;
    }

    private static SetSketch onNewDisks(SetSketch set) {
        return set.with(0, NodeSketch::onNewDisk).with(1, NodeSketch::onNewDisk).with(2, NodeSketch::onNewDisk);
    }

    @Test
    void begins_anew_by_itself() {
        SetSketch set = onNewDisks(cache());

        StepUnderTest step = StepUnderTest.of(set);

        Attempt begun = step.requireSaved().attempt().orElseThrow();
        assertThat(begun.kind()).isEqualTo(FailoverKind.BOOTSTRAP);
        assertThat(begun.epoch()).isEqualTo(2);
        assertThat(begun.reason()).isEqualTo("bootstrap after data loss: cache-0 seeds an empty set");
    }

    @Test
    void says_what_was_lost() {
        SetSketch set = onNewDisks(cache());
        set.record(record ->
                record.withAttempt(StepUnderTest.of(set).requireSaved().attempt()));
        for (int i = 0; i < 3; i++) {
            set.node(i).promised(2);
        }

        StepUnderTest step = StepUnderTest.of(set);

        SetRecord next = step.requireSaved();
        assertThat(next.lastDataLoss())
                .contains(new DataLoss(2, "the disks of all 3 voters of this cache are gone", set.now));
        assertThat(next.rootEpoch()).isEqualTo(2);
        assertThat(next.groups().getLast().nodeIds()).containsExactlyInAnyOrder("disk-0b", "disk-1b", "disk-2b");
        assertThat(next.groups()).hasSize(1);
        assertThat(step.events()).containsExactly(Reason.DATA_LOST, Reason.FAILOVER_TARGET_SELECTED);
    }

    @Test
    void waits_where_there_are_volumes() {
        SetSketch set = onNewDisks(SetSketch.running(3));

        assertThat(StepUnderTest.of(set).step().phase()).isEqualTo(Phase.BLOCKED);
    }

    /// The voter's Kubernetes node may only be unreachable.
    @Test
    void waits_for_a_voter_that_merely_does_not_answer() {
        SetSketch set = onNewDisks(cache()).with(2, NodeSketch::silent);

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
        assertThat(StepUnderTest.of(set).step().phase()).isEqualTo(Phase.BLOCKED);
    }

    /// A restarted container still has its pod's disk and the data saved there.
    @Test
    void waits_for_a_voter_that_was_only_started_again() {
        SetSketch set = onNewDisks(cache());
        set.node(2).disk = SetSketch.disk(2);
        set.node(2).holds(1, 50);
        set.node(2).intact = false;

        assertThat(StepUnderTest.of(set).step().phase()).isEqualTo(Phase.BLOCKED);
    }

    /// The coordinator saw the old pod disappear, and its replacement cannot be scheduled.
    @Test
    void does_not_wait_for_a_new_pod_that_cannot_be_started() {
        SetSketch set = onNewDisks(cache()).without(2);
        CoordinatorState memory = StepUnderTest.of(set).step().memory();
        SetSketch later = onNewDisks(cache()).with(2, NodeSketch::silent);

        assertThat(StepUnderTest.of(later, memory).requireSaved().attempt())
                .map(Attempt::kind)
                .isEqualTo(Optional.of(FailoverKind.BOOTSTRAP));
    }

    /// A local data directory outlives its process, so a missing node does not prove that its data is gone.
    @Test
    void a_folder_is_gone_only_when_its_node_answers_for_another() {
        SetSketch set = onNewDisks(cache());
        set.disksOfCache = StorageKind.FOLDERS;
        assertThat(StepUnderTest.of(set).requireSaved().attempt()).isPresent();

        set.without(2);

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
    }

    @Test
    void gives_up_the_new_beginning_where_a_voter_comes_back_meanwhile() {
        SetSketch set = onNewDisks(cache());
        set.record(record ->
                record.withAttempt(StepUnderTest.of(set).requireSaved().attempt()));
        for (int i = 0; i < 3; i++) {
            set.node(i).promised(2);
        }
        set.node(1).disk = SetSketch.disk(1);
        set.node(1).holds(1, 100).intact = false;

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
    }
}
