package io.redisreplicaset.datanode.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class CheckedMemoryTest {
    private final CheckedMemory memory = CheckedMemory.reserve();

    @AfterEach
    void close() {
        memory.close();
    }

    @Test
    void a_write_to_a_memory_range_not_declared_for_writing_throws() {
        long at = memory.at(memory.allocate(100));
        memory.putLong(at, 1);
        memory.endCommand();

        assertThatThrownBy(() -> memory.putLong(at, 2)).hasMessageContaining("not announced");
        memory.willWrite(at, 8);
        memory.putLong(at, 2);
        assertThatThrownBy(() -> memory.putLong(at + 1, 2)).hasMessageContaining("not announced");
    }

    @Test
    void refuses_access_outside_of_allocations() {
        int piece = memory.allocate(100);
        long at = memory.at(piece);
        assertThatThrownBy(() -> memory.getLong(at + memory.sizeOf(piece) - 7)).hasMessageContaining("not in a piece");
        memory.free(piece);
        assertThatThrownBy(() -> memory.getByte(at)).hasMessageContaining("not in a piece");
        assertThatThrownBy(() -> memory.willWrite(at, 1)).hasMessageContaining("not in a piece");
    }

    @Test
    void fills_freed_allocations_with_garbage() {
        int piece = memory.allocate(100);
        memory.fill(memory.at(piece), 100, (byte) 1);
        memory.free(piece);
        assertThat(memory.allocate(100)).isEqualTo(piece);
        assertThat(memory.getInt(memory.at(piece))).isEqualTo(0xDBDBDBDB);
    }

    @Test
    void rejects_calls_from_other_threads() {
        assertThat(CompletableFuture.supplyAsync(() -> memory.allocate(10)))
                .failsWithin(java.time.Duration.ofSeconds(10))
                .withThrowableThat()
                .withMessageContaining("does not own the data");
    }
}
