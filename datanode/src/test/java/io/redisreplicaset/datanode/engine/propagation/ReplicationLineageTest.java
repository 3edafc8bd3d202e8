package io.redisreplicaset.datanode.engine.propagation;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.VirtualClock;
import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.PsyncRequest;
import io.redisreplicaset.datanode.replication.PsyncVerdict;
import io.redisreplicaset.datanode.replication.ReplicationHistory;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ReplicationLineageTest {
    private static final ReplicationId THEIRS = new ReplicationId("ab".repeat(20));
    private static final ReplicationId OTHER = new ReplicationId("cd".repeat(20));

    private final EngineCore core = new EngineCore(
            new Settings(),
            new VirtualClock(),
            (level, line) -> {},
            new Random(1),
            CheckedMemory.reserve(),
            UnpooledByteBufAllocator.DEFAULT);
    private final ReplicationLineage lineage = new ReplicationLineage(
            core.env(), core.writePath().stream(), core.writePath().propagation());

    private void write(int database) {
        core.writePath().propagation().gather(database, bytes("DEL"), bytes("key"));
        core.writePath().propagation().commit(false);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void a_new_node_requests_a_full_sync() {
        assertThat(lineage.request()).isEqualTo(new PsyncRequest.Full());
        assertThat(lineage.position()).isEmpty();
    }

    @Test
    void only_the_first_replica_to_attach_changes_the_replication_id() {
        ReplicationId before = lineage.history().id();
        lineage.keep();
        assertThat(lineage.history().id()).isNotEqualTo(before);
        ReplicationId present = lineage.history().id();
        // A second replica does not change the replication id.
        lineage.keep();
        assertThat(lineage.history().id()).isEqualTo(present);
        assertThat(lineage.request()).isEqualTo(new PsyncRequest.Continue(present, 1));
    }

    @Test
    void psync_with_a_discarded_replication_id_gets_a_full_sync() {
        lineage.keep();
        ReplicationId kept = lineage.history().id();
        lineage.forget();
        assertThat(judge(new PsyncRequest.Continue(kept, 1)))
                .isEqualTo(new PsyncVerdict.FullSync(PsyncVerdict.Reason.UNKNOWN_HISTORY));
        assertThat(lineage.request()).isEqualTo(new PsyncRequest.Full());
    }

    @Test
    void a_full_sync_adopts_the_offset_of_the_upstream() {
        lineage.replacedBy(THEIRS, 1000, 3);
        assertThat(lineage.offset()).isEqualTo(1000);
        assertThat(lineage.request()).isEqualTo(new PsyncRequest.Continue(THEIRS, 1001));
        assertThat(lineage.position()).contains(new ReplicationPosition(THEIRS, 1000, 3));
    }

    @Test
    void a_replica_that_synced_without_a_replication_id_requests_a_full_sync_next_time() {
        lineage.replacedWithoutId();
        assertThat(lineage.request()).isEqualTo(new PsyncRequest.Full());
    }

    @Test
    void a_replica_promoted_right_after_loading_its_rdb_accepts_psync_from_the_saved_offset() {
        lineage.loaded(new ReplicationPosition(THEIRS, 1000, 0), false);
        lineage.promoted();
        Optional<ReplicationPosition> before = lineage.position();

        write(0);

        assertThat(lineage.position()).isNotEqualTo(before);
        assertThat(judge(new PsyncRequest.Continue(THEIRS, 1001))).isEqualTo(new PsyncVerdict.Resume(1001));
    }

    @Test
    void a_promoted_replica_accepts_psync_with_the_old_id_up_to_the_promotion_offset() {
        lineage.replacedBy(THEIRS, 1000, 0);
        lineage.promoted();
        assertThat(lineage.history().id2()).contains(THEIRS);
        assertThat(lineage.history().secondOffset()).isEqualTo(1001);
        assertThat(judge(new PsyncRequest.Continue(THEIRS, 1001))).isEqualTo(new PsyncVerdict.Resume(1001));
        assertThat(judge(new PsyncRequest.Continue(THEIRS, 1002)))
                .isEqualTo(new PsyncVerdict.FullSync(PsyncVerdict.Reason.PAST_THE_FORK));
    }

    @Test
    void a_demoted_master_keeps_the_database_selected_by_its_last_write() {
        lineage.keep();
        write(5);
        lineage.demoted();
        assertThat(lineage.upstreamDatabase()).isEqualTo(5);
    }

    @Test
    void a_replica_keeps_the_selected_database_when_its_upstream_changes() {
        lineage.replacedBy(THEIRS, 1000, 3);
        // The replica switches to another upstream link without writing in between.
        lineage.demoted();
        assertThat(lineage.upstreamDatabase()).isEqualTo(3);
    }

    @Test
    void a_restarted_replica_resumes_at_the_offset_of_its_snapshot() {
        lineage.loaded(new ReplicationPosition(THEIRS, 77, 9), false);
        lineage.demoted();
        assertThat(lineage.upstreamDatabase()).isEqualTo(9);
        assertThat(lineage.request()).isEqualTo(new PsyncRequest.Continue(THEIRS, 78));
    }

    @Test
    void a_restarted_master_gets_a_new_id_and_accepts_psync_from_the_saved_offset() {
        lineage.loaded(new ReplicationPosition(THEIRS, 77, 0), true);
        assertThat(lineage.history().id()).isNotEqualTo(THEIRS);
        assertThat(lineage.history().id2()).isEqualTo(Optional.of(THEIRS));
        assertThat(judge(new PsyncRequest.Continue(THEIRS, 78))).isEqualTo(new PsyncVerdict.Resume(78));
    }

    @Test
    void a_replica_adopts_the_new_replication_id_of_its_upstream_and_remembers_the_old_id() {
        lineage.replacedBy(THEIRS, 1000, 0);
        lineage.continuedUnder(OTHER, Forks.NONE);
        assertThat(lineage.history())
                .isEqualTo(new ReplicationHistory(OTHER, List.of(new ReplicationHistory.Fork(THEIRS, 1001))));
    }

    @Test
    void a_replica_that_attaches_to_a_master_receives_a_select() {
        lineage.keep();
        write(5);
        long before = lineage.offset();
        lineage.streamIsJoined();
        write(5);
        // Only the first write after the replica attached includes a SELECT, so the next one is shorter.
        long joined = lineage.offset();
        write(5);
        assertThat(lineage.offset() - joined).isLessThan(joined - before);
    }

    @Test
    void attaching_to_a_replica_does_not_change_its_stream() {
        lineage.replacedBy(THEIRS, 1000, 3);
        lineage.streamIsJoined();
        assertThat(lineage.position()).contains(new ReplicationPosition(THEIRS, 1000, 3));
    }

    @Test
    void a_node_that_discarded_its_data_has_no_offset_and_requests_a_full_sync() {
        lineage.replacedBy(THEIRS, 1000, 0);
        lineage.forget();
        assertThat(lineage.request()).isEqualTo(new PsyncRequest.Full());
        assertThat(lineage.position()).isEmpty();
    }

    private PsyncVerdict judge(PsyncRequest request) {
        return lineage.judge(request, lineage.stream().range());
    }
}
