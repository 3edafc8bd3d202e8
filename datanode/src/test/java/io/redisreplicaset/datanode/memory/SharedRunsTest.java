package io.redisreplicaset.datanode.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SharedRunsTest {

    private static final int BYTES = 2 << 20;

    @AutoClose
    private final Memory memory = Memory.reserve(64 << 20);

    @Test
    void a_snapshot_does_not_hold_a_buffer_that_no_key_owned_at_its_start() {
        SharedBytes buffer = memory.allocateDetached(BYTES);
        memory.beginSnapshot(BYTES / 2);

        assertThat(bytesFreedBy(buffer)).isEqualTo(BYTES);
        assertThat(memory.heldBySnapshot()).isZero();
        assertThat(memory.hasSnapshot()).isTrue();
    }

    @Test
    void a_snapshot_does_not_hold_a_value_that_was_deleted_before_its_start() {
        int value = memory.allocateString(BYTES);
        SharedBytes reply = memory.share(value, BYTES);
        memory.free(value);
        memory.beginSnapshot(BYTES / 2);

        assertThat(bytesFreedBy(reply)).isEqualTo(BYTES);
        assertThat(memory.hasSnapshot()).isTrue();
    }

    @Test
    void a_value_that_arrived_during_one_snapshot_is_held_by_the_next() {
        SharedBytes upload = memory.allocateDetached(BYTES);
        memory.beginSnapshot(2 * BYTES);
        int value = memory.adopt(upload);
        memory.endSnapshot();
        memory.beginSnapshot(2 * BYTES);
        memory.free(value);

        assertThat(bytesFreedBy(upload)).isZero();
        assertThat(memory.heldBySnapshot()).isEqualTo(BYTES);
    }

    private long bytesFreedBy(SharedBytes bytes) {
        long before = memory.takenBytes();
        bytes.release();
        memory.freeReleased();
        return before - memory.takenBytes();
    }
}
