package io.redisreplicaset.datanode.replication.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.redisreplicaset.datanode.persistence.disk.SegmentFiles;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A backlog of 1 MiB in memory and 16 MiB in real files, with a disk thread that the test runs.
final class BacklogTest {
    private static final int MIB = 1 << 20;
    private static final int WRITE_BYTES = 100_003;

    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
    private final ReplicationStream stream = new ReplicationStream(allocator, MIB);
    private final Queue<Runnable> disk = new ArrayDeque<>();
    private final List<BacklogReader> readers = new ArrayList<>();
    private final Path directory;
    private final Backlog backlog;
    private BacklogLimits limits = new BacklogLimits(16 * MIB, false, 0, 0, 0, 8 * MIB);
    private boolean isHung;
    private long nowNanos;

    BacklogTest(@TempDir Path directory) {
        this.directory = directory;
        backlog = new Backlog(stream, new SegmentFiles(() -> directory, () -> "aof", disk::add, Runnable::run));
        stream.beforeGrowth(backlog::keepWithinMemory);
        stream.enableBacklog();
        advance(200);
    }

    @AfterEach
    void no_buffer_and_no_file_is_left() {
        readers.forEach(BacklogReader::close);
        stream.disableBacklog();
        isHung = false;
        advance(100);
        assertThat(allocator.metric().usedDirectMemory()).isZero();
        assertThat(segments()).isEmpty();
    }

    private void advance(long millis) {
        for (long i = 0; i < millis; i += 100) {
            nowNanos += 100_000_000;
            backlog.tick(limits, nowNanos);
            backlog.spill(nowNanos);
            while (!isHung && !disk.isEmpty()) {
                disk.remove().run();
            }
        }
    }

    private static byte[] contentAt(long offset, int length) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) (((offset + i) * 0x9E3779B97F4A7C15L) >>> 56);
        }
        return bytes;
    }

    /// Writes 1 MB a second.
    private void writeFor(int seconds) {
        for (int i = 0; i < seconds * 10; i++) {
            stream.append(contentAt(stream.offset() + 1, WRITE_BYTES), 0, WRITE_BYTES);
            advance(100);
        }
    }

    private BacklogReader readerAt(long offset) {
        readers.add(backlog.readerAt(offset));
        return readers.getLast();
    }

    /// Checks every byte, and returns false if the reader is lost on the way.
    private boolean readsUpTo(BacklogReader reader, long lastOffset) {
        while (reader.nextOffset() <= lastOffset && !reader.isLost()) {
            long offset = reader.nextOffset();
            ByteBuf slice = reader.nextUpTo(lastOffset);
            if (slice == null) {
                advance(100);
            } else {
                assertThat(Arrays.mismatch(ByteBufUtil.getBytes(slice), contentAt(offset, slice.readableBytes())))
                        .isEqualTo(-1);
                slice.release();
            }
        }
        return reader.nextOffset() == lastOffset + 1;
    }

    private long firstOffset() {
        return backlog.range().orElseThrow().firstOffset();
    }

    private List<File> segments() {
        return List.of(Objects.requireNonNull(directory.toFile().listFiles((_, name) -> name.startsWith("backlog-"))));
    }

    private long fileBytes() {
        return segments().stream().mapToLong(File::length).sum();
    }

    @Test
    void a_reconnecting_replica_reads_from_the_disk_backlog_and_then_from_memory() {
        writeFor(12);

        assertThat(stream.allocatedBytes()).isLessThan(2 * MIB);
        assertThat(readsUpTo(readerAt(777), stream.offset())).isTrue();
    }

    @Test
    void the_oldest_segments_are_deleted_at_the_limit() {
        writeFor(40);

        assertThat(fileBytes()).isEqualTo(backlog.diskBytes()).isBetween(15L * MIB, 16L * MIB);
        assertThat(backlog.reachSeconds(nowNanos)).isBetween(15L, 17L);
        assertThat(readsUpTo(readerAt(firstOffset()), stream.offset())).isTrue();
    }

    @Test
    void unread_replication_data_accumulates_in_memory_only_after_the_disk_backlog_is_full() {
        BacklogReader reader = readerAt(1);
        writeFor(15);
        assertThat(stream.allocatedBytes()).isLessThan(2 * MIB);

        writeFor(15);

        assertThat(fileBytes()).isEqualTo(16 * MIB);
        assertThat(reader.memoryBytes()).isEqualTo(stream.offset() - 16 * MIB);
        assertThat(readsUpTo(reader, stream.offset())).isTrue();
    }

    @Test
    void readers_at_random_speeds_get_every_byte_even_if_the_disk_hangs_intermittently() {
        SplittableRandom random = new SplittableRandom(1);
        List<BacklogReader> three = List.of(readerAt(1), readerAt(1), readerAt(1));
        for (int round = 0; round < 60; round++) {
            isHung = random.nextInt(4) == 0;
            writeFor(random.nextInt(1, 3));
            isHung = false;
            BacklogReader reader = three.get(random.nextInt(3));
            long last = Math.min(stream.offset(), reader.nextOffset() + random.nextLong(2 * reader.lagBytes()));
            assertThat(readsUpTo(reader, last)).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_changed_or_truncated_segment_is_never_delivered(boolean truncates) throws IOException {
        writeFor(8);
        File third = segments().stream()
                .filter(file -> file.getName().endsWith("-" + (MIB + 1) + ".resp"))
                .findFirst()
                .orElseThrow();
        try (RandomAccessFile file = new RandomAccessFile(third, "rw")) {
            if (truncates) {
                file.setLength(1000);
            } else {
                file.writeLong(0);
            }
        }

        assertThat(readsUpTo(readerAt(1), stream.offset())).isFalse();
        assertThat(backlog.diskError()).contains(third.getName() + " is damaged");
        assertThat(firstOffset()).isEqualTo(stream.firstOffset());
    }

    @Test
    void memory_stays_bounded_while_the_disk_hangs_and_disk_use_resumes_afterwards() {
        BacklogReader healthy = readerAt(1);
        isHung = true;
        for (int i = 0; i < 40; i++) {
            writeFor(1);
            assertThat(readsUpTo(healthy, stream.offset())).isTrue();
            assertThat(allocator.metric().usedDirectMemory()).isLessThan(13 * MIB);
        }
        assertThat(backlog.diskError()).isEqualTo("the disk has not answered for 10 s");

        isHung = false;
        writeFor(15);

        assertThat(backlog.diskError()).isEmpty();
        assertThat(backlog.diskBytes()).isGreaterThan(4 * MIB);
    }

    @Test
    void a_reader_is_served_from_memory_if_a_segment_write_fails() throws IOException {
        Path obstacle = Files.createDirectory(
                directory.resolve("backlog-" + ProcessHandle.current().pid() + "-1.resp"));
        BacklogReader reader = readerAt(1);

        writeFor(5);
        Files.delete(obstacle);

        assertThat(backlog.diskError()).startsWith("can't write a segment: ");
        assertThat(readsUpTo(reader, stream.offset())).isTrue();
    }

    @Test
    void on_low_disk_space_segments_that_no_replica_needs_are_deleted_first() throws IOException {
        limits = new BacklogLimits(16 * MIB, false, DiskSpace.MARGIN_BYTES + 26 * MIB, 10 * MIB, 0, 8 * MIB);
        writeFor(20);
        BacklogReader reader = readerAt(stream.offset() - 10 * MIB);
        try (RandomAccessFile rdb =
                new RandomAccessFile(directory.resolve("dump.rdb").toFile(), "rw")) {
            rdb.setLength(10 * MIB);
            advance(300);
            assertThat(fileBytes()).isBetween(9L * MIB, 11L * MIB);
            assertThat(reader.isLost()).isFalse();

            rdb.setLength(25 * MIB);
            advance(300);
        }

        assertThat(segments()).isEmpty();
        assertThat(reader.isLost()).isTrue();
        assertThat(backlog.diskError()).contains("no space");
    }

    @Test
    void restarting_the_stream_discards_the_old_segments() {
        writeFor(8);

        stream.restartAt(3 * MIB);
        writeFor(4);

        assertThat(firstOffset()).isEqualTo(3 * MIB + 1);
        assertThat(readsUpTo(readerAt(firstOffset()), stream.offset())).isTrue();
    }

    @Test
    void the_disk_backlog_shrinks_to_make_room_for_a_foreground_save() {
        limits = new BacklogLimits(16 * MIB, false, DiskSpace.MARGIN_BYTES + 26 * MIB, 10 * MIB, 10 * MIB, 8 * MIB);
        writeFor(20);
        assertThat(backlog.diskBytes()).isEqualTo(16 * MIB);

        backlog.yieldToSave();

        assertThat(backlog.diskBytes()).isEqualTo(6 * MIB);
    }

    @Test
    void only_a_reader_of_the_oldest_segment_blocks_trimming_a_full_backlog() {
        BacklogReader stuck = readerAt(1);
        writeFor(10);
        BacklogReader syncing = readerAt(stream.offset());
        assertThat(backlog.isBlockedBy(stuck)).isFalse();

        writeFor(8);

        assertThat(backlog.isBlockedBy(stuck)).isTrue();
        assertThat(backlog.isBlockedBy(syncing)).isFalse();
    }

    @Test
    void memory_pressure_moves_a_lagging_reader_to_the_disk() {
        writeFor(1);
        BacklogReader reader = readerAt(1);
        readsUpTo(reader, stream.offset());
        writeFor(3);

        assertThat(backlog.releaseMemory(4 * MIB)).isTrue();
        assertThat(readsUpTo(reader, stream.offset())).isTrue();
    }
}
