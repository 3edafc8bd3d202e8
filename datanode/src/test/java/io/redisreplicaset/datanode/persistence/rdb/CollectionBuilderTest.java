package io.redisreplicaset.datanode.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.persistence.rdb.RdbVisitor.Kind;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.value.EncodingLimits;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamRestorer;
import io.redisreplicaset.datanode.value.ValueParts;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// When memory runs out while a value is being loaded, the partial value must be freed completely and exactly once.
final class CollectionBuilderTest {
    private static final int LARGE_BYTES = 1 << 20;

    private final CheckedMemory memory = CheckedMemory.reserve(32L << 20);
    private final ValueParts parts = new ValueParts(memory, new KeyHash(1, 2), new EncodingLimits());

    @AfterEach
    void close() {
        memory.close();
    }

    @ParameterizedTest
    @EnumSource
    void leaks_nothing_when_a_value_runs_out_of_memory(Kind kind) {
        long before = memory.usedBytes();
        CollectionBuilder value = CollectionBuilder.of(kind, parts);

        assertThatThrownBy(() -> fill(value, kind)).isInstanceOf(MemoryRefusedException.class);
        value.value().discard();

        assertThat(memory.usedBytes()).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource
    void leaks_nothing_when_loading_a_value_into_nearly_full_memory(Kind kind) {
        int spare = memory.allocate(LARGE_BYTES / 2);
        takeAll();
        memory.free(spare);

        leaks_nothing_when_a_value_runs_out_of_memory(kind);
    }

    @Test
    void leaks_nothing_when_loading_a_stream_into_full_memory() {
        StreamBuilder stream = new StreamBuilder(new StreamRestorer(parts), () -> 0, () -> {});
        int spare = memory.allocate(LARGE_BYTES / 2);
        takeAll();
        memory.free(spare);
        long before =
                memory.usedBytes() - memory.sizeOf(stream.filler().stream().root());

        assertThatThrownBy(() -> {
                    stream.group(new byte[1], StreamId.LAST, true, 0);
                    for (int i = 1; i < LARGE_BYTES; i++) {
                        stream.pending(new StreamId(i, 0), 0, 1);
                        stream.consumer(ByteBuffer.allocate(4).putInt(i).array(), 0, 0);
                        stream.owns(new StreamId(i, 0));
                    }
                })
                .isInstanceOf(MemoryRefusedException.class);
        stream.filler().stream().discard();

        assertThat(memory.usedBytes()).isEqualTo(before);
    }

    private void takeAll() {
        assertThatThrownBy(() -> {
                    while (memory.usedBytes() <= memory.capacity()) {
                        memory.allocate(LARGE_BYTES / 4);
                    }
                })
                .isInstanceOf(MemoryRefusedException.class);
    }

    /// Adds alternating small and large elements, more than fit in memory.
    private static void fill(CollectionBuilder value, Kind kind) {
        ByteBuffer bytes = ByteBuffer.allocate(LARGE_BYTES);
        RdbString element = new RdbString();
        for (int i = 0; i < 100; i++) {
            element.of(bytes.putInt(0, i).array(), 0, i % 2 == 0 ? 50 : LARGE_BYTES);
            value.next(element);
            if (kind == Kind.SORTED_SET) {
                value.score(i);
            }
        }
    }
}
