package io.redisreplicaset.datanode.structure;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ExtentsTest {
    private static final int ITEMS = 300_000;

    private final Extents extents = new Extents(64, 3);

    @Test
    void a_large_array_grows_incrementally_without_losing_items_or_leaking_memory() {
        try (Memory memory = CheckedMemory.reserve()) {
            long header = memory.at(memory.allocate(extents.headerBytes()));
            long emptyBytes = memory.usedBytes();
            for (int item = 0; item < ITEMS; item++) {
                if (extents.isFirst(item)) {
                    extents.add(memory, header, item);
                    assertThat(memory.usedBytes()).isLessThan(item * 64L + (3 << 20));
                }
                memory.putInt(extents.at(memory, header, item), item);
            }

            memory.beginCompaction(false);
            extents.compact(memory, header, ITEMS);
            IntStream all = IntStream.range(0, ITEMS);
            assertThat(all.filter(item -> memory.getInt(extents.at(memory, header, item)) != item))
                    .isEmpty();

            for (int end = ITEMS; end > 0; end = extents.firstOf(end - 1)) {
                extents.remove(memory, header, extents.firstOf(end - 1));
            }
            assertThat(memory.usedBytes()).isEqualTo(emptyBytes);
        }
    }
}
