package io.redisreplicaset.operator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.Deadlines;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests when a shard's new master is told that it may lack a committed slot record.
final class UnprovenElectionTest {
    private static final long EPOCH = 3;

    /// A shard in which every data node has voted in a failover.
    private static SetFixture voted(int nodes) {
        SetFixture set = SetFixture.running(nodes);
        set.isShard = true;
        for (int i = 0; i < nodes; i++) {
            set.node(i).shard = OptionalInt.of(1);
            set.node(i).promised(EPOCH);
        }
        return set.record(record ->
                record.withAttempt(Optional.of(set.attempt(EPOCH, FailoverKind.FAILOVER, FailoverStage.FENCING))));
    }

    private static void killed(NodeFixture node) {
        node.startedAgain().promised(EPOCH).intact = false;
    }

    private static Action.Promote promotion(SetFixture set) {
        set.record = StepUnderTest.of(set).requireSaved();
        return StepUnderTest.of(set).all(Action.Promote.class).getFirst();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void a_shard_master_is_promoted_without_the_unproven_flag_if_only_the_async_master_was_lost(int nodes) {
        SetFixture set = voted(nodes).async().killed(0);

        assertThat(promotion(set).isUnproven()).isFalse();
        assertThat(set.record.replicatedLossEpoch()).isZero();
    }

    @Test
    void a_shard_master_is_promoted_as_unproven_if_most_async_voters_were_killed() {
        SetFixture set = voted(3).async();
        killed(set.node(0));
        killed(set.node(1));

        assertThat(promotion(set).isUnproven()).isTrue();
    }

    @Test
    void the_only_node_of_a_shard_is_promoted_as_unproven_after_it_was_killed() {
        SetFixture set = voted(1).async().with(0, UnprovenElectionTest::killed);

        assertThat(promotion(set).isUnproven()).isTrue();
    }

    @Test
    void a_node_outside_cluster_mode_is_never_sent_the_unproven_flag() {
        SetFixture set = voted(1).async().with(0, UnprovenElectionTest::killed);
        set.node(0).shard = OptionalInt.empty();

        assertThat(promotion(set).isUnproven()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void a_shard_master_is_promoted_as_unproven_if_its_data_predates_the_last_data_loss(long lossEpoch) {
        SetFixture set = voted(3).with(0, NodeFixture::silent);
        set.record(record -> record.withLastDataLoss(new DataLoss(lossEpoch, "approved", SetFixture.NOW, lossEpoch)));

        assertThat(promotion(set).isUnproven()).isEqualTo(lossEpoch > set.node(1).historyEpoch);
    }

    @Test
    void the_replica_with_the_highest_offset_is_promoted_despite_replica_priority_0() {
        SetFixture set = voted(3).async().killed(0);
        set.node(2).holds(1, 200).priority = 0;

        assertThat(promotion(set).node()).isEqualTo("cache-2");
    }

    @Test
    void the_election_winner_of_a_shard_is_not_promoted_while_it_is_unreachable() {
        SetFixture set = voted(3).with(0, NodeFixture::silent);
        assertThat(promotion(set).node()).isEqualTo("cache-1");

        set.with(1, NodeFixture::silent).later(Deadlines.COMMAND_RETRY);

        assertThat(StepUnderTest.of(set).all(Action.Promote.class)).isEmpty();
        set.isShard = false;
        assertThat(StepUnderTest.of(set).all(Action.Promote.class)).hasSize(1);
    }
}
