package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.UnreplicatedWrites;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A failover step that breaks a safety rule is never executed, whichever state produced it.
final class SafetyRulesTest {
    private final SetFixture set = SetFixture.running(3);
    private final List<String> disks = List.of("disk-0", "disk-1", "disk-2");

    private void promoting() {
        Attempt attempt = set.attempt(2, FailoverKind.FAILOVER, FailoverStage.FENCING);
        set.record(record -> record.withAttempt(Optional.of(attempt))
                .withTarget(attempt.promoting(set.voter(1), record.config()), 1));
    }

    private void check(Action... actions) {
        FailoverStep step = new FailoverStep(
                List.of(actions),
                CoordinatorState.fresh(SetFixture.COORDINATOR, SetFixture.NOW),
                Phase.RUNNING,
                "a test");
        assertThat(SafetyRules.checked(set.view(), step)).isEqualTo(step);
    }

    private void refuses(String rule, Action... actions) {
        assertThatThrownBy(() -> check(actions))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(rule);
    }

    private Action save(SetRecord record) {
        return new Action.SaveRecord(set.record.version(), record, List.of());
    }

    @Test
    void actions_that_cannot_lose_data_pass_the_safety_check() {
        check(
                new Action.Follow("cache-1", 1, "cache-0", SetFixture.address(0)),
                new Action.Pause("cache-0", 100),
                new Action.Peers("cache-0", List.of()),
                new Action.PollStatus("cache-0"),
                new Action.CreateNode("cache-3", "r1"),
                new Action.WaitUntil(SetFixture.NOW, "a test"));
    }

    @Test
    void rejects_two_status_writes_in_one_step() {
        refuses("at most once", save(set.record), save(set.record.withUpdatingTo(Optional.of("r2"))));
    }

    @Test
    void rejects_a_status_write_based_on_another_version_than_was_read() {
        refuses("replaces the one that was read", new Action.SaveRecord("v6", set.record, List.of()));
    }

    @Test
    void rejects_a_status_write_that_lowers_an_epoch() {
        promoting();

        refuses("the reserved epoch never goes down", save(SetFixture.running(3).record));
        SetRecord untargeted = SetFixture.running(3)
                .record
                .withAttempt(Optional.of(set.attempt(2, FailoverKind.FAILOVER, FailoverStage.FENCING)));
        refuses("the targeted epoch never goes down", save(untargeted));
    }

    @Test
    void rejects_a_renewal_that_reuses_an_epoch() {
        set.record(record -> record.withPermit(101));
        Attempt attempt = set.attempt(101, FailoverKind.FAILOVER, FailoverStage.FENCING);

        refuses(
                "every attempt has an epoch of its own",
                save(set.record.withAttempt(Optional.of(attempt)).withPermit(201)));
    }

    @Test
    void rejects_an_election_that_reuses_an_epoch() {
        set.record(
                record -> record.withAttempt(Optional.of(set.attempt(3, FailoverKind.FAILOVER, FailoverStage.FENCING)))
                        .withAttempt(Optional.empty()));

        refuses(
                "every attempt has an epoch of its own",
                save(set.record.withAttempt(
                        Optional.of(set.attempt(3, FailoverKind.FAILOVER, FailoverStage.FENCING)))));
        check(save(set.record.withAttempt(Optional.of(set.attempt(4, FailoverKind.FAILOVER, FailoverStage.FENCING)))));
    }

    @Test
    void rejects_marking_an_initialized_set_as_uninitialized() {
        SetRecord forgetful = new SetRecord(
                set.record.version(),
                set.record.epoch(),
                set.record.targetedEpoch(),
                0,
                set.record.config(),
                Optional.empty(),
                set.record.master(),
                Optional.empty(),
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                UnreplicatedWrites.NONE);

        refuses("an initialized set stays initialized", save(forgetful));
    }

    @Test
    void rejects_fencing_in_an_epoch_that_this_operator_did_not_reserve() {
        refuses("only the coordinator that reserved an epoch", new Action.Fence("cache-1", 2));

        promoting();
        check(new Action.Fence("cache-1", 2));
        refuses("only the coordinator that reserved an epoch", new Action.Fence("cache-1", 3));
    }

    @Test
    void rejects_a_promotion_that_differs_from_the_election_in_the_status() {
        refuses("only the recorded target", new Action.Promote("cache-1", 2, 2, disks, false, false));

        promoting();
        check(new Action.Promote("cache-1", 2, 2, disks, false, false));
        refuses("only the recorded target", new Action.Promote("cache-2", 2, 2, disks, false, false));
        refuses("only the recorded target", new Action.Promote("cache-1", 3, 2, disks, false, false));
        refuses("only the recorded target", new Action.Promote("cache-1", 2, 1, disks, false, false));
        refuses(
                "only the recorded target",
                new Action.Promote("cache-1", 2, 2, List.of("disk-1", "disk-2"), false, false));
    }

    @Test
    void rejects_two_promotions_in_one_step() {
        promoting();

        refuses(
                "at most one node",
                new Action.Promote("cache-1", 2, 2, disks, false, false),
                new Action.Promote("cache-1", 2, 2, disks, false, false));
    }

    @Test
    void rejects_routing_clients_to_two_masters() {
        refuses(
                "labels at most one node as master",
                new Action.Label("cache-0", NodeRole.MASTER),
                new Action.Label("cache-1", NodeRole.MASTER));
    }

    @Test
    void refuses_to_delete_the_master() {
        refuses("the current master is not deleted", new Action.DeleteNode("cache-0", "a test"));
    }

    @Test
    void the_only_node_may_be_deleted_only_if_its_disk_is_persistent() {
        SetFixture alone = SetFixture.running(1);
        FailoverStep step = new FailoverStep(
                List.of(new Action.DeleteNode("cache-0", "a test")),
                CoordinatorState.fresh(SetFixture.COORDINATOR, SetFixture.NOW),
                Phase.UPDATING,
                "a test");

        assertThat(SafetyRules.checked(alone.view(), step)).isEqualTo(step);
        alone.persistent = false;
        assertThatThrownBy(() -> SafetyRules.checked(alone.view(), step)).hasMessageContaining("not deleted");
    }

    @Test
    void refuses_to_permanently_delete_a_voter() {
        check(new Action.DeleteNode("cache-2", "replaced"));

        set.replicas = 2;
        refuses("is no longer a voter", new Action.DeleteNode("cache-2", "scaled away"));
    }

    @Test
    void rejects_deleting_a_node_during_an_election() {
        promoting();

        refuses("while an attempt is open", new Action.DeleteNode("cache-2", "replaced"));
    }
}
