package io.redisreplicaset.datanode.engine.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SavePoint;
import io.redisreplicaset.datanode.engine.FakeConnection;
import io.redisreplicaset.datanode.engine.limits.BufferLimits;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadataSource;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFixture;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotsOnDisk;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.replication.CommitNotice;
import io.redisreplicaset.datanode.replication.backlog.Backlogs;
import io.redisreplicaset.datanode.replication.master.ReplicaSession.Phase;
import io.redisreplicaset.datanode.replication.master.SendPacer.Occasion;
import io.redisreplicaset.datanode.value.HashValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplicaSnapshotsTest {
    private static final int MARK_BYTES = 40;

    @TempDir
    Path directory = Path.of("");

    private final SnapshotFixture node = new SnapshotFixture();
    private final ReplicationLineage lineage = new ReplicationLineage(
            node.core.env(),
            node.core.writePath().stream(),
            node.core.writePath().propagation());
    private final Map<Object, FakeOutput> outputs = new HashMap<>();
    private final ReplicaRegistry registry = new ReplicaRegistry(
            node.core.env(),
            node.core.diagnostics().stats(),
            node.core.dataset().keyspace(),
            node.core.writePath(),
            node.core.memoryLimits(),
            Backlogs.inMemory(node.core.writePath().stream()),
            connection -> outputs.computeIfAbsent(connection, _ -> new FakeOutput()),
            () -> true);
    private SnapshotsOnDisk disk = new SnapshotsOnDisk(node, directory);
    private ReplicaSnapshots snapshots = new ReplicaSnapshots(
            node.core.env(),
            node.core.diagnostics().stats(),
            node.core.dataset().functions(),
            lineage,
            registry,
            disk.scheduler,
            RdbMetadataSource.NONE);
    private int lastId;

    @BeforeEach
    void a_master_with_data() {
        disk = new SnapshotsOnDisk(node, directory);
        snapshots = new ReplicaSnapshots(
                node.core.env(),
                node.core.diagnostics().stats(),
                node.core.dataset().functions(),
                lineage,
                registry,
                disk.scheduler,
                RdbMetadataSource.NONE);
        node.settings.set(Directives.REPL_DISKLESS_SYNC_DELAY_SECONDS, 0L);
        lineage.keep();
        for (int i = 0; i < 1000; i++) {
            node.set(i % 2, "key" + i, "value" + i);
        }
    }

    private ReplicaPeer replica(boolean takesEndMark) {
        ReplicaPeer peer = registry.peer(new Client(++lastId, new FakeConnection("10.0.0.2:" + lastId), 0));
        peer.supportsEof = takesEndMark;
        registry.attach(peer);
        peer.awaitsSnapshot(false, node.clock.nanos());
        return peer;
    }

    private static Phase phase(ReplicaPeer replica) {
        return replica.attachedSession().phase();
    }

    private byte[] taken(ReplicaPeer replica) {
        return ((FakeOutput) replica.output()).take();
    }

    /// Runs event-loop iterations, and the work of the disk and snapshot threads.
    private void runIterations(int count) {
        for (int i = 0; i < count; i++) {
            snapshots.serve(CommitNotice.UNTRACKED, node.clock.nanos());
            disk.runIterations(1);
        }
    }

    private static String lineOf(byte[] sent) {
        String text = new String(sent, StandardCharsets.ISO_8859_1);
        return text.substring(0, text.indexOf("\r\n"));
    }

    private static String digest(byte[] snapshot) {
        SnapshotFixture other = new SnapshotFixture();
        other.load(snapshot, false);
        return other.digest();
    }

    /// Returns the digest of the data that a replica would load from these full sync bytes.
    private static String digestOf(byte[] sent) {
        String line = lineOf(sent);
        byte[] rest = Arrays.copyOfRange(sent, line.length() + 2, sent.length);
        if (!line.startsWith("$EOF:")) {
            assertThat(line).isEqualTo("$" + rest.length);
            return digest(rest);
        }
        byte[] mark = Arrays.copyOfRange(rest, rest.length - MARK_BYTES, rest.length);
        assertThat(mark).asString().isEqualTo(line.substring("$EOF:".length()));
        return digest(Arrays.copyOf(rest, rest.length - MARK_BYTES));
    }

    @Test
    void waiting_replicas_share_one_snapshot_with_or_without_eof_capability() {
        ReplicaPeer modern = replica(true);
        ReplicaPeer old = replica(false);
        String expected = node.digest();
        runIterations(1);
        node.set(0, "key1", "changed");
        runIterations(5);
        assertThat(digestOf(taken(modern))).isEqualTo(expected);
        assertThat(digestOf(taken(old))).isEqualTo(expected);
        assertThat(phase(modern)).isEqualTo(Phase.AWAITING_ACK);
        assertThat(phase(old)).isEqualTo(Phase.ONLINE);
        assertThat(snapshots.isIdle()).isTrue();
    }

    @Test
    void a_replica_receives_its_offset_when_the_snapshot_begins() {
        ReplicaPeer replica = replica(true);
        snapshots.serve(CommitNotice.UNTRACKED, node.clock.nanos());
        assertThat(((FakeConnection) replica.client().connection()).takeSent())
                .asString()
                .isEqualTo("+FULLRESYNC " + lineage.history().id() + " " + lineage.offset() + "\r\n");
        assertThat(Objects.requireNonNull(replica.reader()).nextOffset()).isEqualTo(lineage.offset() + 1);
    }

    @Test
    void a_replica_that_connects_during_a_diskless_snapshot_waits_for_the_next_snapshot() {
        runIterations(0);
        ReplicaPeer first = replica(true);
        snapshots.serve(CommitNotice.UNTRACKED, node.clock.nanos());
        ReplicaPeer second = replica(true);
        node.set(0, "key1", "changed");
        snapshots.serve(CommitNotice.UNTRACKED, node.clock.nanos());
        assertThat(second.transfer()).isNull();
        runIterations(8);
        assertThat(digestOf(taken(second))).isEqualTo(node.digest());
        assertThat(phase(first)).isEqualTo(Phase.AWAITING_ACK);
    }

    @Test
    void bgsave_also_serves_replicas_waiting_for_the_diskless_sync_delay() throws IOException {
        node.settings.set(Directives.REPL_DISKLESS_SYNC_DELAY_SECONDS, 3600L);
        ReplicaPeer replica = replica(true);
        runIterations(2);
        assertThat(replica.transfer()).isNull();
        disk.snapshots.saveInBackground(false, false);
        runIterations(5);
        assertThat(digestOf(taken(replica))).isEqualTo(node.digest());
        assertThat(disk.loaded()).isEqualTo(node.digest());
    }

    @Test
    void a_slow_replica_neither_pins_snapshot_memory_nor_delays_other_replicas() {
        ReplicaPeer slow = replica(true);
        ((FakeOutput) slow.output()).isFull = true;
        runIterations(3);
        assertThat(node.core.dataset().keyspace().memory().hasSnapshot()).isFalse();
        assertThat(disk.scheduler.isIdle()).isTrue();
        String expected = node.digest();
        node.set(0, "key1", "changed");
        ReplicaPeer next = replica(true);
        runIterations(5);
        assertThat(digestOf(taken(next))).isEqualTo(node.digest());
        ((FakeOutput) slow.output()).isFull = false;
        runIterations(3);
        assertThat(digestOf(taken(slow))).isEqualTo(expected);
    }

    @Test
    void a_replication_snapshot_is_cancelled_when_its_last_replica_disconnects() throws IOException {
        ReplicaPeer replica = replica(true);
        snapshots.serve(CommitNotice.UNTRACKED, node.clock.nanos());
        node.snapshotRunner.runSome(0);
        registry.drop(replica);
        assertThat(disk.scheduler.isIdle()).isTrue();
        assertThat(node.core.dataset().keyspace().memory().hasSnapshot()).isFalse();
        runIterations(1);
        assertThat(disk.temporaries()).isEmpty();
        assertThat(node.logged).contains("Diskless rdb transfer, last replica dropped, killing fork child.");
    }

    @Test
    void a_snapshot_that_runs_out_of_memory_disconnects_its_replicas() {
        ReplicaPeer replica = replica(true);
        snapshots.serve(CommitNotice.UNTRACKED, node.clock.nanos());
        node.core.dataset().keyspace().memory().prepare(1L << 40);
        runIterations(2);
        assertThat(((FakeConnection) replica.client().connection()).isClosed).isTrue();
        assertThat(node.logged.toString()).contains("Full sync aborted: writes outpaced the snapshot");
        // The replica reconnects, and its full sync waits for the retry delay.
        ReplicaPeer again = replica(true);
        runIterations(2);
        assertThat(again.transfer()).isNull();
        node.clock.advanceMillis(5000);
        runIterations(5);
        assertThat(digestOf(taken(again))).isEqualTo(node.digest());
    }

    @Test
    void a_full_disk_does_not_prevent_a_full_sync() throws IOException {
        Files.createSymbolicLink(directory.resolve("temp-4711-1.rdb"), Path.of("/dev/full"));
        ReplicaPeer replica = replica(true);
        runIterations(5);
        assertThat(digestOf(taken(replica))).isEqualTo(node.digest());
    }

    private void expiringField() {
        HashValue hash = HashValue.create(node.core.dataset().keyspace().values());
        byte[] field = {'f'};
        hash.put(field, field);
        hash.expire(field, 0, 1, 4102444800000L);
        node.core.dataset().keyspace().database(0).put(field, 0, 1, hash, StoredKey.NO_EXPIRY);
        node.core.dataset().keyspace().endCommand();
    }

    @Test
    void a_replica_without_field_ttl_support_is_dropped_once_field_ttls_exist() {
        ReplicaPeer ours = replica(false);
        ours.capabilities.add(new DataFeature.FieldTtls().capability());
        ReplicaPeer other = replica(false);
        runIterations(5);

        expiringField();
        registry.pump(CommitNotice.UNTRACKED, Occasion.URGENT, 0);

        assertThat(registry.attached()).containsExactly(ours);
        assertThat(((FakeConnection) other.client().connection()).isClosed).isTrue();
        assertThat(node.logged.toString()).contains("the data now has hash fields with TTLs");
        runIterations(5);
        assertThat(digestOf(taken(ours))).isNotEqualTo("0".repeat(40));
    }

    @Test
    void a_replica_that_requests_no_keys_gets_an_empty_snapshot_at_once() {
        ReplicaPeer replica = replica(true);
        replica.wantsNoKeys = true;
        snapshots.serve(CommitNotice.UNTRACKED, node.clock.nanos());
        assertThat(digestOf(taken(replica))).isEqualTo("0".repeat(40));
        assertThat(disk.scheduler.isIdle()).isTrue();
    }

    @Test
    void a_replica_can_request_functions_without_keys() {
        byte[] source = "#!lua name=a\nredis.register_function('f', redis.log)".getBytes(StandardCharsets.US_ASCII);
        node.core.dataset().functions().load(source, false, false);
        for (boolean wantsFunctions : new boolean[] {false, true}) {
            ReplicaPeer replica = replica(true);
            replica.wantsNoKeys = true;
            replica.wantsFunctions = wantsFunctions;
            snapshots.serve(CommitNotice.UNTRACKED, node.clock.nanos());
            assertThat(new String(taken(replica), StandardCharsets.ISO_8859_1).contains("name=a"))
                    .isEqualTo(wantsFunctions);
        }
    }

    @Test
    void an_rdb_only_replica_is_closed_after_the_snapshot() {
        ReplicaPeer replica = replica(false);
        replica.wantsSnapshotOnly = true;
        runIterations(5);
        assertThat(((FakeConnection) replica.client().connection()).closesAfterFlush)
                .isTrue();
        assertThat(registry.attached()).isEqualTo(List.of());
    }

    @Test
    void a_stalled_replica_is_dropped_before_a_write_burst_exhausts_the_buffers() {
        int bufferBytes = 8 << 20;
        node.core.memoryLimits().use().bufferLimits(new BufferLimits(bufferBytes, bufferBytes));
        node.settings.set(Directives.REPL_BACKLOG_BYTES, 1L << 20);
        node.core.writePath().stream().capacity(1 << 20);
        replica(true);
        runIterations(1);

        byte[] write = new byte[bufferBytes / 16];
        for (int i = 0; i < 32; i++) {
            node.core.writePath().stream().append(write, 0, write.length);
            assertThat(node.core.writePath().stream().allocatedBytes()).isLessThan(bufferBytes * 3L / 4);
        }

        assertThat(registry.attached()).isEmpty();
    }

    @Test
    void a_replica_that_joins_a_running_disk_based_sync_gets_the_same_rdb_and_all_later_writes() {
        node.settings.set(Directives.REPL_DISKLESS_SYNC, false);
        ReplicaPeer first = replica(true);
        snapshots.serve(CommitNotice.UNTRACKED, node.clock.nanos());
        String expected = node.digest();
        node.set(0, "key1", "changed");
        node.core.writePath().stream().append(new byte[] {'x'}, 0, 1);

        ReplicaPeer late = replica(true);
        runIterations(8);

        assertThat(digestOf(taken(first))).isEqualTo(expected);
        assertThat(digestOf(taken(late))).isEqualTo(expected);
        registry.pump(CommitNotice.UNTRACKED, Occasion.URGENT, 0);
        assertThat(taken(late)).asString().isEqualTo("x");
    }

    @Test
    void the_save_of_a_disk_based_sync_completes_after_the_replica_disconnects() throws IOException {
        node.settings.set(Directives.REPL_DISKLESS_SYNC, false);
        snapshots.savesBy(() -> disk.snapshots.saveInBackground(true, false));
        ReplicaPeer replica = replica(true);
        snapshots.serve(CommitNotice.UNTRACKED, node.clock.nanos());

        registry.drop(replica);
        runIterations(5);

        assertThat(disk.loaded()).isEqualTo(node.digest());
    }

    @Test
    void writes_that_are_deferred_after_a_full_sync_wake_the_event_loop_and_are_all_sent() {
        ReplicaPeer replica = replica(false);
        runIterations(5);
        assertThat(digestOf(taken(replica))).isEqualTo(node.digest());
        long now = node.clock.nanos();
        for (int i = 0; i < 100; i++) {
            node.core.writePath().stream().append(new byte[] {'x'}, 0, 1);
            registry.pump(CommitNotice.UNTRACKED, Occasion.END_OF_ITERATION, now);
        }
        int sentAtOnce = taken(replica).length;
        assertThat(sentAtOnce).isBetween(1, 99);
        assertThat(registry.hasWorkFor(Occasion.BEFORE_SLEEP, now)).isTrue();
        assertThat(registry.nanosUntilNextRun(now)).isEqualTo(1_000_000);

        registry.pump(CommitNotice.UNTRACKED, Occasion.END_OF_ITERATION, now + 1_000_000);

        assertThat(taken(replica)).hasSize(100 - sentAtOnce);
        assertThat(registry.nanosUntilNextRun(now + 1_000_000)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void a_flush_aborts_a_running_full_sync() {
        replica(true);
        snapshots.serve(CommitNotice.UNTRACKED, node.clock.nanos());

        disk.snapshots.allRemoved();

        assertThat(registry.attached()).isEmpty();
        assertThat(node.core.dataset().keyspace().memory().hasSnapshot()).isFalse();
    }

    @Test
    void the_save_after_flushall_does_not_wait_for_a_stalled_full_sync() throws IOException {
        node.settings.set(Directives.SAVE, List.of(new SavePoint(3600, 1)));
        ((FakeOutput) replica(true).output()).isFull = true;
        snapshots.serve(CommitNotice.UNTRACKED, node.clock.nanos());
        node.core.dataset().keyspace().clear();

        disk.snapshots.allRemoved();
        assertThat(disk.scheduler.isIdle()).isTrue();
        ((FakeOutput) replica(true).output()).isFull = true;
        disk.snapshots.awaitFlushSave();

        assertThat(disk.loaded()).isEqualTo(node.digest());
    }

    @Test
    void a_transfer_stays_active_until_the_slowest_replica_finishes_or_disconnects() {
        replica(true);
        ReplicaPeer slow = replica(true);
        ((FakeOutput) slow.output()).isFull = true;
        runIterations(5);
        assertThat(snapshots.isSending()).isTrue();

        registry.drop(slow);

        assertThat(snapshots.isSending()).isFalse();
        assertThat(node.logged).anyMatch(line -> line.endsWith("1 replicas still up."));
    }

    @Test
    void repl_disable_tcp_nodelay_applies_only_to_new_replicas() {
        FakeOutput before = (FakeOutput) replica(true).output();

        node.settings.set(Directives.REPL_DISABLE_TCP_NODELAY, true);
        FakeOutput after = (FakeOutput) replica(true).output();

        assertThat(before.delaysSmallPackets).isFalse();
        assertThat(after.delaysSmallPackets).isTrue();
    }

    @Test
    void after_a_slow_block_an_rdb_transfer_leaves_the_main_thread_to_clients_for_as_long() {
        node.settings.set(Directives.RDB_COMPRESSION, false);
        node.set(0, "large", "x".repeat(500_000));
        ReplicaPeer replica = replica(false);
        ((FakeOutput) replica.output()).onFlush = () -> node.clock.advanceMillis(10);
        runIterations(10);
        assertThat(taken(replica).length).isBetween(1, 200_000);
        assertThat(registry.nanosUntilNextRun(node.clock.nanos())).isBetween(9_000_000L, 10_000_000L);

        node.clock.advanceMillis(10);
        runIterations(1);

        assertThat(taken(replica)).isNotEmpty();
    }
}
