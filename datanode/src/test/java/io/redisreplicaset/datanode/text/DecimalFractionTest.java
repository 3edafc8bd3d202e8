package io.redisreplicaset.datanode.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DecimalFractionTest {
    private static @Nullable BigDecimal parse(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        return DecimalFraction.parse(bytes, bytes.length);
    }

    private static String render(String number) {
        return new String(DecimalFraction.render(new BigDecimal(number)), StandardCharsets.US_ASCII);
    }

    @ParameterizedTest
    @CsvSource({
        "0,0",
        "-0,0",
        "1,1",
        "+1.50,1.5",
        ".5,0.5",
        "5.,5",
        "1e3,1000",
        "1E-3,0.001",
        "-200,-200",
        "3.0e3,3000",
        "9223372036854775808,9223372036854775808",
        "0.1000000000000000055511151231257827,0.10000000000000001"
    })
    void parses_a_number_and_renders_it_in_plain_notation(String text, String plain) {
        BigDecimal number = Objects.requireNonNull(parse(text));

        assertThat(new String(DecimalFraction.render(number), StandardCharsets.US_ASCII))
                .isEqualTo(plain);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", " 1", "1 ", "\t1", "1\n", "a", "1.2.3", "1,5", "--1", "1e", "e1", ".", "inf", "nan", "1_000"
            })
    void rejects_malformed_numbers(String text) {
        assertThat(parse(text)).isNull();
    }

    @Test
    void rejects_numbers_outside_the_long_double_range() {
        assertThat(parse("1e4932")).isNotNull();
        assertThat(parse("1.2e4932")).isNull();
        assertThat(parse("-1.2e4932")).isNull();
        assertThat(parse("1e4933")).isNull();
        assertThat(parse("1e999999999")).isNull();
        assertThat(parse("1e-999999999")).isNull();
        assertThat(parse("0e999999999")).isEqualTo(BigDecimal.ZERO);
    }

    @Test
    void rejects_overlong_input() {
        assertThat(parse("1".repeat(4000))).isNotNull();
        assertThat(parse("1".repeat(6000))).isNull();
        assertThat(parse("0." + "1".repeat(6000))).isNull();
    }

    @Test
    void does_not_read_past_the_given_length() {
        byte[] bytes = "1.59".getBytes(StandardCharsets.US_ASCII);

        assertThat(DecimalFraction.parse(bytes, 3)).isEqualByComparingTo("1.5");
    }

    @Test
    void rounds_to_seventeen_decimal_places() {
        assertThat(render("0.123456789012345674999")).isEqualTo("0.12345678901234567");
        assertThat(render("0.123456789012345675001")).isEqualTo("0.12345678901234568");
        assertThat(render("0.000000000000000001")).isEqualTo("0");
        assertThat(render("-0.000000000000000001")).isEqualTo("0");
    }

    @Test
    void renders_without_an_exponent_or_trailing_zeros() {
        assertThat(render("1E+20")).isEqualTo("100000000000000000000");
        assertThat(render("1.500")).isEqualTo("1.5");
        assertThat(render("100")).isEqualTo("100");
        assertThat(render("0.00")).isEqualTo("0");
    }

    @Test
    void recognizes_the_spellings_of_infinity() {
        for (String word : new String[] {"inf", "+inf", "-inf", "Infinity", "-INFINITY"}) {
            byte[] bytes = word.getBytes(StandardCharsets.US_ASCII);
            assertThat(DecimalFraction.isInfinite(bytes, bytes.length)).as(word).isTrue();
        }
        for (String word : new String[] {"", "-", "in", "infinit", "1", "nan"}) {
            byte[] bytes = word.getBytes(StandardCharsets.US_ASCII);
            assertThat(DecimalFraction.isInfinite(bytes, bytes.length)).as(word).isFalse();
        }
    }

    @Test
    void detects_a_sum_outside_the_long_double_range() {
        BigDecimal large = Objects.requireNonNull(parse("1e4932"));

        assertThat(DecimalFraction.isInRange(large)).isTrue();
        assertThat(DecimalFraction.isInRange(large.add(large))).isFalse();
        assertThat(DecimalFraction.isInRange(large.add(large).negate())).isFalse();
        assertThat(DecimalFraction.isInRange(BigDecimal.ZERO)).isTrue();
    }
}
