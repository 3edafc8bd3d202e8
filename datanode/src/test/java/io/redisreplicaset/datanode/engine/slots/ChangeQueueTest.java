package io.redisreplicaset.datanode.engine.slots;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ChangeQueueTest {
    private final FakeMemory memory = new FakeMemory();
    private final ChangeQueue queue = new ChangeQueue(memory, 1 << 20);
    private final RespWriter expected = new RespWriter();

    private void addFourMegabytes() {
        expected.request(Ascii.bytes("SELECT"), Ascii.bytes("0"));
        for (int i = 0; i < 4000; i++) {
            byte[][] command = {Ascii.bytes("SET"), Ascii.bytes("k" + i), new byte[1000]};
            queue.inDatabase(0).add(command);
            expected.request(command);
        }
    }

    @Test
    void writes_beyond_the_window_wait_in_chunks() {
        addFourMegabytes();
        assertThat(memory.storedBytes).isGreaterThan(2_900_000);
        assertThat(queue.hasSpace()).isTrue();

        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        for (byte[] chunk = queue.poll(); chunk != null; chunk = queue.poll()) {
            sent.writeBytes(chunk);
        }
        assertThat(sent.toByteArray()).isEqualTo(expected.toBytes());
        assertThat(memory.storedBytes).isZero();
    }

    @Test
    void the_queue_is_full_when_chunks_find_no_space() {
        memory.hasChunks = false;
        addFourMegabytes();

        assertThat(queue.hasSpace()).isFalse();
    }

    @Test
    void the_queue_does_not_exceed_its_window_while_memory_is_short() {
        memory.hasHeap = false;
        assertThat(queue.hasSpace()).isTrue();
        addFourMegabytes();

        assertThat(queue.hasSpace()).isFalse();
    }

    private static final class FakeMemory implements BufferMemory {
        private long storedBytes;
        private boolean hasChunks = true;
        private boolean hasHeap = true;

        @Override
        public @Nullable SharedBytes store(byte[] bytes, int offset, int length) {
            if (!hasChunks) {
                return null;
            }
            storedBytes += length;
            ByteBuffer copy = ByteBuffer.allocateDirect(length).put(0, bytes, offset, length);
            return SharedBytes.chunk(copy, () -> storedBytes -= length);
        }

        @Override
        public boolean reserveHeap(long bytes) {
            return hasHeap;
        }
    }
}
