package io.redisreplicaset.datanode.engine.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MemberHistoryTest {
    private static final String OTHER_DISK = "1".repeat(40);

    private final MemberUnderTest node = new MemberUnderTest();
    private final SetMembership history = node.member.history();

    private void becomeMaster() {
        node.coordinator().send("REPLICASET FENCE set-1 2 me");
        node.disk.run();
        node.coordinator().send("REPLICASET PROMOTE set-1 2 me 1 " + node.nodeId());
    }

    private static ReplicaHello hello(String setId) {
        return new ReplicaHello(setId, 1, OTHER_DISK, 0, 0, false, "cache-1");
    }

    @Test
    void only_a_master_appends_to_the_replication_stream() {
        assertThat(history.producesStream()).isFalse();

        becomeMaster();

        assertThat(history.producesStream()).isTrue();
        assertThat(node.replication.done).containsExactly("shift", "marker of 2");
        assertThat(history.markerText()).contains("set-1 2 " + node.nodeId() + " 1 2");
    }

    @Test
    void the_reported_master_offset_includes_a_write_immediately() {
        becomeMaster();

        node.engine.client().send("SET key " + "v".repeat(1000));

        assertThat(node.member.status().orElseThrow().offset())
                .isGreaterThan(1000)
                .isEqualTo(node.engine.core.writePath().stream().offset());
    }

    @Test
    void a_replica_receives_the_epoch_in_the_handshake() {
        becomeMaster();

        assertThat(history.onReplicaHello(hello("set-1"))).isEqualTo("+REPLICASET 2 " + node.nodeId());
        assertThat(history.onReplicaHello(hello("other"))).isEqualTo("-WRONGSET This node belongs to set 'set-1'");
    }

    @Test
    void an_epoch_marker_or_snapshot_of_another_replica_set_is_rejected_and_logged() {
        String foreign = "other 3 " + OTHER_DISK + " 1 1";

        assertThat(history.mayContinueWith(foreign)).isFalse();
        assertThat(history.markerApplied(foreign, 100)).isFalse();
        assertThat(history.mayReplaceDataBy(Optional.of(foreign), 100)).isFalse();

        String why = " refused: setId of the %s: expected 'set-1' (the configuration), got 'other'";
        assertThat(node.engine.logged)
                .endsWith(
                        "Epoch marker" + why.formatted("marker"),
                        "Epoch marker" + why.formatted("marker"),
                        "Snapshot" + why.formatted("snapshot"));
    }

    @Test
    void a_replica_handshake_is_rejected_while_loading() {
        SetMembership loading = MemberUnderTest.loading().member.history();

        assertThat(loading.producesStream()).isFalse();
        assertThat(loading.markerText()).isEmpty();
        assertThatThrownBy(() -> loading.onReplicaHello(hello("set-1")))
                .isInstanceOf(ErrorReply.class)
                .hasMessageStartingWith("LOADING");
    }
}
