package io.redisreplicaset.datanode.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FullSyncGuardTest {
    private static ReplicaHello replica(long historyEpoch, long rootEpoch, boolean holdsData) {
        return new ReplicaHello("set-1", 9, NodeUnderTest.ONE, historyEpoch, rootEpoch, holdsData, "cache-1");
    }

    @Test
    void a_master_that_restarted_empty_refuses_to_overwrite_a_replica_with_data() {
        assertThat(FullSyncGuard.refusalToServe(9, 9, 100, replica(7, 1, true), -1))
                .contains("EMPTYMASTER this data began in epoch 9 and would replace data that began in epoch 1");
    }

    @Test
    void a_node_without_an_epoch_refuses_to_overwrite_a_replica_with_data() {
        assertThat(FullSyncGuard.refusalToServe(0, 0, 0, replica(7, 1, true), -1))
                .get()
                .asString()
                .startsWith("EMPTYMASTER");
    }

    @Test
    void replica_data_of_unknown_origin_is_not_overwritten() {
        assertThat(FullSyncGuard.refusalToServe(1, 1, 100, replica(0, 0, true), -1))
                .isPresent();
    }

    @Test
    void an_empty_replica_can_sync_from_any_master() {
        assertThat(FullSyncGuard.refusalToServe(9, 9, 100, replica(7, 1, false), -1))
                .isEmpty();
        assertThat(FullSyncGuard.refusalToServe(9, 9, 100, replica(0, 0, false), -1))
                .isEmpty();
    }

    @Test
    void a_full_sync_is_allowed_if_master_and_replica_data_have_the_same_origin() {
        assertThat(FullSyncGuard.refusalToServe(9, 1, 100, replica(7, 1, true), 5_000))
                .isEqualTo(Optional.empty());
    }

    @Test
    void a_full_sync_is_refused_to_a_replica_with_a_later_epoch() {
        assertThat(FullSyncGuard.refusalToServe(6, 1, 100, replica(7, 1, true), -1))
                .contains("BEHIND this node holds history up to epoch 6, the replica up to epoch 7");
    }

    @Test
    void a_full_sync_is_refused_to_a_replica_with_a_higher_offset_in_the_same_epoch() {
        assertThat(FullSyncGuard.refusalToServe(7, 1, 100, replica(7, 1, true), 101))
                .contains("BEHIND this node holds epoch 7 up to offset 100, the replica up to 101");
        assertThat(FullSyncGuard.refusalToServe(7, 1, 100, replica(7, 1, true), 100))
                .isEmpty();
    }

    @Test
    void a_replica_accepts_only_a_snapshot_at_least_as_recent_as_its_data() {
        assertThat(FullSyncGuard.mayReplace(7, 100, 6, 1_000)).isFalse();
        assertThat(FullSyncGuard.mayReplace(7, 100, 7, 99)).isFalse();
        assertThat(FullSyncGuard.mayReplace(7, 100, 7, 100)).isTrue();
        assertThat(FullSyncGuard.mayReplace(7, 100, 8, 50)).isTrue();
        assertThat(FullSyncGuard.mayReplace(0, 100, 0, 0)).isTrue();
    }

    @Test
    void a_malformed_handshake_error_names_the_invalid_field() {
        List<String> good = replica(7, 1, true).toArguments();

        assertThatThrownBy(() -> ReplicaHello.parse(good.subList(0, 6)))
                .hasMessageContaining("expected 'setId epoch nodeId historyEpoch rootEpoch data|empty name', got 6");
        assertThatThrownBy(() -> ReplicaHello.parse(replaced(good, 5, "full")))
                .hasMessage("REPLCONF replicaset: expected 'data' or 'empty', got 'full'");
        assertThatThrownBy(() -> ReplicaHello.parse(replaced(good, 3, "-1")))
                .hasMessage("REPLCONF replicaset: historyEpoch: expected an integer from 0 up, got '-1'");
        assertThatThrownBy(() -> ReplicaHello.parse(replaced(good, 1, "0")))
                .hasMessage("epoch: expected an integer from 1 up, got 0");
    }

    private static List<String> replaced(List<String> arguments, int index, String value) {
        List<String> changed = new java.util.ArrayList<>(arguments);
        changed.set(index, value);
        return changed;
    }
}
