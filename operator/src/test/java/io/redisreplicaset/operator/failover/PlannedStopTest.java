package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.RestartLimits;
import io.redisreplicaset.operator.topology.model.TrialSave;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Every kind of planned stop, through the whole state machine.
final class PlannedStopTest {
    private static final String FULL = "No space left on device";
    private static final String BLOCKED = "LOADING the data needs about 202.0 MB, and this node has 160.0 MB for it";
    private static final String SLOW = "LOADING 10 % of the data is loaded";

    private static SetFixture updating(int nodes) {
        SetFixture set = SetFixture.running(nodes);
        set.revision = "r2";
        return set.record(record -> record.withUpdatingTo(Optional.of("r2")));
    }

    private static SetFixture hibernating() {
        SetFixture set = SetFixture.running(3).with(0, node -> node.peers.clear());
        set.hibernated = true;
        return set;
    }

    /// An update to a memory limit of 256Mi.
    private static SetFixture resizing(int nodes, long usedMib, long maxMib, long limitMib) {
        SetFixture set = updating(nodes);
        set.restartLimits =
                new RestartLimits(Duration.ofSeconds(30), 16, Optional.of(new RestartLimits.Memory(256, 112)));
        set.node(0).memory = new NodeStatus.Memory(
                usedMib << 20,
                maxMib << 20,
                Optional.of(new NodeStatus.MemoryBudget(0, limitMib << 20, "allkeys-lru", false)));
        return set;
    }

    private static SetFixture afterTrial(String runId, int ageSeconds, int tookSeconds, String error) {
        TrialSave trial = new TrialSave(
                runId, SetFixture.NOW.minusSeconds(ageSeconds), Duration.ofSeconds(tookSeconds), 0, error);
        return updating(1).with(0, node -> node.trialSave = Optional.of(trial));
    }

    private static SetFixture starting(String reply, int seconds) {
        SetFixture set = updating(1);
        set.node(0).silent().whySilent = reply;
        set.node(0).readySince = Optional.empty();
        set.node(0).seenSince = SetFixture.NOW.minusSeconds(seconds);
        return set;
    }

    private static List<String> deleted(SetFixture set) {
        return StepUnderTest.of(set).all(Action.DeleteNode.class).stream()
                .map(Action.DeleteNode::node)
                .toList();
    }

    private static void assertHalts(SetFixture set, String cause) {
        assertThat(deleted(set)).isEmpty();
        assertThat(StepUnderTest.of(set).step().haltedStops()).isNotEmpty().allMatch(why -> why.contains(cause));
    }

    @Test
    void the_only_node_is_kept_while_its_disk_fails() {
        SetFixture set = updating(1).with(0, node -> node.diskError = FULL);

        assertHalts(set, FULL);
        assertThat(StepUnderTest.of(set).events()).contains(Reason.ROLLING_UPDATE_HALTED);
    }

    @Test
    void a_replica_with_a_failing_disk_is_replaced_because_the_master_has_the_data() {
        assertThat(deleted(updating(3).with(2, node -> node.diskError = FULL))).containsExactly("cache-2");
    }

    @Test
    void only_a_recent_successful_trial_of_the_same_process_allows_the_stop() {
        assertThat(deleted(afterTrial("run-0", 29, 0, ""))).containsExactly("cache-0");
        for (SetFixture set : List.of(
                afterTrial("run-0", 30, 0, ""), afterTrial("earlier", 0, 0, ""), afterTrial("run-0", 5, 0, "reset"))) {
            StepUnderTest result = StepUnderTest.of(set);
            assertThat(result.effects()).contains(new Action.TrySave("cache-0", "run-0"));
            assertThat(result.step().phaseReason()).contains("the update waits: the trial save of cache-0");
            assertThat(result.step().haltedStops()).isEmpty();
            assertThat(deleted(set)).isEmpty();
        }
    }

    @Test
    void a_save_that_outlasts_the_grace_period_halts_the_update_until_that_is_raised() {
        SetFixture set = afterTrial("run-0", 60, 40, "");
        assertHalts(set, "needs 40 s to save, but would be killed after 30 s");
        assertThat(StepUnderTest.of(set).all(Action.TrySave.class)).isEmpty();

        set.restartLimits = new RestartLimits(Duration.ofSeconds(60), 16, Optional.empty());
        assertThat(deleted(set)).containsExactly("cache-0");
    }

    @Test
    void no_pod_gets_a_memory_limit_that_cannot_hold_the_data() {
        assertHalts(resizing(1, 200, 343, 512), "256Mi holds 112 MiB");
        assertHalts(resizing(3, 113, 343, 512), "256Mi holds 112 MiB");
        assertHalts(resizing(3, 200, 256, 0), "256Mi holds 112 MiB");
        assertHalts(resizing(3, 200, 100, 512), "256Mi holds 112 MiB");
        assertHalts(resizing(3, 200, 343, 512).with(2, node -> node.crashLooping("bad")), "256Mi holds 112 MiB");
    }

    @Test
    void data_that_fits_or_keeps_its_limits_halts_no_update() {
        assertThat(deleted(resizing(1, 112, 343, 512))).containsExactly("cache-0");
        assertThat(deleted(resizing(1, 115, 112, 512))).containsExactly("cache-0");
        assertThat(deleted(resizing(1, 150, 112, 256))).containsExactly("cache-0");
    }

    @Test
    void hibernation_halts_if_the_set_would_wake_with_too_little_memory() {
        SetFixture set = resizing(1, 200, 343, 512);
        set.hibernated = true;

        assertHalts(set, "256Mi holds 112 MiB");
    }

    @Test
    void no_stop_releases_a_deleted_pvc_that_has_the_only_copy() {
        for (SetFixture set : List.of(updating(1), hibernating(), starting(BLOCKED, 1))) {
            set.losingVolume = Set.of("cache-0");
            assertHalts(set, "the PVC of cache-0 is being deleted");
        }
    }

    @Test
    void hibernation_awaits_the_trial_that_could_complete_a_majority() {
        SetFixture set =
                hibernating().with(1, node -> node.diskError = FULL).with(2, node -> node.trialSave = Optional.empty());

        assertThat(deleted(set)).isEmpty();
        assertThat(StepUnderTest.of(set).step().phaseReason())
                .endsWith("hibernation waits: the trial save of cache-2 is running");
    }

    @Test
    void losing_the_pod_of_the_master_does_not_resume_a_halted_hibernation() {
        SetFixture set = hibernating().with(1, node -> node.diskError = FULL).with(2, node -> node.diskError = FULL);

        assertHalts(set.without(0), FULL);
    }

    @Test
    void a_scale_down_halts_while_no_remaining_node_can_save() {
        SetFixture set = SetFixture.running(1).learner(1);
        assertThat(deleted(set)).containsExactly("cache-1");

        assertHalts(set.with(0, node -> node.diskError = FULL), FULL);
    }

    @Test
    void a_corrected_spec_reaches_a_node_that_lacks_the_memory_to_load() {
        SetFixture set = starting(BLOCKED, 1);
        assertThat(deleted(set)).containsExactly("cache-0");

        assertThat(deleted(set.with(0, node -> node.revision = "r2"))).isEmpty();
    }

    @Test
    void a_corrected_spec_reaches_the_first_node_of_a_restore_that_lacks_the_memory_to_load() {
        SetFixture set = SetFixture.newlyCreated(3).with(0, node -> node.silent().whySilent = BLOCKED);
        set.isRestored = true;
        assertThat(deleted(set)).isEmpty();

        set.revision = "r2";
        assertThat(deleted(set)).containsExactly("cache-0");
    }

    @Test
    void a_slow_load_is_given_up_after_five_minutes_and_only_with_a_volume() {
        assertThat(deleted(starting(SLOW, 299))).isEmpty();
        SetFixture set = starting(SLOW, 300);
        assertThat(deleted(set)).containsExactly("cache-0");

        set.persistent = false;
        assertThat(deleted(set)).isEmpty();
    }

    @Test
    void a_corrected_spec_reaches_a_pod_whose_init_container_hangs_but_not_one_that_is_only_silent() {
        SetFixture set = starting("no answer", 300);
        assertThat(deleted(set)).isEmpty();

        set.unstarted = Set.of("cache-0");
        assertThat(deleted(set)).containsExactly("cache-0");
    }

    @Test
    void replicas_that_are_too_small_for_a_full_sync_do_not_wait_for_each_other() {
        SetFixture set = updating(5);
        for (NodeFixture node : List.of(set.node(3), set.node(4))) {
            node.upstreamError = "could not load the full sync from its master: the data needs more memory";
            node.linkStatus = LinkStatus.DOWN;
            node.synced = false;
        }

        assertThat(deleted(set)).containsExactly("cache-4");
    }
}
