package io.redisreplicaset.datanode.command.family.hyperloglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.text.DecimalText;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class HyperLogLogTest {
    private static final int MAX_SPARSE_BYTES = 3000;

    private final HyperLogLog counted = empty();

    private static HyperLogLog empty() {
        HyperLogLog counted = new HyperLogLog();
        counted.clear();
        return counted;
    }

    private static byte[] registers(HyperLogLog counted) {
        byte[] values = new byte[HyperLogLog.REGISTERS];
        counted.mergeInto(values);
        return values;
    }

    @Test
    void an_empty_hyperloglog_is_a_header_and_one_run_of_zeros() {
        assertThat(Arrays.copyOf(counted.bytes(), counted.length()))
                .containsExactly('H', 'Y', 'L', 'L', 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0x7f, 0xff);
        assertThat(counted.hasEstimate()).isTrue();
        assertThat(counted.estimate()).isZero();
    }

    @Test
    void sparse_and_dense_registers_match_a_reference_array() {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            HyperLogLog sparse = empty();
            HyperLogLog dense = empty();
            dense.makeDense();
            byte[] expected = new byte[HyperLogLog.REGISTERS];
            // A small range updates adjacent registers repeatedly, which splits and merges sparse runs.
            int range = seed % 2 == 0 ? 40 : HyperLogLog.REGISTERS;
            for (int i = 0; i < 500; i++) {
                int register =
                        seed % 3 == 0 ? HyperLogLog.REGISTERS - 1 - random.nextInt(range) : random.nextInt(range);
                int value = 1 + random.nextInt(3 + seed);
                boolean isRaised = value > expected[register];
                expected[register] = (byte) Math.max(expected[register], value);

                assertThat(sparse.raise(register, value, MAX_SPARSE_BYTES)).isEqualTo(isRaised);
                assertThat(dense.raise(register, value, MAX_SPARSE_BYTES)).isEqualTo(isRaised);
            }

            assertThat(sparse.isDense()).as("seed %d", seed).isFalse();
            assertThat(registers(sparse)).as("seed %d", seed).isEqualTo(expected);
            assertThat(registers(dense)).as("seed %d", seed).isEqualTo(expected);
            assertThat(sparse.recomputeEstimate()).isEqualTo(dense.recomputeEstimate());
        }
    }

    @Test
    void converts_to_dense_above_the_sparse_size_limit() {
        assertThat(counted.raise(100, 1, 20)).isTrue();
        assertThat(counted.isDense()).isTrue();
        assertThat(counted.length()).isEqualTo(HyperLogLog.DENSE_BYTES);
        assertThat(registers(counted)[100]).isEqualTo((byte) 1);
    }

    @Test
    void converts_to_dense_when_a_register_exceeds_32() {
        assertThat(counted.raise(7, 32, MAX_SPARSE_BYTES)).isTrue();
        assertThat(counted.isDense()).isFalse();
        assertThat(counted.raise(7, 33, MAX_SPARSE_BYTES)).isTrue();
        assertThat(counted.isDense()).isTrue();
        assertThat(registers(counted)[7]).isEqualTo((byte) 33);
    }

    @Test
    void estimates_cardinality_within_three_percent() {
        for (int i = 0; i < 50_000; i++) {
            byte[] element = DecimalText.bytes(i);
            counted.add(element, 0, element.length, MAX_SPARSE_BYTES);
            counted.add(element, 0, element.length, MAX_SPARSE_BYTES);
        }
        counted.invalidateEstimate();
        assertThat(counted.hasEstimate()).isFalse();

        assertThat(counted.recomputeEstimate()).isBetween(48_500L, 51_500L);
        assertThat(counted.hasEstimate()).isTrue();
        assertThat(counted.estimate()).isEqualTo(counted.recomputeEstimate());
    }

    @Test
    void the_reported_dirty_range_covers_every_changed_byte() {
        Random random = new Random(4);
        for (int i = 0; i < 2000; i++) {
            byte[] before = counted.bytes().clone();
            int length = counted.length();
            boolean wasDense = counted.isDense();
            counted.fill(length);

            counted.raise(random.nextInt(300), 1 + random.nextInt(20), 400);

            assertThat(counted.changedTo()).isLessThanOrEqualTo(counted.length());
            if (counted.length() == length && counted.isDense() == wasDense) {
                for (int at = 0; at < length; at++) {
                    if (counted.bytes()[at] != before[at]) {
                        assertThat(at).isBetween(counted.changedFrom(), counted.changedTo() - 1);
                    }
                }
            }
        }
    }

    @Test
    void rejects_a_sparse_encoding_with_too_few_registers() {
        counted.fill(counted.length() - 2);
        assertThatThrownBy(() -> counted.raise(5, 1, MAX_SPARSE_BYTES)).isInstanceOf(ErrorReply.class);
        assertThatThrownBy(() -> registers(counted)).isInstanceOf(ErrorReply.class);
        assertThatThrownBy(counted::makeDense).isInstanceOf(ErrorReply.class);
    }

    @Test
    void corrupt_input_fails_only_with_invalidobj() {
        Random random = new Random(5);
        for (int i = 0; i < 2000; i++) {
            HyperLogLog damaged = empty();
            int length = HyperLogLog.HEADER_BYTES + random.nextInt(i % 10 == 0 ? 2 * HyperLogLog.REGISTERS : 300);
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            System.arraycopy(bytes, 0, damaged.bytes(), 0, length);
            damaged.bytes()[HyperLogLog.ENCODING_AT] = 1;
            damaged.fill(length);
            try {
                for (int j = 0; j < 5; j++) {
                    damaged.raise(random.nextInt(HyperLogLog.REGISTERS), 1 + random.nextInt(40), MAX_SPARSE_BYTES);
                }
                damaged.runs();
                damaged.recomputeEstimate();
            } catch (ErrorReply refused) {
                assertThat(refused.text()).startsWith("INVALIDOBJ");
            }
        }
    }
}
