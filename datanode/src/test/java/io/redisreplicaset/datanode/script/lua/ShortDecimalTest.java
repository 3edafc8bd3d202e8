package io.redisreplicaset.datanode.script.lua;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ShortDecimalTest {
    private static @Nullable LuaNumber parse(String text) {
        return ShortDecimal.parse(LuaString.of("x" + text + "9").bytes(), 1, text.length() + 1);
    }

    @Test
    void random_decimals_of_up_to_15_digits_parse_and_format_without_loss() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            long unscaled = (random.nextLong() % 1_000_000_000_000_000L) >> random.nextInt(50);
            String text = BigDecimal.valueOf(unscaled, random.nextInt(15))
                    .stripTrailingZeros()
                    .toPlainString();
            double number = Double.parseDouble(text);

            assertThat(Objects.requireNonNull(parse(text), text).value()).isEqualTo(number);
            assertThat(ShortDecimal.format(number, 15)).isEqualTo(Math.abs(number) < 1e-4 ? null : text);
        }
    }

    @Test
    void keeps_the_sign_of_zero() {
        assertThat(1 / Objects.requireNonNull(parse("-0")).value()).isNegative();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", ".", "1.2.3", "1e5", "0x10", " 1", "1-", "9007199254740993"})
    void rejects_text_that_is_not_a_short_decimal(String text) {
        assertThat(parse(text)).isNull();
    }

    @ParameterizedTest
    @CsvSource({"1000, 3", "1.25, 2", "0.1, 17", "0.30000000000000004, 14"})
    void format_returns_null_for_a_number_that_needs_rounding_or_an_exponent(double number, int precision) {
        assertThat(ShortDecimal.format(number, precision)).isNull();
    }
}
