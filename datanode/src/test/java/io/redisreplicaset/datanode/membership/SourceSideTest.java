package io.redisreplicaset.datanode.membership;

import static io.redisreplicaset.datanode.membership.NodeUnderTest.ONE;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SET;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.THREE_VOTERS;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SourceSideTest {
    private static final SourcePosition SYNC_POSITION = new SourcePosition(new ReplicationId("a".repeat(40)), 5_000);

    private final NodeUnderTest master = NodeUnderTest.quorum().asMasterOf(1);
    private final SourceSide side = master.node.source();

    @Test
    void importing_over_existing_data_requires_confirmation() {
        assertThat(error(side.begin(true, false))).startsWith("HOLDSDATA");
        assertThat(master.writesAreOpen()).isTrue();

        master.accept(side.begin(true, true));
        assertThat(master.writesAreOpen()).isFalse();
        assertThat(master.kindsOfEffects()).startsWith(Effect.DropClients.class);
    }

    @Test
    void a_repeated_source_begin_command_does_not_restart_a_running_or_finished_import() {
        master.execute(side.reached(SYNC_POSITION));
        master.accept(side.begin(true, false));
        assertThat(side.stage()).contains(SourceStage.FOLLOWING);

        master.execute(side.cutOver());
        assertThat(error(side.begin(false, false))).startsWith("HOLDSDATA");
        assertThat(master.writesAreOpen()).isTrue();
    }

    @Test
    void an_importing_master_rejects_writes_but_clients_are_still_routed_to_it() {
        master.execute(side.reached(SYNC_POSITION));

        assertThat(master.node.writeVerdict(master.now)).isInstanceOf(WriteVerdict.Refuse.class);
        assertThat(master.node.masterRoute(master.now)).isEqualTo(new MasterRoute.Here());
        assertThat(error(side.end())).contains("only a cut-over");
        assertThat(error(side.refusalToYield().orElseThrow())).contains("follows a source itself");
    }

    @Test
    void a_replica_promoted_during_an_import_stays_read_only_and_keeps_the_source_offset() {
        NodeUnderTest replica = NodeUnderTest.quorum().asReplicaIn(1);
        var mark = new SourceMark(SourceStage.FOLLOWING, Optional.of(SYNC_POSITION), 300);
        String text = new HistoryMarker(SET, 1, THREE_VOTERS, 2, 1, Optional.of(mark)).render();
        RespWriter wire = new RespWriter();
        wire.request(Ascii.bytes("PUBLISH"), Ascii.bytes(HistoryMarker.CHANNEL), Ascii.bytes(text));
        replica.execute(replica.node.replica().markerApplied(HistoryMarker.parse(text), 300 + wire.length()));
        replica.offset = 300L + wire.length() + 77;
        replica.execute(replica.node.replica().applied(replica.offset));

        replica.asMasterOf(2);

        assertThat(replica.writesAreOpen()).isFalse();
        assertThat(replica.node.marker().flatMap(HistoryMarker::source).flatMap(SourceMark::position))
                .contains(new SourcePosition(SYNC_POSITION.id(), 5_077));
    }

    @Test
    void replicaset_yield_commits_on_a_quorum_ack_without_delaying_replies_to_earlier_writes() {
        master.write();
        long written = master.offset;
        master.execute(side.yieldWrites());
        assertThat(side.yieldWrites()).isEmpty();

        master.execute(master.node.acked(ONE, 1, written));
        assertThat(master.node.repliesReleasedUpToOffset()).isEqualTo(written);
        assertThat(side.isStageCommitted()).isFalse();

        master.execute(master.node.acked(ONE, 1, master.offset));
        assertThat(side.isStageCommitted()).isTrue();
    }

    @Test
    void a_master_connects_to_the_import_source_only_after_a_quorum_has_acked_the_start_of_the_import() {
        master.accept(side.begin(false, false));
        assertThat(side.mayLink()).isFalse();

        master.execute(master.node.acked(ONE, 1, master.offset));
        assertThat(side.mayLink()).isTrue();
    }

    @Test
    void a_fenced_master_rejects_import_commands_and_does_not_connect_to_the_source() {
        master.execute(side.reached(SYNC_POSITION));
        master.fence(2);

        assertThat(side.refusal(SET, 1)).isPresent();
        assertThat(side.mayLink()).isFalse();
    }
}
