package io.redisreplicaset.datanode.type.json.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.type.json.text.FloatPrecision;
import io.redisreplicaset.datanode.type.json.text.InvalidJsonException;
import io.redisreplicaset.testing.TestSeed;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Parses text and prints it again. The expected results are RedisJSON 8.8's.
final class JsonTextTest {
    private final Documents store = new Documents();
    private final Random random = new Random(TestSeed.next());

    @AfterEach
    void checkForLeaks() {
        store.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    3.00                     | 3.0
                    1E2                      | 100.0
                    -0                       | -0.0
                    [-0,0,-0.0,0e0]          | [-0.0,0,-0.0,0.0]
                    1e15                     | 1000000000000000.0
                    1e16                     | 1e16
                    123456789012345678e0     | 1.2345678901234568e17
                    0.00001                  | 0.00001
                    0.0000015                | 1.5e-6
                    1e23                     | 1e23
                    4.9e-324                 | 5e-324
                    1e-400                   | 0.0
                    214748364.8              | 214748364.8
                    -9223372036854775808     | -9223372036854775808
                    -9223372036854775809     | -9.223372036854776e18
                    9223372036854775808      | 9223372036854775808
                    18446744073709551615     | 18446744073709551615
                    18446744073709551616     | 1.8446744073709552e19
                    {"a":1,"b":2,"a":[3]}    | {"a":[3],"b":2}
                    "\\u00e9\\/\\u001F\\b"   | "é/\\u001f\\b"
                    {"\\ud83d\\ude00":"\\uD83D\\uDE00"} | {"😀":"😀"}
                    {"😀é":"😀","\\u0000":1,"":2} | {"😀é":"😀","\\u0000":1,"":2}
                    """)
    void values_print_in_the_canonical_form(String text, String printed) {
        assertThat(store.reprint(text)).isEqualTo(printed);
        assertThat(store.reprint(" \t\r\n" + text + " \t\r\n")).isEqualTo(printed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "1 2",
                "{}{}",
                "[]]",
                "1,",
                "[1,]",
                "[,1]",
                "{\"a\":1,}",
                "{a:1}",
                "{\"a\"}",
                "{\"a\":}",
                "[1}",
                "'a'",
                "\"a",
                "tru",
                "truex",
                "NaN",
                "Infinity",
                "-Infinity",
                "01",
                "-01",
                "-",
                "[-]",
                "+1",
                ".5",
                "-.5",
                "1.",
                "[1.]",
                "1.e1",
                "1e",
                "1e+",
                "[1e]",
                "0x1",
                "1e400",
                "1x",
                "[1]//",
                "/**/1",
                "#\n1",
                "\"\\x\"",
                "\"\\u12\"",
                "\"\n\"",
                "\"\\ud800\"",
                "\"\\udc00\\ud800\"",
                "{\"\\ud800\":1}",
                "\uFEFF1",
                "1\0",
                "\0001",
                "\f1",
                "\"\\'\""
            })
    void malformed_text_is_refused(String text) {
        assertThatThrownBy(() -> store.input(text)).isInstanceOf(InvalidJsonException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a         | expected value at line 1 column 1
            [1        | EOF while parsing a list at line 1 column 2
            {         | EOF while parsing an object at line 1 column 1
            {a:1}     | key must be a string at line 1 column 2
            [1 2]     | expected `,` or `]` at line 1 column 4
            {"a" 1}   | expected `:` at line 1 column 6
            {"a":1 2} | expected `,` or `}` at line 1 column 8
            {"a":1,}  | trailing comma at line 1 column 8
            [1, ]     | trailing comma at line 1 column 5
            [1.]      | invalid number at line 1 column 4
            {"a":]    | expected value at line 1 column 6
            [1,}      | expected value at line 1 column 4
            \uFEFF{}  | expected value at line 1 column 1
            01        | invalid number at line 1 column 2
            1e400     | number out of range at line 1 column 5
            1 2       | trailing characters at line 1 column 3
            "\\x"     | invalid escape at line 1 column 3
            """)
    void an_error_has_the_reason_and_the_position(String text, String message) {
        assertThatThrownBy(() -> store.input(text)).hasMessage(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"80", "c0af", "c3", "e080af", "eda080", "f08080af", "f4908080", "ff"})
    void malformed_utf8_is_refused(String hex) {
        byte[] text = HexFormat.of().parseHex("22" + hex + "22");

        assertThatThrownBy(() -> store.input(text)).hasMessageContaining("utf-8");
    }

    @Test
    void text_may_have_128_levels() {
        String deepest = "[".repeat(128) + "]".repeat(128);

        assertThat(store.reprint(deepest)).isEqualTo(deepest);
        assertThatThrownBy(() -> store.input("[" + deepest + "]")).hasMessageStartingWith("recursion limit exceeded");
    }

    @Test
    void an_endless_number_is_refused_before_it_fills_the_heap() {
        assertThatThrownBy(() -> store.input("0." + "1".repeat(100_000))).hasMessageContaining("digits");
    }

    @Test
    void every_double_is_restored_from_its_text() {
        for (int i = 0; i < 20_000; i++) {
            double value = i % 2 == 0
                    ? Double.longBitsToDouble(random.nextLong())
                    : (random.nextInt() >> random.nextInt(32)) / Math.pow(10, random.nextInt(12));
            if (Double.isFinite(value)) {
                String text = JsonNode.of(value).toString();
                assertThat(text).isEqualTo(DocumentModel.numberText(value));
                assertThat(store.input(text).node().doubleValue()).isEqualTo(value);
            }
        }
    }

    @Test
    void long_strings_and_names_survive_a_split_within_any_character() {
        String written = "\\ud83d\\ude00é\\\\\\\"😀\\u20ac".repeat(2000);
        String printed = "😀é\\\\\\\"😀€".repeat(2000);
        for (int shift = 0; shift < 28; shift++) {
            String form = "{\"" + "x".repeat(shift) + "#\":[\"#\",1]}";
            assertThat(store.reprint(form.replace("#", written))).isEqualTo(form.replace("#", printed));
        }
    }

    @Test
    void a_duplicate_replaces_a_member_of_any_size() {
        String large = "\"" + "x".repeat(9000) + "\"";
        String many = IntStream.range(0, 200).mapToObj(i -> ",\"k" + i + "\":0").collect(Collectors.joining());

        assertThat(store.reprint("{\"a\":" + large + ",\"a\":1}")).isEqualTo("{\"a\":1}");
        assertThat(store.reprint("{" + large + ":1,\"b\":2," + large + ":3}")).isEqualTo("{" + large + ":3,\"b\":2}");
        assertThat(store.reprint("{\"a\":" + large + many + ",\"a\":1}")).isEqualTo("{\"a\":1" + many + "}");
    }

    @Test
    void fpha_rounds_the_numbers_with_which_an_array_starts() {
        assertThat(round("{\"a\":[0.123456789,2,\"x\",0.1],\"b\":0.1}", FloatPrecision.FP16))
                .isEqualTo("{\"a\":[0.1235,2.0,\"x\",0.1],\"b\":0.1}");
        assertThat(round("[[3.14159],0.1]", FloatPrecision.BF16)).isEqualTo("[[3.14],0.1]");
        assertThat(round("[0.123456789]", FloatPrecision.FP32)).isEqualTo("[0.12345679]");
        assertThatThrownBy(() -> round("[70000]", FloatPrecision.FP16))
                .hasMessage("value out of range for F16 at line 1 column 7");
    }

    private String round(String text, FloatPrecision precision) {
        ByteBuffer bytes = ByteBuffer.wrap(DocumentModel.bytes(text));
        return new JsonReader()
                .read(store.parts, bytes, precision, _ -> {})
                .node()
                .toString();
    }
}
