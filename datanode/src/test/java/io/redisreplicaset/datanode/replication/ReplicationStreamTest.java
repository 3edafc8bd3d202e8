package io.redisreplicaset.datanode.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.redisreplicaset.testing.TestSeed;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReplicationStreamTest {
    private static final int BLOCK = ReplicationStream.MIN_BLOCK_BYTES;

    private final UnpooledByteBufAllocator memory = new UnpooledByteBufAllocator(true);
    private final ReplicationStream stream = new ReplicationStream(memory, BLOCK);

    @AfterEach
    void every_byte_is_given_back() {
        stream.disableBacklog();
        assertThat(memory.metric().usedDirectMemory()).isZero();
    }

    /// Appends bytes whose values are derived from their replication offsets.
    private void append(int count) {
        byte[] bytes = new byte[count];
        for (int i = 0; i < count; i++) {
            bytes[i] = contentAt(stream.offset() + 1 + i);
        }
        stream.append(bytes, 0, count);
    }

    private static byte contentAt(long offset) {
        return (byte) (offset * 31 + (offset >> 8));
    }

    private static byte[] drain(ReplicationStream.Cursor cursor) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (ByteBuf slice = cursor.next(); slice != null; slice = cursor.next()) {
            byte[] bytes = new byte[slice.readableBytes()];
            slice.readBytes(bytes);
            slice.release();
            all.writeBytes(bytes);
        }
        return all.toByteArray();
    }

    private static byte[] expected(long fromOffset, long toOffset) {
        byte[] bytes = new byte[(int) (toOffset - fromOffset + 1)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = contentAt(fromOffset + i);
        }
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(ints = {17_000, 66_000, 530_000})
    void pooled_memory_stays_close_to_the_backlog_size(int commandBytes) {
        // Chunks of 1 MiB, as in jvm.options.
        PooledByteBufAllocator pool = new PooledByteBufAllocator(true, 0, 1, 8192, 7, 0, 0, false);
        ReplicationStream backlog = new ReplicationStream(pool, 16 << 20);
        backlog.enableBacklog();
        byte[] command = new byte[commandBytes];

        while (backlog.offset() < 32 << 20) {
            backlog.append(command, 0, commandBytes);
        }

        assertThat(pool.metric().usedDirectMemory()).isLessThanOrEqualTo(18 << 20);
        backlog.disableBacklog();
    }

    @Test
    void append_fails_before_the_backlog_is_enabled() {
        assertThat(stream.range()).isEmpty();
        assertThatThrownBy(() -> append(1)).isInstanceOf(IllegalStateException.class);
        stream.enableBacklog();
        assertThat(stream.range()).contains(new BacklogRange(1, 0));
    }

    @Test
    void a_cursor_reads_existing_and_newly_appended_bytes() {
        stream.enableBacklog();
        append(100);
        ReplicationStream.Cursor cursor = stream.cursorAt(51);
        assertThat(cursor.available()).isEqualTo(50);
        assertThat(drain(cursor)).isEqualTo(expected(51, 100));
        assertThat(cursor.next()).isNull();
        append(3 * BLOCK);
        assertThat(drain(cursor)).isEqualTo(expected(101, 100 + 3L * BLOCK));
        cursor.close();
    }

    @Test
    void two_cursors_read_the_same_bytes_independently() {
        stream.enableBacklog();
        ReplicationStream.Cursor quick = stream.cursorAt(1);
        ReplicationStream.Cursor slow = stream.cursorAt(1);
        append(2 * BLOCK);
        assertThat(drain(quick)).isEqualTo(expected(1, 2L * BLOCK));
        append(BLOCK);
        assertThat(drain(slow)).isEqualTo(expected(1, 3L * BLOCK));
        quick.close();
        slow.close();
    }

    @Test
    void the_backlog_retains_its_configured_size_with_little_excess() {
        stream.enableBacklog();
        for (int i = 0; i < 100; i++) {
            append(BLOCK / 3);
            BacklogRange range = stream.range().orElseThrow();
            long kept = range.endOffset() - range.firstOffset() + 1;
            assertThat(kept).isGreaterThanOrEqualTo(Math.min(stream.offset(), BLOCK));
            assertThat(stream.allocatedBytes()).isLessThanOrEqualTo(3L * BLOCK);
        }
    }

    @Test
    void unread_bytes_of_a_slow_cursor_are_retained_beyond_the_backlog_size() {
        stream.enableBacklog();
        append(10);
        ReplicationStream.Cursor slow = stream.cursorAt(5);
        append(10 * BLOCK);
        assertThat(stream.range().orElseThrow().firstOffset()).isEqualTo(1);
        assertThat(drain(slow)).isEqualTo(expected(5, 10 + 10L * BLOCK));
        slow.close();
        assertThat(stream.range().orElseThrow().firstOffset()).isGreaterThan(8L * BLOCK);
    }

    @Test
    void a_cursor_opened_on_an_empty_stream_misses_no_bytes() {
        stream.enableBacklog();
        ReplicationStream.Cursor patient = stream.cursorAt(1);
        append(5 * BLOCK);
        assertThat(drain(patient)).isEqualTo(expected(1, 5L * BLOCK));
        patient.close();
    }

    @Test
    void a_cursor_outside_the_backlog_range_is_rejected() {
        stream.enableBacklog();
        append(4 * BLOCK);
        long first = stream.range().orElseThrow().firstOffset();
        assertThat(first).isGreaterThan(1);
        assertThatThrownBy(() -> stream.cursorAt(first - 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> stream.cursorAt(stream.offset() + 2)).isInstanceOf(IllegalArgumentException.class);
        stream.cursorAt(first).close();
        stream.cursorAt(stream.offset() + 1).close();
    }

    @Test
    void a_reduced_backlog_is_trimmed_incrementally() {
        stream.capacity(1000L * BLOCK);
        stream.enableBacklog();
        for (int i = 0; i < 1000; i++) {
            append(BLOCK);
        }
        stream.capacity(BLOCK);
        long afterOne = stream.range().orElseThrow().firstOffset();
        assertThat(afterOne).isBetween(2L * BLOCK, 900L * BLOCK);
        stream.capacity(BLOCK);
        assertThat(stream.range().orElseThrow().firstOffset()).isGreaterThan(afterOne);
    }

    @Test
    void the_stream_restarts_at_the_given_offset() {
        stream.enableBacklog();
        append(100);
        stream.restartAt(5000);
        assertThat(stream.range()).contains(new BacklogRange(5001, 5000));
        append(10);
        ReplicationStream.Cursor cursor = stream.cursorAt(5001);
        assertThat(drain(cursor)).isEqualTo(expected(5001, 5010));
        cursor.close();
    }

    @Test
    void a_slice_stays_valid_after_its_block_is_trimmed() {
        stream.enableBacklog();
        append(BLOCK);
        ReplicationStream.Cursor cursor = stream.cursorAt(1);
        ByteBuf slice = Objects.requireNonNull(cursor.next());
        cursor.close();
        append(5 * BLOCK);
        assertThat(stream.range().orElseThrow().firstOffset()).isGreaterThan(BLOCK);
        byte[] bytes = new byte[BLOCK];
        slice.readBytes(bytes);
        assertThat(bytes).isEqualTo(expected(1, BLOCK));
        slice.release();
    }

    @Test
    void many_readers_at_random_offsets_all_read_what_was_written() {
        long seed = TestSeed.next();
        SplittableRandom random = new SplittableRandom(seed);
        stream.capacity(3L * BLOCK);
        stream.enableBacklog();
        List<ReplicationStream.Cursor> cursors = new ArrayList<>();
        for (int round = 0; round < 500; round++) {
            append(1 + random.nextInt(BLOCK));
            if (random.nextInt(3) == 0) {
                BacklogRange range = stream.range().orElseThrow();
                cursors.add(stream.cursorAt(random.nextLong(range.firstOffset(), range.endOffset() + 2)));
            }
            for (ReplicationStream.Cursor cursor : List.copyOf(cursors)) {
                long from = cursor.nextOffset();
                if (random.nextInt(4) == 0) {
                    assertThat(Arrays.equals(drain(cursor), expected(from, stream.offset())))
                            .as("seed %d", seed)
                            .isTrue();
                } else if (random.nextInt(10) == 0) {
                    cursor.close();
                    cursors.remove(cursor);
                }
            }
        }
        cursors.forEach(ReplicationStream.Cursor::close);
    }
}
