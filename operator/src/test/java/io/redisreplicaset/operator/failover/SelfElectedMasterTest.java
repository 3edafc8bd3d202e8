package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class SelfElectedMasterTest {
    private static SetFixture permitted() {
        return SetFixture.running(3).record(record -> record.withPermit(101));
    }

    @Test
    void the_failover_is_reported_with_its_own_time_and_not_that_of_the_adoption() {
        SetFixture set = permitted().killed(0);
        set.with(1, node -> {
            node.asMasterOf(2, set.groupOf(0, 1, 2));
            node.promisedTo = "candidate:" + node.disk;
            node.timing = new NodeStatus.Timing(1, 605_700, 600_000);
        });

        StepUnderTest step = StepUnderTest.of(set);

        LastFailover reported = step.requireSaved().lastFailover().orElseThrow();
        assertThat(reported.totalMillis()).isEqualTo(5_700);
        assertThat(reported.at()).isEqualTo(SetFixture.NOW.minus(Duration.ofMinutes(10)));
        assertThat(step.events()).containsExactly(Reason.FAILOVER_COMPLETED);
    }

    @Test
    void no_election_begins_while_the_winner_may_be_about_to_answer() {
        SetFixture set = permitted()
                .with(1, NodeFixture::silent)
                .with(0, node -> node.asReplicaIn(2, 1))
                .with(2, node -> node.asReplicaIn(2, 1).timing = new NodeStatus.Timing(2, 100, -1));

        assertThat(StepUnderTest.of(set).saved()).isEmpty();
        set.with(2, node -> node.timing = new NodeStatus.Timing(2, 5_000, -1));
        assertThat(StepUnderTest.of(set).requireSaved().attempt()).isPresent();
    }

    @Test
    void a_member_may_be_replaced_only_while_enough_voters_rule_out_a_successor() {
        SetFixture set = permitted().with(1, NodeFixture::silent);

        assertThat(set.view().latestMaster()).isPresent();
        assertThat(set.with(2, node -> node.promised(2)).view().latestMaster()).isEmpty();
        assertThat(set.with(2, NodeFixture::silent).view().latestMaster()).isEmpty();
    }

    @Test
    void a_killed_voter_rules_out_a_successor_only_as_a_replica_in_the_masters_epoch() {
        SetFixture set = permitted()
                .reserved(102)
                .with(0, node -> node.promised(102))
                .with(1, node -> node.startedAgain().promised(102))
                .with(2, NodeFixture::silent);
        assertThat(electionIn102(set)).isInstanceOf(ElectionResult.Lacking.class);

        set.with(1, node -> node.asReplicaIn(2, 2).holds(1, 100).promised(102));
        assertThat(electionIn102(set)).isInstanceOf(ElectionResult.Lacking.class);

        set.with(1, node -> node.asReplicaIn(1, 0).promised(102));
        assertThat(ElectionUnderTest.winner(electionIn102(set))).isEqualTo("cache-0");
    }

    private static ElectionResult electionIn102(SetFixture set) {
        return ElectionUnderTest.election(set, FailoverKind.FAILOVER).result(102, SetFixture.COORDINATOR);
    }

    private static SetFixture wonBy(int ordinal, long epoch) {
        SetFixture set = permitted();
        return set.with(
                ordinal, node -> node.asMasterOf(epoch, set.groupOf(0, 1, 2)).promisedTo = "candidate:" + node.disk);
    }

    @Test
    void an_async_master_that_succeeds_itself_has_lost_nothing() {
        assertThat(StepUnderTest.of(wonBy(0, 2).async()).requireSaved().lastDataLoss())
                .isEmpty();
        assertThat(StepUnderTest.of(wonBy(0, 3).async()).requireSaved().lastDataLoss())
                .isPresent();
    }

    @Test
    void the_report_says_if_another_master_served_in_between() {
        SetFixture set = wonBy(0, 3).with(0, node -> node.timing = new NodeStatus.Timing(2, 6_000, 100));

        assertThat(StepUnderTest.of(set)
                        .requireSaved()
                        .lastFailover()
                        .orElseThrow()
                        .reason())
                .contains("more than once");
    }

    @Test
    void a_failover_names_the_self_election_whose_winner_is_gone() {
        SetFixture set = permitted()
                .with(1, NodeFixture::silent)
                .with(0, node -> node.asReplicaIn(2, 1))
                .with(2, node -> node.asReplicaIn(2, 1).historyEpoch = 2);

        assertThat(StepUnderTest.of(set).requireSaved().attempt().orElseThrow().reason())
                .contains("the unrecorded master of epoch 2 is unavailable");
    }

    @Test
    void the_status_says_when_a_set_is_too_small_to_elect() {
        SetFixture set = SetFixture.running(2);
        set.selfElection = true;

        assertThat(StepUnderTest.of(set).step().phaseReason()).contains("self-election is unavailable", "3 replicas");
    }

    @Test
    void hibernation_adopts_the_winner_before_it_stops_any_data_node() {
        SetFixture set = wonBy(1, 2).without(0);
        set.hibernated = true;

        StepUnderTest step = StepUnderTest.of(set);

        assertThat(step.all(Action.DeleteNode.class)).isEmpty();
        assertThat(step.requireSaved().isMaster("cache-1")).isTrue();
    }

    @Test
    void the_status_says_when_too_few_replicas_can_hold_the_permit() {
        SetFixture set = permitted().with(1, node -> node.runs(Durability.ASYNC));
        set.selfElection = true;

        assertThat(StepUnderTest.of(set).step().phaseReason()).contains("self-election is unavailable", "cache-1");
    }
}
