package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.port.ProcessExit;
import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RdbStartupLoaderTest {
    private static final ReplicationPosition POSITION =
            new ReplicationPosition(new ReplicationId("cd".repeat(20)), 77, 2);

    @TempDir
    Path directory = Path.of("");

    private final SnapshotFixture node = new SnapshotFixture();
    private final List<String> events = new ArrayList<>();
    private final List<RdbMetadata> loaded = new ArrayList<>();
    private final RdbStartupLoader.Listener listener = new RdbStartupLoader.Listener() {
        @Override
        public void loaded(RdbMetadata facts) {
            loaded.add(facts);
        }

        @Override
        public void expired(int database, byte[] key) {
            events.add("expired");
        }
    };
    private final ProcessExit exit = new ProcessExit() {
        @Override
        public void exit(int code) {
            events.add("exit " + code);
        }

        @Override
        public void halt(int code) {
            events.add("halt " + code);
        }
    };
    private SnapshotsOnDisk disk = new SnapshotsOnDisk(node, directory);
    private RdbStartupLoader start =
            new RdbStartupLoader(node.core.env(), node.core.dataset(), node.loads, disk.disk, exit);
    private byte[] snapshot = new byte[0];
    private String digest = "";

    @BeforeEach
    void a_snapshot_of_another_node() {
        disk = new SnapshotsOnDisk(node, directory);
        start = new RdbStartupLoader(node.core.env(), node.core.dataset(), node.loads, disk.disk, exit);
        SnapshotFixture before = new SnapshotFixture();
        for (int i = 0; i < 30_000; i++) {
            before.set(i % 16, "key" + i, "value" + i);
        }
        digest = before.digest();
        snapshot = before.snapshot(new RdbMetadataSource() {
            @Override
            public Optional<ReplicationPosition> position() {
                return Optional.of(POSITION);
            }

            @Override
            public Optional<String> marker() {
                return Optional.empty();
            }
        });
    }

    private void load() {
        start.begin(true, listener);
        for (int i = 0; i < 1000 && loaded.isEmpty() && events.isEmpty(); i++) {
            runIteration();
        }
    }

    private void runIteration() {
        disk.runIterations(1);
        start.endOfIteration(node.clock.nanos());
    }

    @Test
    void loads_the_file_and_reports_its_metadata() throws IOException {
        Files.write(disk.file(), snapshot);
        load();
        assertThat(node.digest()).isEqualTo(digest);
        assertThat(loaded).hasSize(1);
        assertThat(loaded.getFirst().position()).contains(POSITION);
        assertThat(node.core.dataset().state().isLoading()).isFalse();
        assertThat(disk.info()).contains("loading:0", "rdb_last_load_keys_loaded:30000");
        assertThat(node.logged)
                .contains(
                        "Loading RDB produced by version 7.4.7",
                        "Done loading RDB, keys loaded: 30000, keys expired: 0.");
        assertThat(node.logged.getLast()).startsWith("DB loaded from disk: ").endsWith(" seconds");
    }

    @Test
    void loads_incrementally_and_reports_progress_in_info() throws IOException {
        Files.write(disk.file(), snapshot);
        node.settings.set(Directives.LOADING_EVENTS_INTERVAL_BYTES, 64 * 1024L);
        start.begin(true, listener);
        runIteration();
        assertThat(node.core.dataset().state().isLoading()).isTrue();
        assertThat(loaded).isEmpty();
        assertThat(disk.info()).contains("loading:1", "loading_total_bytes:" + snapshot.length);
        assertThat(disk.infoValue("loading_loaded_bytes")).isBetween(64L * 1024, 128L * 1024);
        assertThat(start.nanosUntilNextRun(node.clock.nanos())).isZero();
    }

    @Test
    void starts_empty_without_an_rdb_file() {
        start.begin(true, listener);
        assertThat(loaded).containsExactly(RdbMetadata.NONE);
        assertThat(start.nanosUntilNextRun(node.clock.nanos())).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void a_truncated_file_fails_startup_and_is_left_unchanged() throws IOException {
        byte[] half = Arrays.copyOf(snapshot, snapshot.length / 2);
        Files.write(disk.file(), half);
        load();
        assertThat(events).containsExactly("exit 1");
        assertThat(loaded).isEmpty();
        assertThat(node.logged.getLast())
                .startsWith("Internal error in RDB " + disk.file() + ", offset ")
                .contains(": expected more bytes (the rest of a record), got the end. ")
                .endsWith("Terminating server after rdb file reading failure.");
        assertThat(disk.file()).hasBinaryContent(half);
    }

    @Test
    void a_wrong_checksum_fails_startup() throws IOException {
        snapshot[snapshot.length - 1] ^= 1;
        Files.write(disk.file(), snapshot);
        load();
        assertThat(events).containsExactly("exit 1");
        assertThat(node.logged.getLast()).contains("expected checksum ").contains("CRC error");
    }

    @Test
    void a_partly_loaded_file_is_not_served_while_the_process_exits() throws IOException {
        Files.write(disk.file(), Arrays.copyOf(snapshot, snapshot.length / 2));
        load();
        assertThat(node.core.dataset().state().isLoading()).isTrue();
    }

    @Test
    void an_empty_file_fails_startup() throws IOException {
        Files.write(disk.file(), new byte[0]);
        load();
        assertThat(events).containsExactly("exit 1");
        assertThat(node.logged.getLast()).contains("offset 0: expected more bytes");
    }

    @Test
    void an_unreadable_file_fails_startup() throws IOException {
        Files.createDirectory(disk.file());
        load();
        assertThat(events).containsExactly("exit 1");
        assertThat(node.logged.getLast())
                .isEqualTo("Fatal error loading the DB: can't read " + disk.file() + ": Is a directory. Exiting.");
    }

    @Test
    void key_load_delay_paces_the_load_without_blocking() throws IOException {
        SnapshotFixture before = new SnapshotFixture();
        for (int i = 0; i < 50; i++) {
            before.set(0, "key" + i, "value");
        }
        Files.write(disk.file(), before.snapshot(RdbMetadataSource.NONE));
        node.settings.set(Directives.KEY_LOAD_DELAY_MICROS, 1000L);
        start.begin(true, listener);
        runIteration();
        runIteration();
        assertThat(start.nanosUntilNextRun(node.clock.nanos())).isBetween(1L, 1_000_000L);
        for (int millis = 0; millis < 60; millis += 10) {
            node.clock.advanceMillis(10);
            runIteration();
        }
        assertThat(loaded).hasSize(1);
        assertThat(node.digest()).isEqualTo(before.digest());
    }

    @Test
    void a_load_that_runs_out_of_memory_is_retried_with_backoff() throws IOException {
        Files.write(disk.file(), snapshot);
        Memory memory = node.core.dataset().keyspace().memory();
        int obstacle = memory.allocate(memory.capacity() - (1 << 20));
        memory.endCommand();
        start.begin(true, listener);
        for (int second = 0; second < 20; second++) {
            for (int i = 0; i < 10; i++) {
                runIteration();
            }
            node.clock.advanceMillis(1000);
        }
        assertThat(events).isEmpty();
        assertThat(node.core.dataset().state().isLoading()).isTrue();
        assertThat(node.core.dataset().keyspace().size()).isZero();
        assertThat(node.logged.stream().filter(line -> line.startsWith("Can't load ")))
                .hasSizeBetween(4, 5)
                .first()
                .asString()
                .contains(
                        "the data needs",
                        "and this node has 256.0 MB for it. Raise the memory limit",
                        "The file is unchanged. Retrying the load");

        memory.free(obstacle);
        node.clock.advanceMillis(300_000);
        for (int i = 0; i < 1000 && loaded.isEmpty(); i++) {
            runIteration();
        }
        assertThat(node.digest()).isEqualTo(digest);
        assertThat(node.core.dataset().state().isLoading()).isFalse();
    }

    @Test
    void deletes_leftover_temp_rdb_files() throws IOException {
        Files.write(disk.file(), snapshot);
        Files.writeString(directory.resolve("temp-4711-3.rdb"), "half");
        load();
        assertThat(disk.temporaries()).isEmpty();
        assertThat(node.logged).contains("Removed snapshots that were never finished: temp-4711-3.rdb");
    }
}
