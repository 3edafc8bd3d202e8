package io.redisreplicaset.datanode.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.buffer.CountingMemory;
import io.redisreplicaset.testing.TestSeed;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class RespWriterTest {
    private final RespWriter writer = new RespWriter(8);

    private String written() {
        return new String(writer.toBytes(), StandardCharsets.UTF_8);
    }

    /// Asserts the RESP2 and RESP3 encodings of one reply.
    private static void assertEncodings(String version2, String version3, Consumer<RespWriter> reply) {
        for (int version = 2; version <= 3; version++) {
            RespWriterTest test = new RespWriterTest();
            test.writer.protocol(version);
            reply.accept(test.writer);
            assertThat(test.written()).as("version %s", version).isEqualTo(version == 2 ? version2 : version3);
        }
    }

    private static void assertSameEncoding(String expected, Consumer<RespWriter> reply) {
        assertEncodings(expected, expected, reply);
    }

    @Test
    void a_verbatim_string_is_encoded_the_same_if_its_header_is_written_after_its_content() {
        for (int protocol = 2; protocol <= 3; protocol++) {
            RespWriter atOnce = new RespWriter();
            atOnce.protocol(protocol);
            atOnce.ok();
            atOnce.verbatim("txt", "ab");
            RespWriter behind = new RespWriter();
            behind.protocol(protocol);
            behind.ok();
            int mark = behind.length();
            behind.raw(new byte[] {'a', 'b'});

            behind.verbatimAt(mark, "txt");

            assertThat(behind.toBytes()).isEqualTo(atOnce.toBytes());
        }
    }

    @Test
    void writes_simple_strings() {
        assertSameEncoding("+PONG\r\n", writer -> writer.simple("PONG"));
        assertSameEncoding("+OK\r\n", RespWriter::ok);
        assertSameEncoding("+gr\u00FCn\r\n", writer -> writer.simple("gr\u00FCn"));
    }

    @Test
    void writes_an_error_on_one_line() {
        assertSameEncoding("-ERR a  b\r\n", writer -> writer.error("ERR a\r\nb"));
    }

    @Test
    void writes_integers() {
        assertSameEncoding(":0\r\n:1\r\n:-1\r\n:512\r\n", writer -> {
            writer.integer(0);
            writer.integer(1);
            writer.integer(-1);
            writer.integer(512);
        });
        assertSameEncoding(":-9223372036854775808\r\n", writer -> writer.integer(Long.MIN_VALUE));
        assertSameEncoding(":9223372036854775807\r\n", writer -> writer.integer(Long.MAX_VALUE));
    }

    @Test
    void writes_bulk_strings() {
        assertSameEncoding("$0\r\n\r\n", writer -> writer.bulk(new byte[0]));
        assertSameEncoding("$4\r\na\r\nb\r\n", writer -> writer.bulk("a\r\nb"));
        assertSameEncoding("$3\r\n\u2713\r\n", writer -> writer.bulk("\u2713"));
        assertSameEncoding("$2\r\nbc\r\n", writer -> writer.bulk("abcd".getBytes(StandardCharsets.US_ASCII), 1, 2));
        assertSameEncoding("$2\r\n-7\r\n", writer -> writer.bulk(-7));
        assertSameEncoding("$20\r\n-9223372036854775808\r\n", writer -> writer.bulk(Long.MIN_VALUE));
    }

    @Test
    void writes_cached_and_uncached_length_headers() {
        for (int length : new int[] {511, 512, 513, 70_000}) {
            assertSameEncoding(
                    "$" + length + "\r\n" + "x".repeat(length) + "\r\n", writer -> writer.bulk("x".repeat(length)));
            assertSameEncoding("*" + length + "\r\n", writer -> writer.array(length));
        }
    }

    @Test
    void writes_null_bulk_strings_and_null_arrays() {
        assertEncodings("$-1\r\n", "_\r\n", RespWriter::nil);
        assertEncodings("*-1\r\n", "_\r\n", RespWriter::nilArray);
    }

    @Test
    void writes_collections() {
        assertEncodings("*3\r\n", "*3\r\n", writer -> writer.array(3));
        assertEncodings("*6\r\n", "%3\r\n", writer -> writer.map(3));
        assertEncodings("*3\r\n", "~3\r\n", writer -> writer.set(3));
        assertEncodings("*3\r\n", ">3\r\n", writer -> writer.push(3));
        assertSameEncoding("|1\r\n", writer -> writer.attribute(1));
    }

    @Test
    void writes_booleans() {
        assertEncodings(":1\r\n", "#t\r\n", writer -> writer.bool(true));
        assertEncodings(":0\r\n", "#f\r\n", writer -> writer.bool(false));
    }

    @Test
    void writes_doubles_and_big_numbers() {
        assertEncodings("$5\r\n3.141\r\n", ",3.141\r\n", writer -> writer.decimal("3.141"));
        assertEncodings(
                "$20\r\n12345678901234567890\r\n",
                "(12345678901234567890\r\n",
                writer -> writer.bigNumber("12345678901234567890"));
    }

    @Test
    void writes_verbatim_strings() {
        assertEncodings("$3\r\n\u2713\r\n", "=7\r\ntxt:\u2713\r\n", writer -> writer.verbatim("txt", "\u2713"));
    }

    @Test
    void writes_a_request() {
        assertSameEncoding(
                "*2\r\n$3\r\nGET\r\n$1\r\nk\r\n",
                writer -> writer.request(
                        "GET".getBytes(StandardCharsets.US_ASCII), "k".getBytes(StandardCharsets.US_ASCII)));
        assertSameEncoding("*2\r\n$3\r\nGET\r\n$1\r\nk\r\n", writer -> writer.request(Request.of("GET", "k")));
    }

    @Test
    void truncate_discards_bytes_after_the_given_position() {
        writer.simple("kept");
        int mark = writer.length();
        writer.bulk("x".repeat(1000));

        writer.truncate(mark);
        writer.ok();

        assertThat(written()).isEqualTo("+kept\r\n+OK\r\n");
    }

    @Test
    void clear_empties_the_buffer_and_keeps_the_protocol_version() {
        writer.protocol(3);
        writer.ok();

        writer.clear();
        writer.nil();

        assertThat(written()).isEqualTo("_\r\n");
        assertThat(writer.protocol()).isEqualTo(3);
    }

    @Test
    void clear_shrinks_a_huge_buffer() {
        writer.bulk(new byte[3 * 1024 * 1024]);
        int large = writer.buffer().length;

        writer.clear();

        assertThat(large).isGreaterThan(3 * 1024 * 1024);
        assertThat(writer.buffer().length).isEqualTo(16 * 1024);
    }

    @Test
    void clear_reuses_a_small_buffer() {
        writer.bulk(new byte[1000]);
        byte[] buffer = writer.buffer();

        writer.clear();

        assertThat(writer.buffer()).isSameAs(buffer);
    }

    @Test
    void exceeding_the_size_limit_throws_and_keeps_earlier_replies() {
        RespWriter bounded = new RespWriter(8, 100);
        bounded.simple("kept");
        int mark = bounded.length();
        bounded.bulk(new byte[80]);

        assertThatThrownBy(() -> bounded.bulk(new byte[80]))
                .isInstanceOf(RespOverflowException.class)
                .hasMessageStartingWith("the reply needs ")
                .hasMessageEndingWith(" bytes, but the limit is 100");

        bounded.truncate(mark);
        bounded.ok();
        assertThat(new String(bounded.toBytes(), StandardCharsets.US_ASCII)).isEqualTo("+kept\r\n+OK\r\n");
    }

    @Test
    void a_small_reply_still_fits_after_a_maximum_size_reply() {
        RespWriter bounded = new RespWriter(8, 100_000);
        bounded.raw(new byte[100_000]);

        bounded.begin(Integer.MAX_VALUE);
        bounded.ok();

        assertThat(bounded.length()).isEqualTo(100_005);
        assertThatThrownBy(() -> bounded.bulk(new byte[2_000_000])).isInstanceOf(RespOverflowException.class);
    }

    @Test
    void an_error_reply_may_exceed_the_size_limit() {
        RespWriter bounded = new RespWriter(8, 100);
        bounded.ok();
        bounded.raw(new byte[90]);

        bounded.replaceWithError(5, "x".repeat(300));

        assertThat(new String(bounded.toBytes(), StandardCharsets.US_ASCII))
                .isEqualTo("+OK\r\n-" + "x".repeat(300) + "\r\n");
    }

    @Test
    void reserve_succeeds_only_within_the_size_limit() {
        RespWriter bounded = new RespWriter(8, 100);
        bounded.reserve(90);
        bounded.raw(new byte[90]);

        assertThatThrownBy(() -> bounded.reserve(11)).isInstanceOf(RespOverflowException.class);
        assertThat(bounded.length()).isEqualTo(90);
    }

    @Test
    void low_heap_rejects_a_large_reply_but_allows_a_small_one() {
        RespWriter replies = new RespWriter(2 << 20, 1 << 30, CountingMemory.full());
        replies.raw(new byte[2 << 20]);

        replies.begin(Integer.MAX_VALUE);
        assertThatThrownBy(() -> replies.raw(new byte[200])).isInstanceOf(RespOverflowException.class);
        replies.ok();

        assertThat(replies.length()).isEqualTo((2 << 20) + 5);
    }

    @Test
    void sealed_output_equals_contiguous_output_after_any_insertions_and_truncations() {
        CountingMemory memory = new CountingMemory();
        RespWriter sealed = new RespWriter(64, 1 << 30, memory);
        RespWriter plain = new RespWriter();
        RespWriter discarding = RespWriter.discarding();
        Random random = new Random(TestSeed.next());
        for (int step = 0; step < 300; step++) {
            byte[] bytes = new byte[random.nextInt(1 << random.nextInt(22))];
            random.nextBytes(bytes);
            int mark = plain.length() - random.nextInt(Math.min(plain.length(), 2 << 20) + 1);
            int kind = random.nextInt(10);
            for (RespWriter writer : List.of(sealed, plain, discarding)) {
                switch (kind) {
                    case 0 -> writer.truncate(mark);
                    case 1 -> writer.insertArrayHeader(mark, step);
                    case 2 -> writer.bulkAt(mark);
                    case 3 -> writer.share();
                    default -> writer.bulk(bytes);
                }
            }
        }

        assertThat(Arrays.mismatch(sealed.toBytes(), plain.toBytes())).isEqualTo(-1);
        assertThat(discarding.length()).isEqualTo(plain.length());
        sealed.clear();
        assertThat(memory.liveBytes).isZero();
    }
}
