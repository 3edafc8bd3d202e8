package io.redisreplicaset.datanode.persistence.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SnapshotDiskTest {
    private static final long PROCESS_ID = ProcessHandle.current().pid();

    @TempDir
    Path directory = Path.of("");

    private final ManualDiskWorker worker = new ManualDiskWorker();
    private final Queue<Runnable> mainThreadTasks = new ArrayDeque<>();
    private final SnapshotDisk disk = new SnapshotDisk(worker, mainThreadTasks::add, PROCESS_ID);
    private final List<String> events = new ArrayList<>();
    private final BackgroundSnapshotFile.Listener listener = new BackgroundSnapshotFile.Listener() {
        @Override
        public void onWritable() {
            events.add("room");
        }

        @Override
        public void committed() {
            events.add("committed");
        }

        @Override
        public void failed(String reason) {
            events.add("failed: " + reason);
        }
    };

    @Test
    void a_background_file_is_written_only_on_the_disk_thread() throws IOException {
        BackgroundSnapshotFile file = disk.createInBackground(directory.toString(), "dump.rdb", listener);
        file.add(block("new "));
        file.add(block("data"));
        file.commit();
        assertThat(names()).isEmpty();
        runDisk();
        assertThat(file()).hasContent("new data");
        assertThat(events).isEmpty();
        runMainThread();
        assertThat(events).containsExactly("committed");
        assertThat(names()).containsExactly("dump.rdb");
    }

    @Test
    void a_full_write_queue_applies_backpressure() {
        BackgroundSnapshotFile file = disk.createInBackground(directory.toString(), "dump.rdb", listener);
        int blocks = 0;
        while (file.isWritable()) {
            file.add(Unpooled.wrappedBuffer(new byte[1024 * 1024]));
            blocks++;
        }
        assertThat(blocks).isEqualTo(4);
        runDisk();
        assertThat(file.isWritable()).isTrue();
        runMainThread();
        assertThat(events).containsExactly("room");
    }

    @Test
    void a_failed_background_write_is_reported_once_and_its_temp_file_is_removed() throws IOException {
        Files.writeString(file(), "old");
        Files.createSymbolicLink(directory.resolve("temp-" + PROCESS_ID + "-1.rdb"), Path.of("/dev/full"));
        BackgroundSnapshotFile file = disk.createInBackground(directory.toString(), "dump.rdb", listener);
        ByteBuf second = block("data");
        file.add(block("new "));
        file.add(second);
        file.commit();
        runDisk();
        runMainThread();
        assertThat(events).hasSize(1);
        assertThat(events.getFirst()).startsWith("failed: can't write").contains("No space left on device");
        assertThat(second.refCnt()).isZero();
        assertThat(file()).hasContent("old");
        assertThat(names()).containsExactly("dump.rdb");
    }

    @Test
    void a_discarded_snapshot_file_sends_no_further_events_to_its_listener() {
        BackgroundSnapshotFile file = disk.createInBackground(directory.toString(), "dump.rdb", listener);
        file.add(block("new"));
        file.commit();
        file.discard();
        runDisk();
        runMainThread();
        assertThat(events).isEmpty();
    }

    @Test
    void new_files_are_rejected_once_too_many_are_queued_on_a_hung_disk() {
        for (int i = 0; i < 100; i++) {
            BackgroundSnapshotFile file = disk.createInBackground(directory.toString(), "dump.rdb", listener);
            file.add(block("new"));
            file.discard();
        }
        BackgroundSnapshotFile _ = disk.createInBackground(directory.toString(), "dump.rdb", listener);
        assertThat(worker.waiting()).isLessThan(200);
        runMainThread();
        assertThat(events).containsExactly("failed: the disk is not responding");
        runDisk();
        disk.createInBackground(directory.toString(), "dump.rdb", listener).commit();
        runDisk();
        runMainThread();
        assertThat(events).endsWith("committed");
    }

    @Test
    void only_temp_files_of_dead_processes_are_removed() throws IOException {
        long living = ProcessHandle.current().parent().orElseThrow().pid();
        for (String name : List.of(
                "temp-" + PROCESS_ID + ".rdb",
                "temp-" + PROCESS_ID + "-7.rdb",
                "temp-99999999.rdb",
                "temp-" + living + ".rdb",
                "temp-mine.rdb",
                "dump.rdb",
                "atemp-1.rdb")) {
            Files.writeString(directory.resolve(name), "x");
        }
        assertThat(disk.removeLeftovers(directory.toString()))
                .containsExactlyInAnyOrder(
                        "temp-" + PROCESS_ID + ".rdb", "temp-" + PROCESS_ID + "-7.rdb", "temp-99999999.rdb");
        assertThat(names())
                .containsExactlyInAnyOrder("temp-" + living + ".rdb", "temp-mine.rdb", "dump.rdb", "atemp-1.rdb");
    }

    @Test
    void temp_files_in_use_are_removed_on_an_immediate_exit() throws IOException {
        SharedSnapshotFile save = disk.share(directory.toString());
        save.saveAs("dump.rdb");
        save.begin();
        disk.createInBackground(directory.toString(), "dump.rdb", listener);
        runDisk();
        assertThat(names()).hasSize(2);
        disk.removeTemporaries();
        assertThat(names()).isEmpty();
    }

    @Test
    void the_reader_returns_the_whole_file_with_bounded_read_ahead() throws IOException {
        byte[] content = new byte[12_000_000];
        new Random(1).nextBytes(content);
        Files.write(file(), content);
        BackgroundSnapshotReader reader = disk.read(directory.toString(), "dump.rdb", () -> events.add("more"))
                .orElseThrow();
        assertThat(reader.size()).isEqualTo(content.length);
        assertThat(reader.next()).isNull();
        byte[] read = new byte[content.length];
        int length = 0;
        Set<byte[]> arrays = Collections.newSetFromMap(new IdentityHashMap<>());
        while (!reader.isOver()) {
            byte[] block = reader.next();
            runDisk();
            runMainThread();
            if (block != null) {
                arrays.add(block);
                System.arraycopy(block, 0, read, length, block.length);
                length += block.length;
            }
        }
        assertThat(read).isEqualTo(content);
        assertThat(arrays.size()).as("arrays for 184 blocks").isLessThan(70);
        assertThat(reader.failure()).isNull();
        assertThat(events).hasSizeGreaterThan(2);
    }

    @Test
    void a_missing_file_reads_as_absent_and_a_directory_as_an_error() throws IOException {
        assertThat(disk.read(directory.toString(), "dump.rdb", () -> {})).isEmpty();
        Files.createDirectory(file());
        BackgroundSnapshotReader reader =
                disk.read(directory.toString(), "dump.rdb", () -> {}).orElseThrow();
        runDisk();
        assertThat(reader.failure()).isEqualTo("can't read " + file() + ": Is a directory");
        assertThat(reader.isOver()).isTrue();
    }

    private Path file() {
        return directory.resolve("dump.rdb");
    }

    private List<String> names() throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName())).toList();
        }
    }

    private static ByteBuf block(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII);
    }

    private void runDisk() {
        worker.run();
    }

    private void runMainThread() {
        for (Runnable task = mainThreadTasks.poll(); task != null; task = mainThreadTasks.poll()) {
            task.run();
        }
    }
}
