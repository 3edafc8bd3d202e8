package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.limits.EvictionDemand.Storage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MemoryPressureTest extends MemoryLimitFixture {
    @Test
    void memory_purge_collects_garbage_although_memory_is_plentiful() {
        garbageBytes = 10 * MIB;
        node.advanceTime(1);
        assertThat(garbageBytes).isPositive();

        assertThat(writer.send("MEMORY PURGE")).isEqualTo("+OK");

        assertThat(garbageBytes).isZero();
        assertThat(forcedCollections)
                .as("a flood of MEMORY PURGE must not force one GC each")
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"55, 0", "65, 1", "75, 2", "85, 3", "95, 4"})
    void memory_pressure_forces_a_gc_before_dropping_clients_snapshots_and_replicas_only_as_needed(
            long liveMib, int steps) {
        garbageBytes = 10 * MIB;
        large.connection.pendingBytes = 10 * MIB;
        holdInSnapshot(10 * MIB);
        replicaBytes = 10 * MIB;
        small.connection.pendingBytes = MIB;
        liveBytes = liveMib * MIB;

        node.advanceTime(1);

        assertThat(garbageBytes).isZero();
        assertThat(List.of(large.isDisconnected(), !memory.hasSnapshot(), replicaBytes == 0, small.isDisconnected()))
                .containsExactly(steps >= 1, steps >= 2, steps >= 3, steps >= 4);
        assertThat(writer.isDisconnected()).isFalse();
    }

    @Test
    void an_expendable_snapshot_ends_before_any_client_is_evicted() {
        int piece = memory.allocate(10 * MIB);
        memory.beginExpendableSnapshot(50L * MIB);
        memory.free(piece);
        large.connection.pendingBytes = 10 * MIB;
        liveBytes = 80 * MIB;

        node.advanceTime(1);

        assertThat(memory.hasSnapshot()).isFalse();
        assertThat(large.isDisconnected()).isFalse();
    }

    @Test
    void an_expendable_snapshot_that_blocks_lazy_free_ends_so_that_a_write_succeeds() {
        for (int i = 0; i < 3000; i++) {
            writer.send("HSET big " + i + " " + "x".repeat(8000));
        }
        memory.beginExpendableSnapshot(50L * MIB);
        writer.send("UNLINK big");
        liveBytes = 60 * MIB;
        node.core.memoryLimits().use().measure();

        assertThat(writer.send("SETRANGE key " + 20 * MIB + " x")).isEqualTo(":" + (20 * MIB + 1));
        assertThat(memory.hasSnapshot()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"MGET", "DEL", "UNLINK", "EXISTS", "TOUCH", "HMGET", "HDEL", "SMISMEMBER", "ZMSCORE"})
    void a_command_that_only_looks_up_its_arguments_needs_no_memory_for_a_copy_of_them(String command) {
        liveBytes = 75 * MIB;
        node.advanceTime(1);

        assertThat(writer.send(command + " k".repeat(900_000))).doesNotContain("OOM");
    }

    @Test
    void a_client_is_evicted_to_make_room_for_replication_but_not_for_the_request_of_another_client() {
        liveBytes = 60 * MIB;
        large.connection.inputBytes = 24 * MIB;

        assertThat(node.core.memoryLimits().reservations().allocateArgument(20 * MIB))
                .isNull();
        assertThat(large.isDisconnected()).isFalse();

        assertThat(node.core.memoryLimits().reservations().allocateForStream(20 * MIB))
                .isNotNull();
        assertThat(large.isDisconnected()).isTrue();
    }

    @Test
    void a_client_with_unread_replies_is_evicted_for_a_large_write() {
        liveBytes = 60 * MIB;
        large.connection.pendingBytes = 24 * MIB;
        assertThat(node.sessions.uploads().pauses(writer.client(), 20 * MIB, Storage.AS_RECEIVED))
                .isTrue();
        node.advanceTime(1100);
        assertThat(writer.connection.isRead()).isTrue();

        assertThat(node.core.memoryLimits().reservations().allocateArgument(20 * MIB))
                .isNotNull();
        assertThat(large.isDisconnected()).isTrue();
    }

    @Test
    void a_large_write_waits_a_limited_time_for_a_client_that_keeps_reading_and_does_not_evict_it() {
        liveBytes = 60 * MIB;
        large.connection.pendingBytes = 24 * MIB;
        boolean waits = node.sessions.uploads().pauses(writer.client(), 20 * MIB, Storage.AS_RECEIVED);
        for (int second = 1; second <= 11; second++) {
            large.connection.pendingBytes -= 1000;
            node.advanceTime(1000);
        }

        assertThat(node.sessions.reservations().allocateArgument(20 * MIB)).isNull();
        assertThat(large.isDisconnected()).isFalse();
        assertThat(waits).isTrue();
        assertThat(writer.connection.isRead()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"LPOP q, 0", "PING, 19"})
    void a_client_is_evicted_later_if_it_is_owed_the_reply_of_a_write_or_its_output_is_on_disk(
            String request, long spilledMib) {
        large.send(request);
        large.connection.pendingBytes = 20 * MIB;
        large.connection.spilledOutputBytes = spilledMib * MIB;
        small.connection.pendingBytes = 10 * MIB;
        liveBytes = 68 * MIB;

        node.advanceTime(1);

        assertThat(small.isDisconnected()).isTrue();
        assertThat(large.isDisconnected()).isFalse();
    }

    @Test
    void a_transaction_that_has_written_takes_the_memory_of_clients_and_the_snapshot() {
        liveBytes = 50 * MIB;
        large.connection.pendingBytes = 15 * MIB;
        node.advanceTime(1);
        holdInSnapshot(15 * MIB);
        node.core.memoryLimits().writeThrottle().snapshotBegan(node.clock.nanos());

        String replies = writer.sendPipeline("MULTI", "SET first 1", "SETRANGE second 40000000 x", "EXEC");

        assertThat(replies).endsWith("[+OK, :40000001]");
        assertThat(large.isDisconnected()).isTrue();
        assertThat(memory.hasSnapshot()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, true, new", "true, false, old", "false, true, old"})
    void a_held_write_is_refused_only_if_its_client_has_stopped_sending_and_it_was_overtaken(
            boolean hasInputEnded, boolean isOvertaken, String result) {
        liveBytes = 70 * MIB;
        node.advanceTime(1);
        holdInSnapshot(10 * MIB);
        assertThat(writer.send("SET", "page", "old".repeat(MIB))).isEmpty();
        writer.connection.hasInputEnded = hasInputEnded;
        if (isOvertaken) {
            assertThat(small.send("SET page new")).isEqualTo("+OK");
        }

        memory.endSnapshot();
        liveBytes = 0;
        node.advanceTime(1);

        assertThat(small.send("GETRANGE page 0 2")).contains(result);
        assertThat(writer.received())
                .startsWith(result.equals("old") ? "+OK" : "-ERR this write and later commands did not run");
    }

    @Test
    void a_write_below_one_mib_may_use_the_margin_that_a_slow_reader_then_pays_for() {
        large.connection.pendingBytes = 10 * MIB;
        writer.send("SET a b");
        MemoryUse use = node.core.memoryLimits().use();
        use.measure();
        liveBytes = use.freeBytes() - use.budget().marginBytes() - 1;
        node.advanceTime(1);
        assertThat(large.isDisconnected()).isFalse();

        assertThat(writer.send("SET", "k", "x".repeat(MIB / 2))).isEqualTo("+OK");
        node.advanceTime(1);

        assertThat(large.isDisconnected()).isTrue();
    }

    @Test
    void a_write_below_one_mib_leaves_the_margin_to_a_running_snapshot() {
        holdInSnapshot(10 * MIB);
        MemoryUse use = node.core.memoryLimits().use();
        liveBytes = use.freeBytes() - use.budget().marginBytes();
        use.measure();

        assertThat(node.core.memoryLimits().reservations().affords(MIB / 2)).isFalse();
        assertThat(memory.hasSnapshot()).isTrue();
    }

    @Test
    void a_shortage_in_a_small_pod_costs_no_keys_for_the_reserve_of_the_jit_compiler() {
        MemoryUse use = node.core.memoryLimits().use();
        use.budget(MemoryBudget.ofContainer(256L * MIB));
        writer.send("SETRANGE key 20000000 x");
        liveBytes = use.freeBytes();
        node.advanceTime(100);
        assertThat(use.isOverLimit()).isTrue();

        liveBytes -= 30 * MIB;
        node.advanceTime(100);

        assertThat(use.isOverLimit()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"7, true", "9, false"})
    void a_jit_compilation_aborts_a_snapshot_only_if_it_takes_almost_the_whole_margin(long mib, boolean survives) {
        holdInSnapshot(10 * MIB);
        liveBytes = 80 * MIB;
        compilerBytes = mib * MIB;

        node.advanceTime(1);

        assertThat(memory.hasSnapshot()).isEqualTo(survives);
    }

    @Test
    void a_pipeline_of_rejected_large_replies_forces_only_one_gc() {
        liveBytes = 94 * MIB;
        node.core.memoryLimits().use().measure();
        for (int i = 0; i < 100; i++) {
            assertThat(node.core.memoryLimits().reservations().reserveHeap(2 * MIB))
                    .isFalse();
        }

        assertThat(forcedCollections).isOne();
    }

    @Test
    void a_large_request_aborts_a_snapshot_to_free_memory_only_if_the_snapshot_is_deliberately_slowed() {
        liveBytes = 60 * MIB;
        holdInSnapshot(24 * MIB);
        node.core.memoryLimits().use().measure();
        assertThat(node.core.memoryLimits().reservations().reserveHeap(20 * MIB))
                .isFalse();
        assertThat(memory.hasSnapshot()).isTrue();

        node.core
                .memoryLimits()
                .writeThrottle()
                .snapshotAdvanced(0, 0, node.clock.nanos() + SnapshotThrottle.STALLED_NANOS + 1);
        assertThat(node.core.memoryLimits().reservations().reserveHeap(20 * MIB))
                .isFalse();

        node.core.memoryLimits().writeThrottle().ignoreSnapshot();
        assertThat(node.core.memoryLimits().reservations().reserveHeap(20 * MIB))
                .isTrue();
        assertThat(memory.hasSnapshot()).isFalse();
    }

    @Test
    void a_client_with_unread_replies_is_evicted_only_when_the_snapshot_runs_out_of_memory() {
        holdInSnapshot(10 * MIB);
        large.connection.pendingBytes = 20 * MIB;
        node.advanceTime(1);
        node.sessions.pressure().reclaimForSnapshot();
        assertThat(large.isDisconnected()).isFalse();

        node.advanceTime(100);
        liveBytes = 63 * MIB;
        node.advanceTime(1100);
        assertThat(large.isDisconnected()).isFalse();
        node.sessions.pressure().reclaimForSnapshot();
        assertThat(large.isDisconnected()).isTrue();
    }

    @Test
    void active_expiry_pauses_while_a_snapshot_is_short_of_memory() {
        writer.send("SET key value PX 10");
        holdInSnapshot(10 * MIB);
        liveBytes = 83 * MIB;
        node.advanceTime(1);

        node.advanceTime(200);
        assertThat(node.stored(0)).isOne();

        memory.endSnapshot();
        node.advanceTime(200);
        assertThat(node.stored(0)).isZero();
    }

    @Test
    void writes_get_oom_below_maxmemory_while_the_java_heap_takes_too_much_of_the_pod_memory() {
        fillThePodWithDataAndHeap();

        assertThat(writer.send("SET a 1")).startsWith("-OOM");
        assertThat(node.core.memoryLimits().use().isFull()).isTrue();

        liveBytes = 0;
        node.advanceTime(100);

        assertThat(writer.send("SET a 1")).isEqualTo("+OK");
        assertThat(node.core.memoryLimits().use().isFull()).isFalse();
    }

    @Test
    void a_new_eviction_policy_ends_the_full_state_without_a_write() {
        fillThePodWithDataAndHeap();
        assertThat(writer.send("SET a 1")).startsWith("-OOM");

        writer.send("CONFIG SET maxmemory-policy noeviction");
        assertThat(node.core.memoryLimits().use().isFull())
                .as("with the same policy")
                .isTrue();

        writer.send("CONFIG SET maxmemory-policy allkeys-lru");
        assertThat(node.core.memoryLimits().use().isFull()).isFalse();
    }

    @Test
    void a_snapshot_short_of_memory_delays_writes_but_not_reads() {
        holdInSnapshot(10 * MIB);
        liveBytes = 70 * MIB;
        node.advanceTime(1);

        assertThat(writer.send("SET a 1")).isEmpty();
        assertThat(small.send("EXISTS a")).isEqualTo(":0");

        memory.endSnapshot();
        node.runIteration();
        assertThat(writer.received()).isEqualTo("+OK");
    }

    @Test
    void writes_are_not_refused_while_an_io_thread_frees_the_buffers_of_a_closed_client() {
        writer.send("SET k v");
        liveBytes = 70 * MIB;
        large.connection.pendingBytes = 27 * MIB;
        large.connection.freesLater = true;

        node.advanceTime(1);

        assertThat(large.isDisconnected()).isTrue();
        assertThat(node.core.memoryLimits().use().isOverLimit()).isFalse();
    }

    private void fillThePodWithDataAndHeap() {
        writer.send("SETRANGE key 30000000 x");
        liveBytes = 69 * MIB;
        node.advanceTime(100);
    }
}
