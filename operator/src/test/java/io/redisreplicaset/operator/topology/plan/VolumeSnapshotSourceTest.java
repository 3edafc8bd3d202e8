package io.redisreplicaset.operator.topology.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VolumeSnapshotSourceTest {
    private static Optional<String> source(SetFixture set) {
        return VolumeSnapshotSource.of(set.view()).map(ObservedNode::name);
    }

    @Test
    void the_snapshot_is_taken_from_a_synced_replica_or_else_from_the_master() {
        SetFixture set = SetFixture.running(3).with(1, node -> node.synced = false);
        assertThat(source(set)).contains("cache-2");

        assertThat(source(set.with(2, node -> node.deleting = true))).contains("cache-0");
    }

    @Test
    void no_node_is_chosen_while_the_master_is_unreachable() {
        assertThat(source(SetFixture.running(3).with(0, NodeFixture::silent))).isEmpty();
    }
}
