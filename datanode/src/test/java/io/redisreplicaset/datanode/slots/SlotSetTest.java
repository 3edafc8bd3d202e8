package io.redisreplicaset.datanode.slots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SlotSetTest {
    @Test
    void set_operations_agree_with_a_bitmap() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 500; i++) {
            SlotSet one = randomSet(random);
            SlotSet other = randomSet(random);
            BitSet union = one.toBitSet();
            union.or(other.toBitSet());
            BitSet common = one.toBitSet();
            common.and(other.toBitSet());
            int slot = random.nextInt(HashSlot.COUNT);

            assertThat(one.union(other).toBitSet()).isEqualTo(union);
            assertThat(one.intersection(other).toBitSet()).isEqualTo(common);
            assertThat(one.minus(other).size()).isEqualTo(one.size() - common.cardinality());
            assertThat(one.union(other).contains(slot)).isEqualTo(union.get(slot));
            assertThat(SlotSet.parse(one.toString())).isEqualTo(one);
        }
    }

    private static SlotSet randomSet(SplittableRandom random) {
        return new SlotSet(random.ints(random.nextInt(12), 0, 16)
                .mapToObj(block -> new SlotSet.Range(block * 1024, block * 1024 + 1023 - random.nextInt(2)))
                .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5-4", "16384", "-1", "1,", "1-2-3", "x"})
    void malformed_slots_are_refused(String text) {
        assertThatThrownBy(() -> SlotSet.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("expected");
    }
}
