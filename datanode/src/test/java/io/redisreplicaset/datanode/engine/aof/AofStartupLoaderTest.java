package io.redisreplicaset.datanode.engine.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.RequestText;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFailure;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.state.LoadProgress;
import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import io.redisreplicaset.datanode.persistence.disk.SnapshotTail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how a node loads the AOF directory that it finds at startup.
final class AofStartupLoaderTest {
    private static final long MEBIBYTE = 1 << 20;

    @TempDir
    Path directory = Path.of("");

    @Test
    void search_commands_are_skipped_and_logged_also_inside_a_transaction() throws IOException {
        AofNode first = AofNode.standalone(directory);
        first.end();
        String commands = Stream.of("MULTI", "FT._CREATEIFNX items SCHEMA t TEXT", "SET a 1", "EXEC")
                .map(RequestText::wire)
                .collect(Collectors.joining());
        Files.writeString(first.part("1.incr.aof"), commands);

        AofNode again = AofNode.standalone(directory);

        assertThat(again.ask("GET a")).isEqualTo("\"1\"");
        assertThat(again.log()).contains("Skipped in replicated commands: search index 'items'");
        again.end();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_last_write_truncated_at_any_byte_is_discarded_entirely(boolean isMember) throws IOException {
        AofNode first = new AofNode(directory, isMember).started();
        first.ask("INCR a");
        Path increment = first.part("1.incr.aof");
        int sound = (int) Files.size(increment);
        long offset = isMember ? first.offset() : 0;
        first.client.sendPipeline("MULTI", "INCR a", "INCR a", "EXEC");
        first.runUntilIdle();
        byte[] whole = Files.readAllBytes(increment);

        for (int length = sound; length < whole.length; length++) {
            Files.write(increment, Arrays.copyOf(whole, length));
            AofNode again = new AofNode(directory, isMember).started();

            assertThat(again.ask("GET a"))
                    .as("cut at %d: %s", length, again.log())
                    .isEqualTo("\"1\"");
            assertThat(again.offset()).isEqualTo(offset);
            assertThat(again.start.isKnownComplete()).isEqualTo(isMember);
            again.end();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"appendonly yes", "appendonly no"})
    void a_member_keeps_aside_each_aof_that_has_lost_its_manifest(String setting) throws IOException {
        for (int loss = 0; loss < 2; loss++) {
            AofNode first = AofNode.member(directory);
            first.ask("SET a " + loss);
            Path increment = first.part("1.incr.aof");
            byte[] writes = Files.readAllBytes(increment);
            first.end();
            Files.delete(first.part("manifest"));

            AofNode again = AofNode.member(directory, setting);

            String copy = "displaced-0-" + loss + ".aof";
            assertThat(directory.resolve(copy).resolve(increment.getFileName())).hasBinaryContent(writes);
            assertThat(again.log()).contains("no manifest", copy);
            assertThat(again.start.isKnownComplete()).isFalse();
            again.end();
        }
    }

    @Test
    void a_truncated_aof_fails_startup_if_aof_load_truncated_is_off_or_a_later_aof_file_exists() throws IOException {
        AofNode first = AofNode.standalone(directory);
        Files.writeString(first.part("1.incr.aof"), "*2\r\n$4");
        assertThat(AofNode.standalone(directory, "aof-load-truncated no").log())
                .contains("at offset 0: expected a complete write, got 6 bytes");

        Files.createFile(first.part("2.incr.aof"));
        Files.writeString(
                first.part("manifest"), "file appendonly.aof.2.incr.aof seq 2 type i\n", StandardOpenOption.APPEND);

        assertThat(AofNode.standalone(directory).log()).endsWith("and it is not the last AOF file. Exiting.");
        assertThat(first.part("1.incr.aof")).hasSize(6);
    }

    @Test
    void a_large_element_is_loaded_if_only_its_first_copy_and_the_margin_fit() throws IOException {
        String element = "x".repeat(12 << 20);
        Files.writeString(
                AofNode.standalone(directory).part("1.incr.aof"),
                "*3\r\n$5\r\nRPUSH\r\n$1\r\nl\r\n$" + element.length() + "\r\n" + element + "\r\n");
        AofNode again = new AofNode(directory, false);
        MemoryUse use = again.node.core.memoryLimits().use();
        use.budget(MemoryBudget.ofStore(160 << 20));
        use.process(() -> 125L << 20);

        assertThat(again.started().ask("LLEN l")).as(again.log()).isEqualTo(":1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_log_that_does_not_fit_is_refused_with_its_peak_and_loads_with_that_much_memory(boolean beginsInBase)
            throws IOException {
        AofNode first = AofNode.standalone(directory, "rdbcompression no");
        int keysInBase = beginsInBase ? 8 : 0;
        for (int key = 0; key < keysInBase; key++) {
            first.ask("SETRANGE " + key + " " + MEBIBYTE + " x");
        }
        first.ask("BGREWRITEAOF");
        first.advanceTime(100);
        for (int key = keysInBase; key < 20; key++) {
            first.ask("SETRANGE " + key + " " + MEBIBYTE + " " + "x".repeat(100_000));
        }
        long peakBytes = first.node.core.dataset().keyspace().memory().usedBytes();
        first.ask("RENAME 0 renamed");
        first.ask("FLUSHALL");
        first.ask("SETRANGE last " + 3 * MEBIBYTE + " x");
        AofNode again = new AofNode(directory, false);
        MemoryUse use = again.node.core.memoryLimits().use();
        use.budget(withLoadLimit(6 * MEBIBYTE));
        LoadProgress progress = again.node.core.dataset().loadProgress();

        again.start.begin(false, _ -> again.isServing = true);
        runUntil(again, () -> progress.text().startsWith("the data needs"));

        String refusal = progress.text();
        double neededBytes = Double.parseDouble(refusal.split(" ", -1)[4]) * MEBIBYTE;
        assertThat(neededBytes).as(refusal).isBetween(peakBytes * 0.99, peakBytes * 1.2);
        again.node.clock.advanceMillis(1000);
        for (int i = 0; i < 50; i++) {
            again.runIteration();
            assertThat(progress.text()).as("during a retry").isEqualTo(refusal);
        }

        use.budget(withLoadLimit((long) neededBytes + MEBIBYTE / 10));
        again.node.clock.advanceMillis(2000);
        runUntil(again, () -> again.isServing);
        assertThat(again.ask("DBSIZE")).isEqualTo(":1");
        assertThat(progress.text()).doesNotContain("the data needs");
    }

    private static MemoryBudget withLoadLimit(long bytes) {
        long all = 256 * MEBIBYTE;
        return new MemoryBudget(all, false, all, bytes, all, all, all);
    }

    private static void runUntil(AofNode node, BooleanSupplier condition) {
        for (int i = 0; i < 1000 && !condition.getAsBoolean(); i++) {
            node.runIteration();
        }
        assertThat(condition.getAsBoolean()).as(node.log()).isTrue();
    }

    @Test
    void a_rewrite_interrupted_by_a_crash_runs_again_after_restart() {
        AofNode first = AofNode.standalone(directory, "auto-aof-rewrite-min-size 1kb");
        first.ask("SET a " + "x".repeat(2000));
        first.snapshotRunner.hangs = true;
        first.advanceTime(100);
        assertThat(first.info()).contains("aof_rewrite_in_progress:1");

        AofNode again = AofNode.standalone(directory, "auto-aof-rewrite-min-size 1kb");
        again.advanceTime(100);

        assertThat(again.part("2.base.rdb")).exists();
        assertThat(again.part("1.incr.aof")).doesNotExist();
    }

    @Test
    void an_aof_that_has_not_outgrown_its_base_is_not_rewritten_at_startup() {
        AofNode first = AofNode.standalone(directory, "rdbcompression no");
        first.ask("SET a " + "x".repeat(2000));
        first.ask("BGREWRITEAOF");
        first.ask("SET b 1");

        AofNode again = AofNode.standalone(directory, "auto-aof-rewrite-min-size 1kb");
        again.advanceTime(100);

        assertThat(again.info())
                .contains(
                        "aof_rewrites:0",
                        "aof_base_size:" + again.part("2.base.rdb").toFile().length());
    }

    @Test
    void a_corrupt_aof_fails_startup_and_after_manual_repair_counts_as_possibly_missing_writes() throws IOException {
        AofNode first = AofNode.member(directory);
        first.ask("SET a early");
        Path increment = first.part("1.incr.aof");
        String sound = Files.readString(increment);
        first.ask("SET a late");
        Files.writeString(increment, Files.readString(increment).replace("late", "lame"));
        assertThat(AofNode.member(directory).log())
                .contains("expected checksum")
                .endsWith("Exiting.");

        Files.writeString(increment, sound);
        AofNode repaired = AofNode.member(directory);

        assertThat(repaired.ask("GET a")).isEqualTo("\"early\"");
        assertThat(repaired.start.isKnownComplete()).isFalse();
    }

    @Test
    void after_running_with_weaker_durability_the_aof_counts_as_possibly_missing_acked_writes() {
        AofNode.member(directory).ask("SET a 1");
        AofNode refused = new AofNode(directory, true);
        refused.coversAllAcks = false;
        refused.volume.refuses = "write"::equals;
        assertThat(refused.started().isServing).isFalse();

        AofNode weaker = new AofNode(directory, true);
        weaker.coversAllAcks = false;

        assertThat(weaker.started().start.isKnownComplete()).isTrue();
        assertThat(AofNode.member(directory).start.isKnownComplete()).isFalse();
    }

    @Test
    void a_managed_node_keeps_its_data_and_offset_across_restarts_that_toggle_appendonly() {
        AofNode first = AofNode.member(directory);
        first.ask("SET a 1");

        assertThat(AofNode.member(directory, "appendonly no").ask("GET a")).isEqualTo("\"1\"");
        assertThat(directory.resolve("appendonlydir")).isEmptyDirectory();
        AofNode third = AofNode.member(directory);

        assertThat(third.start.isKnownComplete()).isFalse();
        assertThat(third.loaded.marker()).contains(AofNode.MARKER);
        assertThat(third.offset()).isEqualTo(first.offset());
        assertThat(AofNode.member(directory).ask("GET a")).isEqualTo("\"1\"");
    }

    @Test
    void the_aof_is_kept_if_saving_the_rdb_that_replaces_it_fails() {
        AofNode.member(directory).ask("SET a 1");
        AofNode refused = new AofNode(directory, true, "appendonly no");
        refused.volume.refuses = "rename"::equals;
        refused.file.ports.snapshotScheduler().register(new SnapshotScheduler.User() {
            @Override
            public boolean joins(SharedSnapshotFile file) {
                SnapshotTail _ = file.tail(() -> {});
                return true;
            }

            @Override
            public void written() {}

            @Override
            public void failed(SnapshotFailure why) {}
        });

        assertThat(refused.started().log()).contains("Failed to save the RDB snapshot that replaces the AOF");

        assertThat(AofNode.member(directory).ask("GET a")).isEqualTo("\"1\"");
    }

    @Test
    void commands_appended_by_another_server_invalidate_the_replication_position() throws IOException {
        AofNode first = AofNode.member(directory);
        first.ask("INCR a");
        Files.writeString(first.part("1.incr.aof"), "*2\r\n$4\r\nINCR\r\n$1\r\na\r\n", StandardOpenOption.APPEND);

        AofNode again = AofNode.standalone(directory);

        assertThat(again.ask("GET a")).isEqualTo("\"2\"");
        assertThat(again.loaded.position()).isEmpty();
    }

    @Test
    void a_script_write_with_repl_none_survives_the_restart_of_a_managed_node() {
        AofNode first = AofNode.member(directory);
        first.node.dependencies.isMember = true;
        first.ask("EVAL redis.set_repl(redis.REPL_NONE);redis.call('set','quiet','1') 0");
        assertThat(first.ask("RENAME quiet a")).isEqualTo("+OK");

        AofNode again = AofNode.member(directory);

        assertThat(again.ask("GET a")).as(again.log()).isEqualTo("\"1\"");
    }

    @Test
    void a_key_does_not_expire_before_the_last_command_is_loaded() {
        AofNode first = AofNode.standalone(directory);
        first.ask("SET a 1 PX 1000");
        first.ask("BGREWRITEAOF");
        first.ask("PERSIST a");

        AofNode later = new AofNode(directory, false);
        later.node.clock.advanceMillis(5000);
        later.start.begin(true, _ -> {});
        for (int i = 0; i < 20; i++) {
            later.node.clock.advanceMillis(200);
            later.runIteration();
        }

        assertThat(later.ask("GET a")).isEqualTo("\"1\"");
    }

    @Test
    void a_failing_command_is_skipped_unless_propagation_error_behavior_is_panic() {
        AofNode first = AofNode.standalone(directory);
        first.ask("EVAL redis.set_repl(redis.REPL_NONE);redis.call('set','quiet','1') 0");
        first.ask("RENAME quiet a");
        first.ask("SET b 2");

        AofNode again = AofNode.standalone(directory);

        assertThat(again.hasExited).as(again.log()).isFalse();
        assertThat(again.ask("GET b")).isEqualTo("\"2\"");
        assertThat(again.log()).contains("Failed command 'rename'", "ERR no such key");
        assertThat(AofNode.standalone(directory, "propagation-error-behavior panic").hasExited)
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 99",
                "SET a 1 NEWER",
                "RESTORE a 0 damaged",
                "FUNCTION LOAD nothing",
                "MULTI, RENAME none other, SELECT 99, EXEC"
            })
    void an_invalid_command_in_the_aof_fails_startup(String commands) throws IOException {
        AofNode first = AofNode.standalone(directory);
        append(first, commands.split(", "));

        assertThat(AofNode.standalone(directory).hasExited).isTrue();
    }

    private static void append(AofNode to, String... commands) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String command : commands) {
            List<String> words = List.of(command.split(" "));
            text.append("*" + words.size() + "\r\n");
            words.forEach(word -> text.append("$" + word.length() + "\r\n" + word + "\r\n"));
        }
        Files.writeString(to.part("1.incr.aof"), text, StandardOpenOption.APPEND);
    }

    @Test
    void a_skipped_command_invalidates_the_replication_position() {
        AofNode first = AofNode.member(directory); // writes commit records, but its engine acts as standalone
        first.ask("EVAL redis.set_repl(redis.REPL_NONE);redis.call('set','quiet','1') 0");
        first.ask("RENAME quiet a");

        AofNode again = AofNode.standalone(directory);

        assertThat(again.log()).contains("Skipping the command");
        assertThat(again.loaded.position()).isEmpty();
    }

    /// A restarted node resumes replication from its AOF and its replicas keep their data, so the two must match.
    @Test
    void script_writes_with_repl_replica_are_also_written_to_the_aof() {
        AofNode.standalone(directory).ask("EVAL redis.set_repl(redis.REPL_REPLICA);redis.call('set','a','1') 0");

        assertThat(AofNode.standalone(directory).ask("GET a")).isEqualTo("\"1\"");
    }

    @Test
    void an_aof_without_rdb_preamble_restores_a_stream_whose_last_id_is_below_its_max_deleted_id() {
        AofNode first = AofNode.standalone(directory, "aof-use-rdb-preamble no");
        List.of("XADD s 1-0 a b", "XADD s 5-0 a b", "XDEL s 5-0", "XSETID s 2-0", "BGREWRITEAOF")
                .forEach(first::ask);

        AofNode again = AofNode.standalone(directory, "propagation-error-behavior panic");

        assertThat(again.hasExited).as(again.log()).isFalse();
        assertThat(again.ask("XINFO STREAM s")).isEqualTo(first.ask("XINFO STREAM s"));
    }
}
