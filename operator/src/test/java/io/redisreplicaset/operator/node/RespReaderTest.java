package io.redisreplicaset.operator.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.testing.TestSeed;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/// The limits of [RespReader]. [RespReaderVectorsTest] covers the parsing of complete replies.
final class RespReaderTest {
    private static RespReply read(String text) throws IOException {
        return new RespReader(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))).read();
    }

    @Test
    void end_of_stream_is_reported_as_a_closed_connection() {
        assertThatThrownBy(() -> read(""))
                .isInstanceOf(EOFException.class)
                .hasMessage("the node closed the connection");
    }

    @Test
    void a_truncated_line_or_bulk_string_is_reported() {
        assertThatThrownBy(() -> read("+OK")).isInstanceOf(EOFException.class).hasMessage("a line was cut off");
        assertThatThrownBy(() -> read("$5\r\nabc"))
                .isInstanceOf(EOFException.class)
                .hasMessage("a bulk reply of 5 bytes was cut off");
    }

    @Test
    void a_protocol_error_names_the_expected_and_the_actual_input() {
        assertThatThrownBy(() -> read("HTTP/1.1 200 OK")).hasMessage("expected a reply, got the byte 0x48");
        assertThatThrownBy(() -> read(":ten\r\n")).hasMessage("an integer reply: expected a number, got 'ten'");
        assertThatThrownBy(() -> read("$ten\r\n")).hasMessage("the length of a bulk: expected a number, got 'ten'");
        assertThatThrownBy(() -> read("+a\rb")).hasMessage("a line ends in CR without LF");
        assertThatThrownBy(() -> read("$1\r\nabcd")).hasMessage("a bulk reply of 1 bytes is not terminated by CRLF");
    }

    @Test
    void enforces_the_maximum_line_length() throws IOException {
        String longest = "x".repeat(RespReader.MAX_LINE_BYTES);

        assertThat(read("+" + longest + "\r\n")).isEqualTo(new RespReply.Text(longest));
        assertThatThrownBy(() -> read("+x" + longest + "\r\n")).hasMessage("a line is longer than 65536 bytes");
    }

    @Test
    void enforces_the_maximum_bulk_string_size() throws IOException {
        String largest = "x".repeat(RespReader.MAX_BULK_BYTES);

        assertThat(read("$1048576\r\n" + largest + "\r\n")).isEqualTo(new RespReply.Bulk(largest));
        assertThatThrownBy(() -> read("$1048577\r\n"))
                .hasMessage("the length of a bulk: expected -1 to 1048576, got 1048577");
    }

    @Test
    void enforces_the_maximum_array_length() throws IOException {
        RespReply longest = read("*4096\r\n" + ":1\r\n".repeat(RespReader.MAX_ELEMENTS));

        assertThat(((RespReply.Sequence) longest).elements()).hasSize(4096);
        assertThatThrownBy(() -> read("*4097\r\n")).hasMessage("the length of an array: expected -1 to 4096, got 4097");
    }

    @Test
    void enforces_the_maximum_nesting_depth() throws IOException {
        assertThat(read("*1\r\n".repeat(RespReader.MAX_DEPTH) + ":1\r\n")).isInstanceOf(RespReply.Sequence.class);
        assertThatThrownBy(() -> read("*1\r\n".repeat(RespReader.MAX_DEPTH + 1) + ":1\r\n"))
                .hasMessage("a reply is nested deeper than 8");
    }

    @Test
    void invalid_utf8_is_decoded_as_the_replacement_character() throws IOException {
        byte[] bytes = "$1\r\n?\r\n".getBytes(StandardCharsets.US_ASCII);
        bytes[4] = (byte) 0xFF;

        assertThat(new RespReader(new ByteArrayInputStream(bytes)).read()).isEqualTo(new RespReply.Bulk("\uFFFD"));
    }

    @RepeatedTest(200)
    void random_input_throws_only_io_exceptions() {
        long seed = TestSeed.next();
        SplittableRandom random = new SplittableRandom(seed);
        byte[] alphabet = "+-:$*>0123456789\r\n\r\n\r\nab_#".getBytes(StandardCharsets.US_ASCII);
        byte[] garbage = new byte[random.nextInt(300)];
        for (int i = 0; i < garbage.length; i++) {
            garbage[i] = alphabet[random.nextInt(alphabet.length)];
        }
        RespReader reader = new RespReader(new ByteArrayInputStream(garbage));

        // Every reply consumes at least one byte, so the loop terminates.
        assertThatThrownBy(() -> {
                    while (true) {
                        reader.read();
                    }
                })
                .as("seed %s", seed)
                .isInstanceOf(IOException.class);
    }
}
