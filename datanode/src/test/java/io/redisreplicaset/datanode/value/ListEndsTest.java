package io.redisreplicaset.datanode.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.SnapshotView;
import io.redisreplicaset.datanode.structure.KeyHash;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the memory cost of pushing at the head and at the tail of a list.
@ParameterizedClass
@ValueSource(booleans = {true, false})
final class ListEndsTest {
    /// A 64-byte element takes 67 bytes in a listpack, so 122 elements fill 8 KiB.
    private static final byte[] ELEMENT = new byte[64];

    private static final int ELEMENTS_PER_LISTPACK = 122;
    private static final int LISTPACK_BYTES = 8192;

    private final Memory memory = CheckedMemory.reserve();
    private final EncodingLimits limits = new EncodingLimits();
    private final ListValue list = ListValue.create(new ValueParts(memory, new KeyHash(1, 2), limits));
    private final boolean isAtHead;

    ListEndsTest(boolean isAtHead) {
        this.isAtHead = isAtHead;
    }

    @AfterEach
    void close() {
        memory.close();
    }

    private void push(int count, byte[] element) {
        for (int i = 0; i < count; i++) {
            list.insert(isAtHead ? 0 : list.size(), element, 0, element.length);
            memory.endCommand();
        }
    }

    @Test
    void pushes_fill_the_end_listpack_of_a_long_list_without_reallocating() {
        push(20 * ELEMENTS_PER_LISTPACK + 1, ELEMENT);
        long before = memory.usedBytes();

        push(ELEMENTS_PER_LISTPACK - 1, ELEMENT);

        assertThat(memory.usedBytes()).isEqualTo(before);
    }

    @Test
    void a_list_of_few_listpacks_preallocates_nothing() {
        push(3 * ELEMENTS_PER_LISTPACK + 1, ELEMENT);

        assertThat(memory.usedBytes()).isLessThan(3 * LISTPACK_BYTES + 1024);
    }

    @Test
    void a_partly_filled_listpack_frees_its_spare_capacity_when_the_next_listpack_is_started() {
        push(20 * ELEMENTS_PER_LISTPACK + 1, ELEMENT);

        push(1, new byte[LISTPACK_BYTES - 20]);

        assertThat(memory.usedBytes()).isLessThan(21 * LISTPACK_BYTES + 1024);
    }

    @Test
    void preallocation_does_not_skew_the_memory_estimate() {
        push(20 * ELEMENTS_PER_LISTPACK + 5, ELEMENT);

        assertThat(list.bytes(5)).isCloseTo(memory.usedBytes(), withinPercentage(10));
    }

    @Test
    void a_snapshot_does_not_see_later_pushes_into_preallocated_space() {
        push(20 * ELEMENTS_PER_LISTPACK + 5, ELEMENT);
        SnapshotView snapshot = memory.beginSnapshot(1 << 20);

        push(ELEMENTS_PER_LISTPACK, ValueTrial.bytes("later"));
        list.remove(0, 1);

        List<byte[]> seen = new ArrayList<>();
        for (ElementIterator iterator = ElementIterator.of(snapshot, list.encoding(), list.root()); iterator.next(); ) {
            seen.add(iterator.element());
        }
        assertThat(seen).hasSize(20 * ELEMENTS_PER_LISTPACK + 5).containsOnly(ELEMENT);
    }

    @Test
    void every_element_is_found_by_its_index_in_a_tree_of_three_levels() {
        limits.lists(3);
        List<String> pushed = new ArrayList<>();
        for (int i = 0; i < 3000; i++) {
            pushed.add(i + "-".repeat(i % 23));
            push(1, ValueTrial.bytes(pushed.getLast()));
        }

        List<String> found = new ArrayList<>();
        for (long index = 0; index < list.size(); index++) {
            found.add(ValueTrial.text(list.get(index)));
        }

        assertThat(found).isEqualTo(isAtHead ? pushed.reversed() : pushed);
    }
}
