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
    void the_main_thread_hands_blocks_over_without_touching_the_disk() throws IOException {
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
    void a_file_is_not_writable_while_too_much_waits_for_the_disk() {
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
    void a_failure_in_the_background_is_reported_once_and_removes_what_was_written() throws IOException {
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
    void a_discarded_background_file_reports_nothing_more() {
        BackgroundSnapshotFile file = disk.createInBackground(directory.toString(), "dump.rdb", listener);
        file.add(block("new"));
        file.commit();
        file.discard();
        runDisk();
        runMainThread();
        assertThat(events).isEmpty();
    }

    @Test
    void a_disk_that_hangs_is_not_given_more_and_more_files() {
        for (int i = 0; i < 100; i++) {
            BackgroundSnapshotFile file = disk.createInBackground(directory.toString(), "dump.rdb", listener);
            file.add(block("new"));
            file.discard();
        }
        BackgroundSnapshotFile last = disk.createInBackground(directory.toString(), "dump.rdb", listener);
        assertThat(worker.waiting()).isLessThan(200);
        runMainThread();
        assertThat(events).containsExactly("failed: the disk is not responding");
        assertThat(last.refusal()).isEqualTo("the disk is not responding");
        runDisk();
        disk.createInBackground(directory.toString(), "dump.rdb", listener).commit();
        runDisk();
        runMainThread();
        assertThat(events).endsWith("committed");
    }

    @Test
    void leftovers_of_dead_processes_are_removed_and_nothing_else() throws IOException {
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
    void files_that_are_being_written_are_removed_when_the_process_ends_at_once() throws IOException {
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
    void a_reader_gives_the_file_block_by_block_and_reads_only_so_far_ahead() throws IOException {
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
    void a_file_that_is_not_there_is_none_and_a_directory_in_its_place_is_a_failure() throws IOException {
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
