package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.limits.EvictionDemand.Storage;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.engine.limits.UpstreamThrottle;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.persistence.disk.ManualDiskWorker;
import io.redisreplicaset.datanode.persistence.disk.ManualSnapshotExecutor;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A snapshot of 14 MiB in a budget of 20 MiB, on a disk that takes 200 ms for each block.
final class SnapshotUnderLoadTest {
    private static final int MIB = 1 << 20;
    private static final int DATA_BYTES = 14 * MIB;
    private static final int BLOCK_MILLIS = 200;
    private static final String VALUE = "v".repeat(64_000);

    private final EngineUnderTest node = new EngineUnderTest("rdbcompression no");
    private final Memory memory = node.core.dataset().keyspace().memory();
    private final ClientUnderTest writer = node.client();
    private final ManualSnapshotExecutor executor = new ManualSnapshotExecutor(_ -> {});
    private final SnapshotScheduler scheduler = new SnapshotScheduler(
            node.core.env(),
            node.core.diagnostics().stats(),
            node.core.dataset(),
            node.core.memoryLimits(),
            new SnapshotDisk(new ManualDiskWorker(), Runnable::run, 1),
            executor,
            Runnable::run);
    private int writes;

    @BeforeEach
    void budgetOf20Mib(@TempDir Path directory) {
        node.core.env().settings().set(Directives.DIR, directory.toString());
        long bytes = 20L * MIB;
        node.core.memoryLimits().use().budget(new MemoryBudget(bytes, true, bytes, bytes, bytes, bytes, bytes));
    }

    private String overwrite(String command, String value) {
        String reply = writer.send(command + writes++ % (DATA_BYTES / value.length()) + " " + value);
        node.takePropagated();
        return reply;
    }

    private void overwriteKeys(int count) {
        for (int i = 0; i < count; i++) {
            overwrite("SET key", VALUE);
        }
    }

    private void fillAndBegin(String command, String value) {
        while (writes < DATA_BYTES / value.length()) {
            overwrite(command, value);
        }
        scheduler.begin(RdbMetadataSource.NONE);
        passTime(0);
    }

    private void writeUntilHeld(String command, String value) {
        while (!writer.client().isBlocked() && memory.hasSnapshot()) {
            assertThat(overwrite(command, value)).doesNotContain("-");
        }
    }

    private void passTime(long millis) {
        node.advanceTime(millis);
        scheduler.endOfIteration(node.clock.nanos());
        node.runIteration();
    }

    private void saveBlock() {
        executor.runSome(0);
        passTime(BLOCK_MILLIS);
    }

    private void assertFinishes() {
        executor.run();
        passTime(0);
        assertThat(scheduler.isIdle()).isTrue();
        assertThat(memory.ranOutOfBudget()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"SET key, 4000", "SET key, 500000", "HSET one field, 4000"})
    void a_snapshot_completes_under_heavy_writes_without_starving_the_writer(String command, int length) {
        String value = "v".repeat(length);
        fillAndBegin(command, value);
        writeUntilHeld(command, value);
        int unthrottled = writes;

        while (memory.hasSnapshot()) {
            saveBlock();
            writeUntilHeld(command, value);
        }

        assertFinishes();
        assertThat(writes).isGreaterThan(unthrottled);
        assertThat(writer.client().isBlocked()).isFalse();
    }

    @Test
    void a_large_transaction_is_throttled_while_small_writes_continue() {
        fillAndBegin("SET key", VALUE);
        overwriteKeys(17);
        writer.send("MULTI");
        overwriteKeys(20);

        assertThat(writer.send("EXEC")).isEmpty();
        assertThat(node.client().send("SET small 1")).isEqualTo("+OK");

        assertFinishes();
        assertThat(writer.received()).contains("+OK").doesNotContain("-");
    }

    @Test
    void deleting_a_huge_key_neither_blocks_nor_aborts_the_snapshot() {
        writer.send("SETRANGE large " + DATA_BYTES + " x");
        scheduler.begin(RdbMetadataSource.NONE);

        assertThat(writer.send("DEL large")).isEqualTo(":1");
        saveBlock();
        assertThat(writer.send("SET small 1")).isEqualTo("+OK");

        assertFinishes();
    }

    @Test
    void a_command_that_would_exhaust_the_snapshot_memory_runs_after_the_snapshot() {
        fillAndBegin("SET key", VALUE);
        overwriteKeys(35);

        assertThat(writer.send("SETRANGE large 3000000 x")).isEmpty();

        assertFinishes();
        assertThat(writer.received()).isEqualTo(":3000001");
    }

    @Test
    void a_hung_disk_aborts_the_snapshot_instead_of_blocking_writes() {
        fillAndBegin("SET key", VALUE);
        writeUntilHeld("SET key", VALUE);

        passTime(1001);
        writeUntilHeld("SET key", VALUE);
        executor.run();

        assertThat(writer.client().isBlocked()).isFalse();
        assertThat(writer.send("INFO stats")).contains("snapshot_aborts_memory:1", "snapshot_aborts_disk:0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"async", "quorum"})
    void a_snapshot_delays_a_large_replicated_write_for_at_most_a_second_in_quorum_mode(String durability) {
        node.core.env().settings().set(Directives.REPLICASET_DURABILITY, durability);
        fillAndBegin("SET key", VALUE);
        assertThat(node.applier.holdReason()).isEmpty();

        assertThat(node.applier.arguments().defers(5 * MIB)).isTrue();
        for (int millis = 0; millis <= 1000; millis += BLOCK_MILLIS) {
            assertThat(node.applier.holdReason()).contains("a snapshot");
            saveBlock();
        }

        assertThat(node.applier.holdReason().isEmpty()).isEqualTo(durability.equals("quorum"));
        assertFinishes();
        assertThat(node.applier.holdReason()).isEmpty();
    }

    @Test
    void a_large_replicated_write_waits_for_a_snapshot_that_begins_while_it_is_received() {
        assertThat(node.applier.arguments().defers(5 * MIB)).isFalse();

        fillAndBegin("SET key", VALUE);

        assertThat(node.applier.holdReason()).contains("a snapshot");
        assertFinishes();
        assertThat(node.applier.holdReason()).isEmpty();
    }

    @Test
    void a_large_write_from_a_closed_link_does_not_delay_the_stream_in_a_later_snapshot() {
        assertThat(node.applier.arguments().defers(5 * MIB)).isFalse();
        node.applier.disconnected(node.client().client());

        fillAndBegin("SET key", VALUE);

        assertThat(node.applier.holdReason()).isEmpty();
    }

    @Test
    void the_stream_stops_waiting_for_a_large_write_when_its_link_closes() {
        fillAndBegin("SET key", VALUE);
        assertThat(node.applier.arguments().defers(5 * MIB)).isTrue();

        node.applier.disconnected(node.client().client());

        assertThat(node.applier.holdReason()).isEmpty();
    }

    @Test
    void reading_a_large_request_pauses_until_memory_is_available() {
        fillAndBegin("SET key", VALUE);

        assertThat(node.sessions.uploads().pauses(writer.client(), MIB, Storage.AS_RECEIVED))
                .isTrue();
        saveBlock();
        assertThat(writer.connection.isRead()).isFalse();

        assertFinishes();
        assertThat(writer.connection.isRead()).isTrue();
    }

    @Test
    void a_large_upload_keeps_waiting_while_the_disk_pauses_for_two_seconds() {
        fillAndBegin("SET key", VALUE);
        overwriteKeys(35);
        passTime(2000);

        assertThat(node.sessions.uploads().pauses(writer.client(), MIB, Storage.AS_RECEIVED))
                .isTrue();
        ClientUnderTest other = node.client();
        assertThat(other.send("SETRANGE large 3000000 x")).isEmpty();

        assertFinishes();
        assertThat(other.received()).isEqualTo(":3000001");
    }

    @Test
    void an_rpush_too_large_for_the_spare_memory_waits_for_the_snapshot_and_then_succeeds() {
        fillAndBegin("SET key", VALUE);

        assertThat(writer.send("RPUSH list" + (" " + VALUE).repeat(20))).isEmpty();

        assertFinishes();
        assertThat(writer.received()).isEqualTo(":20");
    }

    @Test
    void after_a_snapshot_delayed_writes_the_next_save_is_postponed_by_the_same_duration() {
        fillAndBegin("SET key", VALUE);
        writer.send("RPUSH list" + (" " + VALUE).repeat(20));
        saveBlock();
        scheduler.tick(node.clock.nanos());
        assertFinishes();

        passTime(BLOCK_MILLIS - 1);
        scheduler.tick(node.clock.nanos());
        assertThat(scheduler.postpones(SnapshotDelays.Trigger.BGSAVE)).isTrue();
        passTime(1);
        scheduler.tick(node.clock.nanos());
        assertThat(scheduler.postpones(SnapshotDelays.Trigger.BGSAVE)).isFalse();
    }

    @Test
    void a_snapshot_on_a_hung_disk_delays_a_large_replicated_value_for_at_most_one_second() {
        fillAndBegin("SET key", VALUE);
        UpstreamThrottle upstream =
                new UpstreamThrottle(node.core.memoryLimits().writeThrottle(), memory);
        assertThat(upstream.pausesArgument(5 * MIB)).isTrue();

        passTime(1001);

        assertThat(upstream.holds(false, node.clock.nanos())).isFalse();
    }

    @Test
    void after_one_abort_a_quorum_replica_protects_its_snapshots_while_the_load_lasts() {
        node.core.env().settings().set(Directives.REPLICASET_DURABILITY, "quorum");
        fillAndBegin("SET key", VALUE);
        memory.abortSnapshot();
        executor.run();
        passTime(0);

        for (int snapshot = 0; snapshot < 3; snapshot++) {
            fillAndBegin("SET key", VALUE);
            assertThat(node.applier.arguments().defers(5 * MIB)).isTrue();
            for (int millis = 0; millis <= 1400; millis += BLOCK_MILLIS) {
                assertThat(node.applier.holdReason())
                        .as("snapshot %d", snapshot)
                        .contains("a snapshot");
                saveBlock();
            }
            assertFinishes();
        }
    }
}
