package io.redisreplicaset.operator.failover;

import static io.redisreplicaset.operator.failover.ElectionUnderTest.failover;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.twoPromised;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.winner;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Placement preferences such as replica priority never cost the set its master, its writes or a voter.
final class PreferencesTest {
    private static Optional<String> switchoverTarget(SetFixture set) {
        return StepUnderTest.of(set)
                .saved()
                .flatMap(SetRecord::attempt)
                .filter(attempt -> attempt.kind() == FailoverKind.SWITCHOVER)
                .flatMap(Attempt::target)
                .map(Voter::name);
    }

    private static SetFixture priorities(int... priorities) {
        SetFixture set = SetFixture.running(priorities.length);
        for (int i = 0; i < priorities.length; i++) {
            set.node(i).priority = priorities[i];
        }
        return set;
    }

    @Test
    void the_most_advanced_voter_wins_although_its_priority_is_0() {
        SetFixture set = twoPromised().with(2, node -> node.holds(1, 101).priority = 0);

        assertThat(winner(failover(set))).isEqualTo("cache-2");
        assertThat(winner(failover(set.async()))).isEqualTo("cache-2");
    }

    @Test
    void replica_priority_0_loses_an_election_tie() {
        SetFixture set = twoPromised().with(1, node -> node.priority = 0);
        assertThat(winner(failover(set))).isEqualTo("cache-2");

        set.node(2).priority = 0;
        assertThat(winner(failover(set))).isEqualTo("cache-1");
    }

    @Test
    void allow_data_loss_elects_a_node_with_replica_priority_0_if_no_other_is_reachable() {
        SetFixture set = twoPromised().with(1, NodeFixture::silent).with(2, node -> node.priority = 0);
        set.allowDataLoss = OptionalLong.of(1);

        assertThat(winner(failover(set))).isEqualTo("cache-2");
    }

    @Test
    void a_master_with_priority_0_switches_over_only_to_a_healthy_replica_with_nonzero_priority() {
        assertThat(switchoverTarget(priorities(0, 0, 100))).contains("cache-2");
        assertThat(switchoverTarget(priorities(0, 0, 0))).isEmpty();
        assertThat(switchoverTarget(priorities(0, 0, 100).with(2, node -> node.diskError = "full")))
                .isEmpty();
        assertThat(switchoverTarget(priorities(100, 10, 10))).isEmpty();
    }

    @Test
    void a_master_that_must_step_down_picks_a_priority_0_replica_as_a_last_resort() {
        assertThat(switchoverTarget(priorities(100, 0, 100).with(0, node -> node.shuttingDown = true)))
                .contains("cache-2");
        assertThat(switchoverTarget(priorities(100, 0, 0).with(0, node -> node.shuttingDown = true)))
                .contains("cache-1");
        assertThat(switchoverTarget(priorities(100, 0, 0).with(0, node -> node.diskError = "full")))
                .contains("cache-1");
    }

    @Test
    void a_rolling_update_ends_although_every_replica_has_priority_0() {
        SetFixture set = priorities(100, 0, 0).with(0, node -> node.revision = "older");
        set.record(record -> record.withUpdatingTo(Optional.of(SetFixture.REVISION)));

        assertThat(switchoverTarget(set)).contains("cache-1");
    }

    @Test
    void a_requested_switchover_to_priority_0_runs_only_if_no_node_has_a_nonzero_priority() {
        SetFixture set = priorities(100, 0, 0);
        set.switchoverTo = Optional.of("cache-2");
        assertThat(switchoverTarget(set)).isEmpty();

        set.node(0).priority = 0;
        assertThat(switchoverTarget(set)).contains("cache-2");
    }

    @Test
    void a_master_with_a_full_disk_switches_over_to_a_fenced_replica_only_as_a_last_resort() {
        SetFixture set = SetFixture.running(3).with(0, node -> node.diskError = "No space left on device");
        set.fenced = Set.of("cache-1");
        assertThat(switchoverTarget(set)).contains("cache-2");

        set.fenced = Set.of("cache-1", "cache-2");
        assertThat(switchoverTarget(set)).contains("cache-1");
    }

    @Test
    void a_terminating_master_hands_over_to_a_voter_that_is_being_scaled_away() {
        SetFixture set = SetFixture.running(3).async().with(0, node -> node.shuttingDown = true);
        set.replicas = 1;

        assertThat(switchoverTarget(set)).contains("cache-1");
    }

    @Test
    void a_delayed_switchover_does_not_block_adding_a_voter() {
        SetFixture set = SetFixture.running(3).learner(3);
        set.replicas = 4;
        set.switchoverTo = Optional.of("cache-1");
        CoordinatorState memory = StepUnderTest.watching(set).afterMiss(set.voter(1), set.now);

        assertThat(StepUnderTest.of(set, memory).requireSaved().attempt().map(Attempt::kind))
                .contains(FailoverKind.VOTERS);
    }
}
