package io.redisreplicaset.datanode.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Malformed requests must be rejected with the messages that Redis 7.0 sends after `ERR Protocol error: `.
final class RequestLimitsTest {
    private final RequestParser parser = new RequestParser();

    private boolean parse(String text) {
        byte[] buffer = text.getBytes(StandardCharsets.ISO_8859_1);
        return parser.parse(buffer, 0, buffer.length);
    }

    private void refuses(String text, String message) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(RespProtocolException.class)
                .hasMessage(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "abc", "+3", "03", "3 ", "-", "1.0", "2147483648", "9223372036854775808"})
    void rejects_an_invalid_multibulk_length(String count) {
        refuses("*" + count + "\r\n", "invalid multibulk length");
    }

    @Test
    void does_not_preallocate_for_the_declared_argument_count() {
        assertThat(parse("*2147483647\r\n$4\r\nPING\r\n")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "abc", "+3", "03", "3 ", "-", "-1", "536870913", "9223372036854775808"})
    void rejects_an_invalid_bulk_length(String length) {
        refuses("*1\r\n$" + length + "\r\n", "invalid bulk length");
    }

    @Test
    void refuses_a_bulk_longer_than_the_limit() {
        parser.limits(1_000_000, true);

        assertThat(parse("*1\r\n$1000000\r\n")).isFalse();
        parser.reset();
        refuses("*1\r\n$1000001\r\n", "invalid bulk length");
    }

    @Test
    void rejects_an_argument_without_a_bulk_header() {
        refuses("*2\r\nGET\r\n", "expected '$', got 'G'");
        parser.reset();
        refuses("*2\r\n$3\r\nGET\r\n:1\r\n", "expected '$', got ':'");
        parser.reset();
        refuses("*2\r\n\r\n", "expected '$', got '\r'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET \"a\r\n", "GET 'a\r\n", "GET \"a\"b\r\n", "GET 'a'b\r\n", "GET \"a\\\"\r\n", "\"\r\n"})
    void rejects_an_inline_request_with_unbalanced_quotes(String line) {
        refuses(line, "unbalanced quotes in request");
    }

    @Test
    void rejects_an_unterminated_inline_request_above_the_limit() {
        assertThat(parse("x".repeat(RespLimits.MAX_LINE_BYTES))).isFalse();
        refuses("x".repeat(RespLimits.MAX_LINE_BYTES + 1), "too big inline request");
    }

    @Test
    void accepts_a_long_inline_request_that_is_terminated() {
        assertThat(parse("PING " + "x".repeat(RespLimits.MAX_LINE_BYTES) + "\r\n"))
                .isTrue();
    }

    @Test
    void rejects_an_overlong_multibulk_header() {
        assertThat(parse("*" + "1".repeat(RespLimits.MAX_LINE_BYTES - 1))).isFalse();
        refuses("*" + "1".repeat(RespLimits.MAX_LINE_BYTES), "too big mbulk count string");
    }

    @Test
    void rejects_an_overlong_bulk_header() {
        String head = "*1\r\n$";

        assertThat(parse(head + "1".repeat(RespLimits.MAX_LINE_BYTES - 1))).isFalse();
        parser.reset();
        refuses(head + "1".repeat(RespLimits.MAX_LINE_BYTES), "too big bulk count string");
    }

    @Test
    void limits_the_request_size_of_an_unauthenticated_client() {
        parser.limits(512L * 1024 * 1024, false);

        assertThat(parse("*10\r\n")).isFalse();
        parser.reset();
        refuses("*11\r\n", "unauthenticated multibulk length");
        parser.reset();
        assertThat(parse("*2\r\n$16384\r\n")).isFalse();
        parser.reset();
        refuses("*2\r\n$16385\r\n", "unauthenticated bulk length");
    }

    @Test
    void authentication_lifts_the_unauthenticated_limits() {
        parser.limits(512L * 1024 * 1024, false);
        parser.limits(512L * 1024 * 1024, true);

        assertThat(parse("*11\r\n$16385\r\n")).isFalse();
    }

    @Test
    void the_invalid_length_error_takes_precedence_over_the_unauthenticated_error() {
        parser.limits(20_000, false);

        refuses("*1\r\n$20001\r\n", "invalid bulk length");
    }
}
