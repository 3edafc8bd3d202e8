package io.redisreplicaset.datanode.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class FloatTextTest {
    /// Each line holds a score as a client sends it, followed by Redis's reply when that score is read back.
    private static List<String> answersOfRedis() throws IOException {
        try (InputStream in = Objects.requireNonNull(FloatTextTest.class.getResourceAsStream("/text/floats.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    @Test
    void numbers_are_parsed_and_formatted_as_redis_does() throws IOException {
        List<String> lines = answersOfRedis();
        assertThat(lines).hasSizeGreaterThan(200);
        for (String line : lines) {
            byte[] bytes = line.getBytes(StandardCharsets.US_ASCII);
            List<byte[]> words = QuotedWords.split(bytes, 0, bytes.length);
            double number = FloatText.parse(words.getFirst());

            if (words.size() == 1) {
                assertThat(number).as(line).isNaN();
            } else {
                assertThat(number).as(line).isNotNaN();
                assertThat(FloatText.text(number))
                        .as(line)
                        .isEqualTo(new String(words.get(1), StandardCharsets.US_ASCII));
            }
        }
    }

    @Test
    void parses_a_number_from_a_buffer_slice() {
        byte[] bytes = "91.59".getBytes(StandardCharsets.US_ASCII);

        assertThat(FloatText.parse(bytes, 1, 3)).isEqualTo(1.5);
    }

    @Test
    void random_decimals_parse_to_the_same_double_as_in_java() {
        Random random = new Random(1);
        for (int i = 0; i < 5000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(1, 20), 0, 10).forEach(text::append);
            text.insert(random.nextInt(text.length() + 1), '.').insert(0, i % 2 == 0 ? "-" : "");

            assertThat(Double.valueOf(FloatText.parse(Ascii.bytes(text.toString()))))
                    .as("%s", text)
                    .isEqualTo(Double.valueOf(text.toString()));
        }
    }

    @Test
    void every_double_parses_back_from_its_text() {
        new Random(1)
                .longs(5000)
                .mapToDouble(Double::longBitsToDouble)
                .filter(Double::isFinite)
                .forEach(number ->
                        assertThat(FloatText.parse(FloatText.bytes(number))).isEqualTo(number));
    }
}
