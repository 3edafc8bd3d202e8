package io.redisreplicaset.operator.failover;

import static io.redisreplicaset.operator.failover.ElectionUnderTest.election;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.lacking;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.votersToBe;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.winner;
import static io.redisreplicaset.operator.failover.ElectionUnderTest.won;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.StorageKind;
import org.junit.jupiter.api.Test;

/// The first election of a set whose first volume was restored from a VolumeSnapshot of a running replica.
final class RestoredVolumeTest {
    private final SetFixture set = SetFixture.newlyCreated(3);

    RestoredVolumeTest() {
        set.volumes = StorageKind.RESTORED_VOLUMES;
        set.node(0).holds(4, 100).withMarkerVoters(set.groupOf(0, 7, 8)).promised(4);
        set.node(0).intact = false;
    }

    private ElectionResult forecast() {
        return election(set, FailoverKind.BOOTSTRAP).forecast();
    }

    @Test
    void the_restored_node_is_elected_with_the_new_nodes_as_voters_and_no_data_loss() {
        assertThat(winner(forecast())).isEqualTo("cache-0");
        assertThat(votersToBe(forecast())).isEqualTo(set.groupOf(0, 1, 2));
        assertThat(won(forecast()).dataLoss()).isEmpty();
    }

    @Test
    void empty_nodes_do_not_bootstrap_without_the_restored_node() {
        set.with(0, NodeFixture::silent);

        assertThat(lacking(forecast()).why()).contains("cache-0 with the data of the VolumeSnapshot");
    }

    @Test
    void the_restored_node_does_not_bootstrap_without_a_majority() {
        set.with(1, NodeFixture::silent).with(2, NodeFixture::silent);

        assertThat(lacking(forecast()).why()).startsWith("bootstrap waits for 2 nodes");
    }
}
