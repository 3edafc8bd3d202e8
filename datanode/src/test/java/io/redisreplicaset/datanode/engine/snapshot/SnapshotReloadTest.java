package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.script.LibraryFunction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SnapshotReloadTest {
    @TempDir
    Path directory = Path.of("");

    private final SnapshotFixture node = new SnapshotFixture();
    private SnapshotsOnDisk disk = new SnapshotsOnDisk(node, directory);
    private SnapshotReload reload = reload();

    private SnapshotReload reload() {
        return new SnapshotReload(
                node.core.env(),
                node.core.writePath().propagation(),
                node.loads,
                disk.snapshots,
                disk.disk,
                () -> false);
    }

    @BeforeEach
    void a_node_with_data() {
        disk = new SnapshotsOnDisk(node, directory);
        reload = reload();
        node.set(0, "a", "1");
        node.set(3, "b", "2");
    }

    @Test
    void debug_reload_preserves_the_data() {
        String before = node.digest();
        reload.reload(true, true, false);
        assertThat(node.digest()).isEqualTo(before);
        assertThat(node.logged).endsWith("DB reloaded by DEBUG RELOAD");
    }

    @Test
    void debug_reload_inside_multi_first_propagates_the_earlier_writes() {
        node.core.writePath().stream().enableBacklog();
        node.core.writePath().propagation().gather(0, SnapshotFixture.bytes("INCR"), SnapshotFixture.bytes("a"));

        reload.reload(true, true, false);

        assertThat(node.core.writePath().stream().offset()).isPositive();
    }

    private void load(String library, String function) {
        String source = "#!lua name=" + library + "\nredis.register_function('" + function + "', function() end)";
        node.core.dataset().functions().load(SnapshotFixture.bytes(source), true, false);
    }

    private String functions() {
        return node.core.dataset().functions().libraries().all().stream()
                .flatMap(library -> library.functions().stream())
                .map(LibraryFunction::name)
                .collect(Collectors.joining(" "));
    }

    @Test
    void debug_reload_restores_function_libraries() {
        load("a", "f");
        load("b", "g");
        disk.snapshots.saveNow();
        load("a", "new");
        load("c", "h");

        reload.reload(false, true, false);
        assertThat(functions()).isEqualTo("f g");

        load("a", "new");
        assertThatThrownBy(() -> reload.reload(false, false, false))
                .hasMessageContaining("Error trying to load the RDB dump")
                .hasMessageContaining("Library 'a' already exists");
        reload.reload(false, false, true);
        assertThat(functions()).isEqualTo("f g");
    }

    @Test
    void debug_reload_nosave_reverts_to_the_saved_file() {
        disk.snapshots.saveNow();
        String saved = node.digest();
        node.set(0, "a", "changed");
        node.set(0, "c", "new");
        reload.reload(false, true, false);
        assertThat(node.digest()).isEqualTo(saved);
    }

    @Test
    void a_load_takes_the_memory_of_flushed_keys_that_await_lazy_free() {
        node.core.memoryLimits().use().budget(MemoryBudget.ofContainer(128L << 20));
        long limitBytes = node.core.memoryLimits().use().loadBudget().hardLimitBytes();
        Keyspace keyspace = node.core.dataset().keyspace();
        fillTo(limitBytes / 4);
        disk.snapshots.saveNow();
        String saved = node.digest();
        fillTo(limitBytes - limitBytes / 8);
        keyspace.clear();

        reload.reload(false, true, false);

        assertThat(node.digest()).isEqualTo(saved);
    }

    /// A script or transaction can grow the data set that far.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_snapshot_above_the_ceiling_for_commands_loads(boolean isAside) {
        MemoryBudget budget = MemoryBudget.ofStore(32L << 20);
        fillTo(budget.ceilingBytes() + (1 << 19));
        disk.snapshots.saveNow();
        String saved = node.digest();
        node.core.dataset().keyspace().clear();
        node.core.memoryLimits().use().budget(budget);
        node.core
                .memoryLimits()
                .reservations()
                .connect(() -> false, node.core.dataset().loadProgress()::isUnderWay);

        reload.reload(false, isAside, false);

        assertThat(node.digest()).isEqualTo(saved);
    }

    private void fillTo(long bytes) {
        Keyspace keyspace = node.core.dataset().keyspace();
        String value = "v".repeat(10_000);
        while (keyspace.memory().usedBytes() < bytes) {
            node.set(0, "key" + keyspace.size(), value);
        }
    }

    @Test
    void replicas_receive_a_del_for_skipped_expired_keys() {
        node.core.writePath().stream().enableBacklog();
        Database database = node.core.dataset().keyspace().database(0);
        database.expireAt(Objects.requireNonNull(database.find(new byte[] {'a'})), 1);
        node.core.dataset().keyspace().endCommand();

        reload.reload(true, true, false);

        assertThat(database.find(new byte[] {'a'})).isNull();
        long before = node.core.writePath().stream().offset();
        assertThat(node.core.writePath().propagation().commit(false)).isTrue();
        assertThat(node.core.writePath().stream().offset())
                .isEqualTo(before + "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n*2\r\n$3\r\nDEL\r\n$1\r\na\r\n".length());
    }

    @Test
    void a_corrupt_file_leaves_the_data_unchanged() throws IOException {
        disk.snapshots.saveNow();
        byte[] file = Files.readAllBytes(disk.file());
        Files.write(disk.file(), Arrays.copyOf(file, file.length - 3));
        node.set(0, "a", "changed");
        String before = node.digest();
        assertThatThrownBy(() -> reload.reload(false, true, false))
                .isInstanceOf(ErrorReply.class)
                .hasMessageContaining("Error trying to load the RDB dump")
                .hasMessageContaining("the checksum of 8 bytes");
        assertThat(node.digest()).isEqualTo(before);
        assertThat(node.core.dataset().state().isLoading()).isFalse();
    }

    @Test
    void the_error_for_a_missing_file_includes_its_path() {
        assertThatThrownBy(() -> reload.reload(false, true, false))
                .isInstanceOf(ErrorReply.class)
                .hasMessageContaining("can't open " + disk.file() + ": No such file or directory");
        assertThat(node.core.dataset().keyspace().size()).isEqualTo(2);
        assertThat(node.loads.loading()).isNull();
    }

    @Test
    void noflush_rejects_duplicate_keys_unless_merge_is_given() {
        disk.snapshots.saveNow();
        node.set(0, "a", "changed");
        node.set(0, "c", "kept");
        assertThatThrownBy(() -> reload.reload(false, false, false))
                .isInstanceOf(ErrorReply.class)
                .hasMessageContaining("expected each key once, got key 'a' of database 0 again");
        reload.reload(false, false, true);
        assertThat(node.get(0, "a")).isEqualTo("1");
        assertThat(node.get(0, "c")).isEqualTo("kept");
    }
}
