package io.redisreplicaset.datanode.command.family.bits;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.family.bits.BitField.Overflow;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class BitFieldTest {
    @Test
    void a_written_field_reads_back_and_leaves_other_bits_unchanged() {
        Random random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            boolean isSigned = random.nextBoolean();
            BitField field = new BitField(isSigned, 1 + random.nextInt(isSigned ? 64 : 63));
            int first = random.nextInt(8);
            long number =
                    isSigned ? random.nextLong() >> (64 - field.bits()) : random.nextLong() >>> (64 - field.bits());
            byte[] window = new byte[9];
            random.nextBytes(window);
            byte[] before = window.clone();

            field.write(window, first, number);

            assertThat(field.read(window, first)).isEqualTo(number);
            for (int bit = 0; bit < 72; bit++) {
                if (bit < first || bit >= first + field.bits()) {
                    assertThat(window[bit / 8] >> (7 - bit % 8) & 1).isEqualTo(before[bit / 8] >> (7 - bit % 8) & 1);
                }
            }
        }
    }

    @Test
    void increments_follow_the_wrap_sat_and_fail_overflow_modes() {
        for (int bits = 1; bits <= 5; bits++) {
            checkAll(new BitField(false, bits), 0, (1 << bits) - 1);
            checkAll(new BitField(true, bits), -(1 << (bits - 1)), (1 << (bits - 1)) - 1);
        }
    }

    private static void checkAll(BitField field, int min, int max) {
        int numbers = max - min + 1;
        for (int number = min; number <= max; number++) {
            for (int added = -40; added <= 40; added++) {
                int sum = number + added;
                boolean fits = sum >= min && sum <= max;
                long wrapped = (long) min + Math.floorMod(sum - min, numbers);

                assertThat(field.sum(number, added, Overflow.WRAP)).isEqualTo(wrapped);
                assertThat(field.sum(number, added, Overflow.SAT)).isEqualTo(Math.clamp(sum, min, max));
                assertThat(field.sum(number, added, Overflow.FAIL)).isEqualTo(fits ? (Long) (long) sum : null);
            }
        }
    }

    @Test
    void overflow_is_handled_for_i64_and_u63() {
        BitField signed = new BitField(true, 64);
        assertThat(signed.sum(Long.MAX_VALUE, 1, Overflow.WRAP)).isEqualTo(Long.MIN_VALUE);
        assertThat(signed.sum(Long.MAX_VALUE, 1, Overflow.SAT)).isEqualTo(Long.MAX_VALUE);
        assertThat(signed.sum(Long.MIN_VALUE, -1, Overflow.SAT)).isEqualTo(Long.MIN_VALUE);
        assertThat(signed.sum(Long.MIN_VALUE, Long.MAX_VALUE, Overflow.FAIL)).isEqualTo(-1);
        BitField unsigned = new BitField(false, 63);
        assertThat(unsigned.sum(Long.MAX_VALUE, 1, Overflow.WRAP)).isZero();
        assertThat(unsigned.sum(Long.MAX_VALUE, Long.MAX_VALUE, Overflow.SAT)).isEqualTo(Long.MAX_VALUE);
        assertThat(unsigned.sum(5, Long.MIN_VALUE, Overflow.SAT)).isZero();
        assertThat(new BitField(false, 8).sum(5, Long.MIN_VALUE, Overflow.WRAP)).isEqualTo(5);
    }

    @Test
    void a_negative_value_in_an_unsigned_field_is_treated_as_overflow_above_the_maximum() {
        BitField field = new BitField(false, 8);
        assertThat(field.sum(-1, 0, Overflow.WRAP)).isEqualTo(255);
        assertThat(field.sum(-1, 0, Overflow.SAT)).isEqualTo(255);
        assertThat(field.sum(-1, 0, Overflow.FAIL)).isNull();
    }
}
