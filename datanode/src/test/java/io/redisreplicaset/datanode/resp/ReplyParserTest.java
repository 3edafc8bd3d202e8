package io.redisreplicaset.datanode.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests the limits of [ReplyParser]. [RespVectorsTest] covers the parsing of complete replies.
final class ReplyParserTest {
    private final ReplyParser parser = new ReplyParser(200_000);

    private @Nullable RespValue read(String text) {
        feed(text);
        return parser.next();
    }

    private void feed(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        parser.feed(bytes, 0, bytes.length);
    }

    @Test
    void returns_null_before_any_input() {
        assertThat(parser.next()).isNull();
        assertThat(parser.drain()).isEmpty();
    }

    @Test
    void parses_only_the_given_buffer_range() {
        byte[] bytes = "junk+OK\r\njunk".getBytes(StandardCharsets.US_ASCII);

        parser.feed(bytes, 4, 5);

        assertThat(parser.next()).isEqualTo(new RespValue.Simple("OK"));
        assertThat(parser.next()).isNull();
    }

    @Test
    void bulk_strings_are_binary_safe() {
        RespValue value = read("$3\r\n\u0000\u00FF\u0080\r\n");

        assertThat(value).isInstanceOf(RespValue.Bulk.class);
        assertThat(((RespValue.Bulk) Objects.requireNonNull(value)).bytes()).containsExactly(0, -1, -128);
    }

    @Test
    void reads_several_replies_that_arrived_together() {
        feed("+a\r\n:2\r\n$1\r\nc\r\n+d");

        assertThat(parser.next()).isEqualTo(new RespValue.Simple("a"));
        assertThat(parser.next()).isEqualTo(new RespValue.Int(2));
        assertThat(Objects.requireNonNull(parser.next()).asText()).isEqualTo("c");
        assertThat(parser.next()).isNull();
        assertThat(read("\r\n")).isEqualTo(new RespValue.Simple("d"));
    }

    @Test
    void drain_returns_the_bytes_after_the_last_reply() {
        feed("+FULLRESYNC\r\n$EOF:rest");
        parser.next();

        byte[] rest = parser.drain();

        assertThat(new String(rest, StandardCharsets.US_ASCII)).isEqualTo("$EOF:rest");
        assertThat(parser.drain()).isEmpty();
        assertThat(read("+on\r\n")).isEqualTo(new RespValue.Simple("on"));
    }

    @Test
    void the_buffer_does_not_grow_over_ten_thousand_consecutive_replies() {
        // Each read ends with the first byte of the next reply, so the buffer is never empty.
        feed(":");
        int capacity = parser.heldBytes();

        for (int i = 0; i < 10_000; i++) {
            assertThat(read(i + "\r\n:")).isEqualTo(new RespValue.Int(i));
        }

        assertThat(parser.heldBytes()).isPositive().isEqualTo(capacity);
    }

    @Test
    void accepts_a_reply_at_the_size_limit() {
        String text = "x".repeat(200_000 - 11);

        RespValue value = read("$" + text.length() + "\r\n" + text + "\r\n");

        assertThat(Objects.requireNonNull(value).asText()).isEqualTo(text);
    }

    @Test
    void rejects_buffered_input_above_the_size_limit() {
        feed("*2\r\n$100000\r\n" + "x".repeat(100_000));

        assertThatThrownBy(() -> feed("x".repeat(100_000)))
                .isInstanceOf(RespProtocolException.class)
                .hasMessage("reply of more than 200000 bytes");
    }

    @Test
    void rejects_a_declared_bulk_length_above_the_limit() {
        assertThatThrownBy(() -> read("$200001\r\n"))
                .isInstanceOf(RespProtocolException.class)
                .hasMessage("expected a bulk of 0 to 200000 bytes, got 200001");
    }

    @Test
    void rejects_an_element_count_above_the_limit() {
        int tooMany = RespLimits.MAX_REPLY_ELEMENTS + 1;

        for (String type : new String[] {"*", "~", "%", ">", "|"}) {
            assertThatThrownBy(() -> new ReplyParserTest().read(type + tooMany + "\r\n"))
                    .isInstanceOf(RespProtocolException.class)
                    .hasMessage("expected 0 to 1048576 elements, got 1048577");
        }
    }

    @Test
    void does_not_preallocate_for_the_declared_element_count() {
        assertThat(read("*1048576\r\n")).isNull();
        assertThat(read("*1048576\r\n")).isNull();
    }

    @Test
    void accepts_nesting_at_the_depth_limit() {
        RespValue value = read("*1\r\n".repeat(RespLimits.MAX_REPLY_DEPTH) + ":7\r\n");

        assertThat(Objects.requireNonNull(value).asText()).isEqualTo("[".repeat(16) + "7" + "]".repeat(16));
    }

    @Test
    void rejects_nesting_beyond_the_depth_limit() {
        assertThatThrownBy(() -> read("*1\r\n".repeat(RespLimits.MAX_REPLY_DEPTH + 1) + ":7\r\n"))
                .isInstanceOf(RespProtocolException.class)
                .hasMessage("reply nested deeper than 16");
    }

    @Test
    void rejects_an_unbounded_chain_of_attributes() {
        assertThatThrownBy(() -> read("|0\r\n".repeat(50_000)))
                .isInstanceOf(RespProtocolException.class)
                .hasMessage("reply nested deeper than 16");
    }

    @Test
    void accepts_a_line_at_the_length_limit() {
        String text = "x".repeat(RespLimits.MAX_LINE_BYTES);

        assertThat(read("+" + text + "\r\n")).isEqualTo(new RespValue.Simple(text));
    }

    @Test
    void rejects_an_overlong_line_with_or_without_its_terminator() {
        String tooLong = "+" + "x".repeat(RespLimits.MAX_LINE_BYTES + 1);

        assertThatThrownBy(() -> new ReplyParserTest().read(tooLong))
                .isInstanceOf(RespProtocolException.class)
                .hasMessage("a line of more than 65536 bytes");
        assertThatThrownBy(() -> new ReplyParserTest().read(tooLong + "\r\n"))
                .isInstanceOf(RespProtocolException.class)
                .hasMessage("a line of more than 65536 bytes");
    }

    @Test
    void errors_name_the_expected_and_the_actual_input() {
        assertThatThrownBy(() -> read("\u0001")).hasMessage("expected a RESP type, got '\u0001'");
        assertThatThrownBy(() -> new ReplyParserTest().read(":ten\r\n")).hasMessage("expected an integer, got 'ten'");
        assertThatThrownBy(() -> new ReplyParserTest().read("#yes\r\n")).hasMessage("expected #t or #f, got #yes");
        assertThatThrownBy(() -> new ReplyParserTest().read("_no\r\n"))
                .hasMessage("expected nothing after '_', got 'no'");
        assertThatThrownBy(() -> new ReplyParserTest().read("=3\r\ntxt\r\n"))
                .hasMessage("expected a format and ':' in a verbatim string, got 'txt'");
        assertThatThrownBy(() -> new ReplyParserTest().read("+a\rb\r\n")).hasMessage("a line has CR without LF");
        assertThatThrownBy(() -> new ReplyParserTest().read("$1\r\nab\r\n"))
                .hasMessage("expected the end of a bulk of 1 bytes, got more");
    }

    @Test
    void formats_a_value_as_text() {
        assertThat(Objects.requireNonNull(read("*6\r\n+a\r\n-b\r\n:1\r\n,2.5\r\n#t\r\n_\r\n"))
                        .asText())
                .isEqualTo("[a, b, 1, 2.5, true, ]");
        assertThat(Objects.requireNonNull(read("%1\r\n+a\r\n>1\r\n:1\r\n")).asText())
                .isEqualTo("[a, [1]]");
    }
}
