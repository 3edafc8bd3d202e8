package io.redisreplicaset.datanode.persistence.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SharedSnapshotFileTest {
    private static final long PROCESS_ID = 4711;
    private static final String FIRST = "temp-" + PROCESS_ID + "-1.rdb";

    @TempDir
    Path directory = Path.of("");

    @TempDir
    Path memory = Path.of("");

    private final ManualDiskWorker worker = new ManualDiskWorker();
    private final Queue<Runnable> mainThreadTasks = new ArrayDeque<>();
    private final SnapshotDisk disk = new SnapshotDisk(worker, mainThreadTasks::add, PROCESS_ID);
    private SharedSnapshotFile file = new SharedSnapshotFile(disk, directory, memory);
    private int notifications;

    @BeforeEach
    void an_old_snapshot() throws IOException {
        file = new SharedSnapshotFile(disk, directory, memory);
        Files.writeString(dump(), "old");
    }

    private Path dump() {
        return directory.resolve("dump.rdb");
    }

    private List<String> names(Path where) throws IOException {
        try (var files = Files.list(where)) {
            return files.map(each -> String.valueOf(each.getFileName())).toList();
        }
    }

    private void write(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        file.write(bytes, bytes.length);
    }

    /// Reads all bytes that are currently available from the tail.
    private byte[] read(SnapshotTail tail) {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        ByteBuf block = tail.next();
        while (block != null || worker.waiting() > 0) {
            if (block != null) {
                byte[] bytes = new byte[block.readableBytes()];
                block.readBytes(bytes);
                block.release();
                read.writeBytes(bytes);
            }
            worker.run();
            runMainThread();
            block = tail.next();
        }
        return read.toByteArray();
    }

    private void runMainThread() {
        for (Runnable task = mainThreadTasks.poll(); task != null; task = mainThreadTasks.poll()) {
            task.run();
        }
    }

    @Test
    void replaces_the_old_rdb_file_only_when_complete() throws IOException {
        file.saveAs("dump.rdb");
        file.begin();
        write("new ");
        write("data");
        assertThat(dump()).hasContent("old");
        assertThat(names(directory)).containsExactlyInAnyOrder("dump.rdb", FIRST);
        file.end();
        assertThat(dump()).hasContent("new data");
        assertThat(names(directory)).containsExactly("dump.rdb");
        assertThat(file.refusal()).isNull();
    }

    @Test
    void an_rdb_written_only_for_replication_is_unlinked_but_stays_readable_for_replicas_that_join_later()
            throws IOException {
        SnapshotTail first = file.tail(() -> {});
        file.begin();
        write("new ");
        assertThat(names(directory)).containsExactly("dump.rdb");

        SnapshotTail late = file.tail(() -> {});
        write("data");
        file.end();
        assertThat(read(first)).asString(StandardCharsets.US_ASCII).isEqualTo("new data");
        assertThat(read(late)).asString(StandardCharsets.US_ASCII).isEqualTo("new data");
    }

    @Test
    void a_discarded_snapshot_leaves_the_old_rdb_file_in_place() throws IOException {
        file.saveAs("dump.rdb");
        file.begin();
        write("new");
        file.discard();
        assertThat(dump()).hasContent("old");
        assertThat(names(directory)).containsExactly("dump.rdb");
    }

    @Test
    void a_cancelled_save_keeps_the_old_rdb_file() throws IOException {
        file.saveAs("dump.rdb");
        file.begin();
        write("new");
        file.cancelSave();
        file.end();
        assertThat(dump()).hasContent("old");
        assertThat(names(directory)).containsExactly("dump.rdb");
    }

    @Test
    void a_full_disk_is_reported_and_keeps_the_old_rdb_file() throws IOException {
        Files.createSymbolicLink(directory.resolve(FIRST), Path.of("/dev/full"));
        file.saveAs("dump.rdb");
        file.begin();
        assertThatThrownBy(() -> write("new"))
                .isInstanceOf(IOException.class)
                .hasMessage("can't write " + directory.resolve(FIRST) + ": No space left on device");
        assertThat(dump()).hasContent("old");
        assertThat(names(directory)).containsExactly("dump.rdb");
    }

    @Test
    void the_error_for_a_missing_directory_includes_the_path() {
        file = new SharedSnapshotFile(disk, directory.resolve("none"), memory);
        assertThatThrownBy(file::begin)
                .isInstanceOf(IOException.class)
                .hasMessage("can't open " + directory + "/none/" + FIRST + ": No such file or directory");
    }

    @Test
    void a_failed_rename_is_reported_and_removes_the_temp_file() throws IOException {
        Files.delete(dump());
        Files.createDirectories(dump().resolve("full"));
        file.saveAs("dump.rdb");
        file.begin();
        write("new");
        assertThatThrownBy(file::end)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("can't move")
                .hasMessageContaining("dump.rdb");
        assertThat(names(directory)).containsExactly("dump.rdb");
    }

    @Test
    void replicas_read_independently_while_the_file_is_written() throws IOException {
        SnapshotTail quick = file.tail(() -> notifications++);
        SnapshotTail slow = file.tail(() -> {});
        file.begin();
        write("one ");
        runMainThread();
        assertThat(notifications).isEqualTo(1);
        assertThat(read(quick)).asString().isEqualTo("one ");
        write("two");
        assertThat(read(quick)).asString().isEqualTo("two");
        assertThat(quick.isConsumed()).isFalse();
        file.end();
        assertThat(quick.isConsumed()).isTrue();
        // The temporary file is unlinked, but an open tail can still read it.
        assertThat(names(directory)).containsExactly("dump.rdb");
        assertThat(read(slow)).asString().isEqualTo("one two");
        assertThat(slow.isConsumed()).isTrue();
        assertThat(slow.length()).isEqualTo(7);
    }

    @Test
    void read_ahead_for_a_replica_is_bounded() throws IOException {
        byte[] content = new byte[20_000_000];
        new Random(1).nextBytes(content);
        SnapshotTail tail = file.tail(() -> {});
        file.begin();
        for (int at = 0; at < content.length; at += 1_000_000) {
            byte[] part = java.util.Arrays.copyOfRange(content, at, at + 1_000_000);
            file.write(part, part.length);
        }
        file.end();
        assertThat(tail.next()).isNull();
        worker.run();
        runMainThread();
        int blocks = 0;
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        for (ByteBuf block = tail.next(); block != null; block = tail.next()) {
            blocks++;
            block.readBytes(read, block.readableBytes());
            block.release();
        }
        assertThat(blocks).isEqualTo(8);
        read.writeBytes(read(tail));
        assertThat(read.toByteArray()).isEqualTo(content);
    }

    @Test
    void a_full_sync_falls_back_to_memory_on_a_full_disk() throws IOException {
        Files.createSymbolicLink(directory.resolve(FIRST), Path.of("/dev/full"));
        SnapshotTail tail = file.tail(() -> {});
        file.saveAs("dump.rdb");
        file.begin();
        write("one ");
        assertThat(names(memory)).isEmpty();
        write("two");
        file.end();
        assertThat(read(tail)).asString().isEqualTo("one two");
        assertThat(file.refusal()).hasMessageContaining("No space left on device");
        assertThat(dump()).hasContent("old");
        assertThat(names(directory)).containsExactly("dump.rdb");
    }

    @Test
    void a_snapshot_buffered_in_memory_on_a_full_disk_has_a_size_limit() throws IOException {
        Files.createSymbolicLink(directory.resolve(FIRST), Path.of("/dev/full"));
        file.tail(() -> {});
        file.begin();
        byte[] part = new byte[8 * 1024 * 1024];
        for (int i = 0; i < 8; i++) {
            file.write(part, part.length);
        }
        assertThatThrownBy(() -> file.write(part, 1)).hasMessageContaining("No space left on device");
    }

    @Test
    void a_closed_reader_gets_no_more_data_or_notifications() throws IOException {
        SnapshotTail tail = file.tail(() -> notifications++);
        file.begin();
        tail.close();
        worker.run();
        write("one");
        runMainThread();
        assertThat(notifications).isZero();
        assertThat(tail.next()).isNull();
        file.end();
        assertThat(names(directory)).containsExactly("dump.rdb");
    }
}
