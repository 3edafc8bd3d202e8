package io.redisreplicaset.datanode.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RequestTest {
    private static Request parsed(String text) {
        byte[] buffer = text.getBytes(StandardCharsets.ISO_8859_1);
        RequestParser parser = new RequestParser();
        assertThat(parser.parse(buffer, 0, buffer.length)).isTrue();
        return parser.request();
    }

    @Test
    void keyword_matching_is_case_insensitive() {
        Request request = Request.of("SeT", "keepttl", "NX ", "N");

        assertThat(request.is(0, "set")).isTrue();
        assertThat(request.is(1, "keepttl")).isTrue();
        assertThat(request.is(2, "nx")).isFalse();
        assertThat(request.is(3, "nx")).isFalse();
    }

    @Test
    void case_folding_applies_only_to_letters() {
        Request request = Request.of("@", "[");

        assertThat(request.is(0, "`")).isFalse();
        assertThat(request.is(1, "{")).isFalse();
    }

    @Test
    void parses_integer_arguments() {
        Request request = Request.of("-9223372036854775808", "1.0", "");

        assertThat(request.isLong(0)).isTrue();
        assertThat(request.asLong(0)).isEqualTo(Long.MIN_VALUE);
        assertThat(request.isLong(1)).isFalse();
        assertThat(request.isLong(2)).isFalse();
    }

    @Test
    void invalid_utf8_decodes_to_the_replacement_character() {
        Request request = Request.of(new byte[] {'a', (byte) 0xFF});

        assertThat(request.text(0)).isEqualTo("a\uFFFD");
        assertThat(request.bytes(0)).containsExactly('a', 0xFF);
    }

    @Test
    void modifying_a_returned_argument_does_not_change_the_request() {
        Request request = Request.of("abc");

        request.bytes(0)[0] = 'x';

        assertThat(request.text(0)).isEqualTo("abc");
    }

    @Test
    void a_detached_request_is_independent_of_the_input_buffer() {
        byte[] buffer = "*2\r\n$3\r\nGET\r\n$1\r\nk\r\n".getBytes(StandardCharsets.US_ASCII);
        RequestParser parser = new RequestParser();
        parser.parse(buffer, 0, buffer.length);

        Request detached = parser.request().detach();
        java.util.Arrays.fill(buffer, (byte) 'z');
        parser.reset();

        assertThat(detached.count()).isEqualTo(2);
        assertThat(detached.text(0)).isEqualTo("GET");
        assertThat(detached.text(1)).isEqualTo("k");
        assertThat(detached.rawLength()).isZero();
    }

    @Test
    void counts_the_bytes_of_its_arguments() {
        assertThat(Request.of("SET", "key", "value").argumentBytes()).isEqualTo(11);
        assertThat(Request.of(new byte[0][]).argumentBytes()).isZero();
    }

    @Test
    void a_resp_request_is_serialized_unchanged() {
        RespWriter writer = new RespWriter();

        writer.request(parsed("*2\r\n$3\r\nGET\r\n$1\r\nk\r\n"));

        assertThat(new String(writer.toBytes(), StandardCharsets.US_ASCII)).isEqualTo("*2\r\n$3\r\nGET\r\n$1\r\nk\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*2\r.$3\r\nGET\r\n$1\r\nk\r\n",
                "*2\r\n$3\r.GET\r\n$1\r\nk\r\n",
                "*2\r\n$3\r\nGET.\n$1\r\nk\r\n",
                "*2\r\n$3\r\nGET\r.$1\r\nk\r\n",
                "*2\r\n$3\r\nGET\r\n$1\r\nk.."
            })
    void invalid_line_endings_are_normalized_on_serialization(String untidy) {
        RespWriter writer = new RespWriter();

        writer.request(parsed(untidy));

        assertThat(new String(writer.toBytes(), StandardCharsets.US_ASCII)).isEqualTo("*2\r\n$3\r\nGET\r\n$1\r\nk\r\n");
    }

    @Test
    void an_inline_request_is_serialized_as_a_resp_array() {
        RespWriter writer = new RespWriter();

        writer.request(parsed("SET a 'b c'\r\n"));

        assertThat(new String(writer.toBytes(), StandardCharsets.US_ASCII))
                .isEqualTo("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$3\r\nb c\r\n");
    }
}
