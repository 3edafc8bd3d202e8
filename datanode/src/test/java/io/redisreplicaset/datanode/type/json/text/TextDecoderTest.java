package io.redisreplicaset.datanode.type.json.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Long requests and saved documents arrive in parts, which must not change what is valid.
final class TextDecoderTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"a\":}",
                "{\"x\":1,\"a\" : \n}",
                "{\"a\":1,}",
                "[{\"a\":{} , \t}]",
                "[1,]",
                "[[] , ]",
                "{\"a\":]",
                "{\"a\"}",
                "{,}"
            })
    void a_container_that_ends_too_early_is_refused_wherever_the_text_is_split(String text) {
        assertVerdictForEachSplit(text, false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"a\": {} ,\"b\":[ ] }", "{\"a:\":\",}\",\",\":[\": ]\"]}", "[1, [], -0.5e1 ]"})
    void valid_text_is_accepted_wherever_it_is_split(String text) {
        assertVerdictForEachSplit(text, true);
    }

    private static void assertVerdictForEachSplit(String text, boolean isValid) {
        byte[] bytes = text.getBytes(UTF_8);
        for (int first = 0; first <= bytes.length; first++) {
            for (int second = first; second <= bytes.length; second++) {
                assertThat(isAccepted(bytes, first, second))
                        .as("split at %d and %d", first, second)
                        .isEqualTo(isValid);
            }
        }
    }

    private static boolean isAccepted(byte[] text, int firstSplit, int secondSplit) {
        TextDecoder decoder = TextDecoder.ofRequest(JsonSink.discarding(), text.length);
        try {
            decoder.feed(text, 0, firstSplit);
            decoder.feed(text, firstSplit, secondSplit - firstSplit);
            decoder.feed(text, secondSplit, text.length - secondSplit);
            decoder.finish();
            return true;
        } catch (InvalidJsonException _) {
            return false;
        }
    }
}
