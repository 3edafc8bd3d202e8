package io.redisreplicaset.datanode.engine.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.limits.BufferLimits;
import io.redisreplicaset.datanode.engine.snapshot.RandomWrites;
import io.redisreplicaset.datanode.engine.snapshot.Snapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests when the AOF is written and fsynced, and which clients wait for that.
final class AppendOnlyFileTest {
    private static final String REFUSED = "-MISCONF Errors writing to the AOF file: ";

    @TempDir
    Path directory = Path.of("");

    @Test
    void with_appendfsync_always_concurrent_writes_and_later_reads_share_one_fsync() {
        AofNode aof = AofNode.standalone(directory);
        ClientUnderTest second = aof.node.client();
        ClientUnderTest reader = aof.node.client();
        int before = aof.volume.syncs;

        assertThat(aof.client.send("INCR a") + second.send("INCR a") + reader.send("GET a"))
                .isEmpty();
        assertThat(aof.node.client().send("PING")).isEqualTo("+PONG");
        aof.runUntilIdle();

        assertThat(aof.client.received() + second.received() + reader.received())
                .isEqualTo(":1:2\"2\"");
        assertThat(aof.volume.syncs - before).isEqualTo(1);
    }

    @Test
    void with_everysec_no_client_waits_and_the_aof_is_fsynced_once_a_second() {
        AofNode aof = AofNode.standalone(directory, "appendfsync everysec");
        int before = aof.volume.syncs;

        for (int i = 1; i <= 30; i++) {
            assertThat(aof.client.send("SET a v" + i)).isEqualTo("+OK");
            aof.advanceTime(100);
            assertThat(aof.part("1.incr.aof")).content().endsWith("v" + i + "\r\n");
        }

        assertThat(aof.volume.syncs - before).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"yes, 2", "no, 0"})
    void with_incremental_fsync_the_aof_base_file_is_fsynced_every_four_megabytes(String isWanted, int moreSyncs) {
        AofNode aof = AofNode.standalone(directory, "rdbcompression no", "aof-rewrite-incremental-fsync " + isWanted);
        int ofAnEmptyBase = syncsOfRewrite(aof);
        aof.ask("DEBUG POPULATE 1000 key 10000");

        assertThat(syncsOfRewrite(aof) - ofAnEmptyBase).isEqualTo(moreSyncs);
    }

    private static int syncsOfRewrite(AofNode aof) {
        int before = aof.volume.syncs;
        aof.ask("BGREWRITEAOF");
        assertThat(aof.info()).contains("aof_rewrite_in_progress:0", "aof_last_bgrewrite_status:ok");
        return aof.volume.syncs - before;
    }

    @Test
    void no_appendfsync_on_rewrite_suspends_fsync_during_an_aof_rewrite() {
        AofNode aof = AofNode.standalone(directory, "no-appendfsync-on-rewrite yes");
        aof.snapshotRunner.hangs = true;
        aof.ask("BGREWRITEAOF");
        int before = aof.volume.syncs;

        assertThat(aof.client.send("SET a 1")).isEqualTo("+OK");
        aof.advanceTime(1500);
        assertThat(aof.volume.syncs).isEqualTo(before);

        aof.snapshotRunner.hangs = false;
        aof.advanceTime(100);
        assertThat(aof.client.send("SET a 2")).as("waits for its fsync again").isEmpty();
    }

    @Test
    void the_aof_gets_one_timestamp_annotation_for_each_second_with_writes() throws IOException {
        AofNode aof = AofNode.standalone(directory, "aof-timestamp-enabled yes");
        long second = aof.node.clock.unixMillis() / 1000;

        aof.ask("INCR a");
        aof.ask("INCR a");
        aof.advanceTime(3000);
        aof.ask("INCR a");

        assertThat(Files.readAllLines(aof.part("1.incr.aof")))
                .filteredOn(line -> line.startsWith("#TS:"))
                .containsExactly("#TS:" + second, "#TS:" + (second + 3));
        assertThat(AofNode.standalone(directory).ask("GET a")).isEqualTo("\"3\"");
    }

    @Test
    void memory_stats_counts_the_changes_that_are_not_written_yet() {
        AofNode aof = AofNode.standalone(directory, "appendfsync everysec");

        aof.client.send("SET a 1");

        // SELECT 0 takes 23 bytes, and the write 27.
        assertThat(aof.client.send("MEMORY STATS")).containsPattern("aof.buffer\\W+50\\b");
    }

    @Test
    void waitaof_triggers_an_fsync_even_with_appendfsync_no() {
        AofNode aof = AofNode.standalone(directory, "appendfsync no");
        aof.client.send("SET a 1");
        aof.advanceTime(5000);

        assertThat(aof.client.send("WAITAOF 0 0 0")).isEqualTo("[:0, :0]");
        assertThat(aof.ask("WAITAOF 1 0 0")).isEqualTo("[:1, :0]");
        assertThat(aof.ask("WAITAOF 1 1 50")).isEmpty();
        aof.advanceTime(50);
        assertThat(aof.client.received()).isEqualTo("[:1, :0]");
    }

    @Test
    void waitaof_for_a_new_aof_returns_only_when_its_first_rewrite_has_ended() {
        AofNode aof = AofNode.standalone(directory, "appendonly no");
        aof.client.send("CONFIG SET appendonly yes");
        aof.client.send("SET a 1");

        String reply = aof.client.send("WAITAOF 1 0 0");
        for (int i = 0; i < 20 && reply.isEmpty(); i++) {
            aof.runIteration();
            reply = aof.client.received();
        }

        assertThat(reply).isEqualTo("[:1, :0]");
        assertThat(aof.info()).contains("aof_rewrite_in_progress:0");
    }

    @Test
    void a_blocked_waitaof_gets_an_error_when_appendonly_is_disabled() {
        AofNode aof = AofNode.standalone(directory, "appendfsync no");
        aof.client.send("SET a 1");
        assertThat(aof.client.send("WAITAOF 1 1 0")).isEmpty();

        aof.node.client().send("CONFIG SET appendonly no");
        aof.advanceTime(1);

        assertThat(aof.client.received())
                .isEqualTo("-ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.");
    }

    @Test
    void on_a_full_disk_writes_fail_and_reads_succeed_until_a_retry_works() {
        AofNode aof = AofNode.standalone(directory);
        ClientUnderTest unlucky = aof.node.client();
        aof.volume.refuses = _ -> true;

        unlucky.send("INCR a");
        aof.runUntilIdle();

        assertThat(unlucky.isDisconnected()).isTrue();
        assertThat(unlucky.received()).isEmpty();
        assertThat(aof.ask("INCR a")).isEqualTo(REFUSED + "No space left on device");
        assertThat(aof.ask("GET a")).isEqualTo("\"1\"");
        assertThat(aof.info()).contains("aof_last_write_status:err");
        aof.volume.refuses = _ -> false;
        aof.advanceTime(1000);
        assertThat(aof.ask("INCR a")).isEqualTo(":2");
        assertThat(AofNode.standalone(directory).ask("GET a")).isEqualTo("\"2\"");
    }

    @Test
    void writes_recover_after_the_temp_file_of_an_aof_rewrite_fills_the_disk() {
        AofNode aof = AofNode.standalone(directory, "appendfsync everysec");
        Path base = directory.resolve("appendonlydir/temp-appendonly.aof.base-2");
        aof.snapshotRunner.hangs = true;
        aof.ask("BGREWRITEAOF");
        aof.client.send("INCR a");
        aof.node.clock.advanceMillis(10);
        aof.file.endOfIteration(aof.node.clock.nanos());
        aof.snapshotRunner.hangs = false;
        aof.snapshotRunner.run();
        assertThat(base).exists();
        aof.volume.refuses = call -> call.equals("write") && Files.exists(base);

        for (int i = 0; i < 5; i++) {
            aof.advanceTime(1000);
        }

        assertThat(aof.ask("INCR a")).isEqualTo(":2");
        aof.advanceTime(1000);
        assertThat(AofNode.standalone(directory).ask("GET a")).isEqualTo("\"2\"");
    }

    @Test
    void the_aof_is_rewritten_after_a_failed_fsync() {
        AofNode aof = AofNode.standalone(directory, "appendfsync everysec");
        aof.client.send("INCR a");
        aof.volume.refuses = "sync"::equals;
        aof.advanceTime(1000);
        assertThat(aof.ask("INCR a")).isEqualTo(REFUSED + "Input/output error");

        aof.volume.refuses = _ -> false;
        aof.advanceTime(1000);

        assertThat(aof.part("1.incr.aof")).doesNotExist();
        assertThat(AofNode.standalone(directory).ask("GET a")).isEqualTo("\"1\"");
    }

    @Test
    void a_slow_disk_delays_writes_and_a_hung_disk_rejects_them() {
        AofNode aof = AofNode.standalone(directory, "appendfsync everysec");
        aof.worker.hangs = true;
        aof.client.send("INCR a");
        aof.advanceTime(10);
        aof.advanceTime(2100);

        assertThat(aof.ask("INCR a")).isEmpty();
        assertThat(aof.node.applier.holdReason()).contains("append-only file");
        assertThat(aof.node.client().send("GET a")).isEqualTo("\"1\"");
        aof.advanceTime(8000);
        assertThat(aof.client.received()).isEqualTo(REFUSED + "the disk is not responding");
        aof.worker.hangs = false;
        aof.runUntilIdle();
        assertThat(aof.ask("INCR a")).isEqualTo(":2");
        assertThat(aof.info()).contains("aof_delayed_fsync:1");
    }

    @Test
    void unwritten_aof_data_counts_against_the_query_buffer_budget() {
        AofNode aof = AofNode.standalone(directory);
        var budget = aof.node.core.clientState().clients().queryBufferBudget();

        aof.client.send("SET a " + "x".repeat(10_000));
        assertThat(budget.takenBytes()).isGreaterThan(10_000);
        aof.runUntilIdle();
        assertThat(budget.takenBytes()).isZero();

        aof.client.send("SET a dropped");
        aof.file.dataIsReplaced();
        assertThat(budget.takenBytes()).isZero();
    }

    @Test
    void the_aof_buffer_of_a_replica_stays_bounded_on_a_full_disk() {
        AofNode aof = AofNode.standalone(directory);
        aof.node.core.memoryLimits().use().bufferLimits(new BufferLimits(1 << 20, 1 << 20));
        aof.volume.refuses = _ -> true;

        for (int i = 0; i < 50; i++) {
            aof.node.fromUpstream("APPEND", "a", "x".repeat(10_000));
            aof.runIteration();
            assertThat(aof.node.core.writePath().aofBuffer().bytes()).isLessThanOrEqualTo(128 * 1024);
        }
        aof.volume.refuses = _ -> false;
        aof.advanceTime(1000);

        assertThat(AofNode.standalone(directory).ask("STRLEN a")).isEqualTo(":500000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEBUG SET-ACTIVE-EXPIRE 1", "CONFIG SET maxmemory 1"})
    void expiry_and_eviction_are_throttled_to_keep_the_aof_buffer_bounded(String cause) {
        AofNode aof = AofNode.standalone(directory, "maxmemory-policy allkeys-lru");
        aof.node.core.memoryLimits().use().bufferLimits(new BufferLimits(1 << 20, 1 << 20));
        aof.ask("DEBUG SET-ACTIVE-EXPIRE 0");
        for (int i = 0; i < 20; i++) {
            aof.ask("SET " + i + "x".repeat(50_000) + " 1 PX 1");
        }

        aof.client.send(cause);
        aof.node.advanceTime(100);

        assertThat(aof.node.core.writePath().aofBuffer().bytes()).isBetween(1L, 200_000L);
        for (int i = 0; i < 10; i++) {
            aof.advanceTime(100);
        }
        assertThat(aof.node.stored(0)).isZero();
    }

    @Test
    void the_changes_of_a_script_need_memory_for_the_aof_without_replication() {
        AofNode aof = AofNode.standalone(directory);
        aof.node.core.writePath().propagation().closedWhile(() -> true);
        aof.node.leaveFree(6 << 20);

        assertThat(aof.ask("EVAL " + "redis.call('set','n',('x'):rep(30000));".repeat(300) + " 0"))
                .startsWith("-OOM the script or transaction ran out of memory");
    }

    @Test
    void aof_growth_triggers_a_rewrite_and_a_failed_rewrite_does_not_block_writes() {
        AofNode aof = AofNode.standalone(directory, "auto-aof-rewrite-min-size 1kb");
        aof.ask("SET a " + "x".repeat(2000));
        aof.volume.refuses = "makeFolder"::equals;
        aof.advanceTime(100);
        aof.advanceTime(100);
        assertThat(aof.info()).contains("aof_rewrites_consecutive_failures:1", "aof_last_bgrewrite_status:err");
        assertThat(aof.ask("SET b 1")).isEqualTo("+OK");
        assertThat(aof.part("2.incr.aof")).isNotEmptyFile();

        aof.volume.refuses = _ -> false;
        aof.advanceTime(1000);

        assertThat(directory.resolve("appendonlydir").toFile().list())
                .containsExactlyInAnyOrder(
                        "appendonly.aof.manifest", "appendonly.aof.2.base.rdb", "appendonly.aof.3.incr.aof");
    }

    @Test
    void bgrewriteaof_is_postponed_by_bgsave_but_not_by_the_save_that_follows_flushall() {
        AofNode aof = AofNode.standalone(directory);
        Snapshots snapshots = new Snapshots(
                aof.node.core.env(),
                aof.node.core.diagnostics(),
                aof.node.core.dataset().state(),
                aof.node.core.writePath().aofBuffer(),
                aof.file.ports.snapshotScheduler(),
                aof.file.ports.loads(),
                aof);
        snapshots.allRemoved();
        snapshots.endOfIteration(0);

        assertThat(aof.ask("BGREWRITEAOF")).endsWith("started");
        snapshots.saveInBackground(false, false);
        assertThat(aof.ask("BGREWRITEAOF")).endsWith("scheduled");
        assertThat(aof.part("3.base.rdb")).exists();
    }

    @Test
    void a_newly_enabled_aof_becomes_valid_once_its_base_file_is_written() {
        AofNode aof = AofNode.standalone(directory, "appendonly no");
        aof.ask("INCR a");
        aof.snapshotRunner.hangs = true;
        aof.ask("CONFIG SET appendonly yes");

        assertThat(aof.ask("INCR a")).isEqualTo(":2");
        assertThat(aof.part("manifest")).doesNotExist();
        assertThat(aof.file.awaitsFirstBase()).isTrue();
        aof.snapshotRunner.hangs = false;
        aof.runUntilIdle();
        aof.ask("CONFIG SET appendonly no");
        aof.ask("INCR a");

        assertThat(AofNode.standalone(directory).ask("GET a")).isEqualTo("\"2\"");
    }

    @Test
    void shutdown_right_after_a_full_sync_still_writes_the_synced_data_to_the_aof() {
        AofNode aof = AofNode.member(directory);
        aof.client.send("DEBUG POPULATE 10");
        aof.file.dataIsReplaced();

        aof.file.flushForExit(true);

        assertThat(AofNode.member(directory).ask("DBSIZE")).isEqualTo(":10");
    }

    @Test
    void shutdown_rewrites_the_aof_if_pending_writes_cannot_be_appended() {
        AofNode aof = AofNode.member(directory, "appendfsync everysec");
        aof.volume.refuses =
                call -> call.equals("write") && aof.part("1.incr.aof").toFile().length() > 5000;
        assertThat(aof.client.send("SET a " + "x".repeat(20_000))).isEqualTo("+OK");

        aof.file.flushForExit(true);

        AofNode next = AofNode.member(directory);
        assertThat(next.ask("STRLEN a")).isEqualTo(":20000");
        assertThat(next.offset()).isEqualTo(aof.offset());
    }

    @Test
    void a_managed_node_rejects_disabling_the_aof_and_bgrewriteaof_while_it_is_disabled() {
        assertThat(AofNode.member(directory, "appendonly no").ask("BGREWRITEAOF"))
                .contains("a member of a set");
        assertThat(AofNode.member(directory).ask("CONFIG SET appendonly no")).contains("a member of a set");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void every_write_command_survives_a_restart_of_master_and_replica(String preamble) throws IOException {
        AofNode master = AofNode.standalone(directory, "appendfsync no", "aof-use-rdb-preamble " + preamble);
        Path other = Files.createDirectory(directory.resolve("replica"));
        AofNode replica = AofNode.standalone(other);
        RandomWrites writes = new RandomWrites(master.node, new Random(preamble.length()));

        for (int i = 0; i < 4000; i++) {
            writes.next();
        }
        master.ask("BGREWRITEAOF");
        for (int i = 0; i < 500; i++) {
            writes.next();
        }
        master.client.send("SET large " + "x".repeat(300_000));
        master.file.flushForExit(true);
        master.node.replicateTo(replica.node);
        replica.file.flushForExit(true);

        assertThat(AofNode.standalone(directory).node.digest()).isEqualTo(master.node.digest());
        assertThat(AofNode.standalone(other).node.digest()).isEqualTo(master.node.digest());
    }

    @Test
    void info_lists_the_aof_fields_in_the_same_order_as_redis() {
        assertThat(AofNode.standalone(directory, "appendonly no").info())
                .containsExactly(
                        "aof_enabled:0",
                        "aof_rewrite_in_progress:0",
                        "aof_rewrite_scheduled:0",
                        "aof_last_rewrite_time_sec:-1",
                        "aof_current_rewrite_time_sec:-1",
                        "aof_last_bgrewrite_status:ok",
                        "aof_rewrites:0",
                        "aof_rewrites_consecutive_failures:0",
                        "aof_last_write_status:ok",
                        "aof_last_cow_size:0",
                        "module_fork_in_progress:0",
                        "module_fork_last_cow_size:0");
    }
}
