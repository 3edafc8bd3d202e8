package io.redisreplicaset.datanode.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.text.QuotedWords;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests DUMP payloads in every encoding that a Redis release has used.
final class DumpPayloadTest {
    /// The number of bytes corrupted at each end of a payload. The bytes between are only the content of a long string.
    private static final int DAMAGED_BYTES = 500;

    /// @param elements the value as redis-server decoded it: fields and values for a hash, members and scores for a
    ///     sorted set
    @SuppressWarnings("ArrayRecordComponent") // payloads are never compared
    record Payload(String name, byte[] bytes, List<String> elements) {
        static Payload of(String line) {
            String[] parts = line.split("\t", -1);
            byte[] words = parts[2].getBytes(StandardCharsets.US_ASCII);
            return new Payload(
                    parts[0],
                    HexFormat.of().parseHex(parts[1]),
                    QuotedWords.split(words, 0, words.length).stream()
                            .map(DumpPayloadTest::text)
                            .toList());
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static Stream<Payload> payloads() {
        try (InputStream in = Objects.requireNonNull(DumpPayloadTest.class.getResourceAsStream("/rdb/values.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(Payload::of);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static List<String> read(byte[] payload) throws RdbFormatException {
        RecordingVisitor visitor = new RecordingVisitor();
        DumpPayload.read(ByteBuffer.wrap(payload), Long.MAX_VALUE, visitor);
        assertThat(visitor.isOver).isTrue();
        return visitor.elements;
    }

    /// A visitor that records the decoded elements.
    private static final class RecordingVisitor implements RdbVisitor, RdbVisitor.Elements {
        final List<String> elements = new ArrayList<>();
        boolean isOver;

        @Override
        public void string(int database, RdbString key, RdbString value, long expireAtMillis) {
            elements.add(text(value.copy()));
            isOver = true;
        }

        @Override
        public Parts longString(int database, RdbString key, int length, long expireAtMillis) {
            ByteArrayOutputStream whole = new ByteArrayOutputStream();
            return new Parts() {
                @Override
                public void next(RdbString part) {
                    whole.write(part.array(), part.offset(), part.length());
                }

                @Override
                public void end() {
                    elements.add(text(whole.toByteArray()));
                    isOver = true;
                }
            };
        }

        @Override
        public RdbVisitor.Elements elements(int database, RdbString key, Kind kind, long expireAtMillis) {
            return this;
        }

        @Override
        public RdbVisitor.Stream stream(int database, RdbString key, long expireAtMillis) {
            isOver = true;
            return RdbVisitor.Stream.DISCARD;
        }

        @Override
        public void next(RdbString element) {
            elements.add(text(element.copy()));
        }

        @Override
        public void score(double score) {
            elements.add(FloatText.text(score));
        }

        @Override
        public void end() {
            isOver = true;
        }
    }

    @ParameterizedTest
    @MethodSource("payloads")
    void decodes_the_same_elements_as_redis(Payload payload) throws RdbFormatException {
        assertThat(DumpPayload.isValid(ByteBuffer.wrap(payload.bytes))).isTrue();

        List<String> read = read(payload.bytes);

        if (payload.name.startsWith("list")) {
            assertThat(read).isEqualTo(payload.elements);
        } else {
            assertThat(read).containsExactlyInAnyOrderElementsOf(payload.elements);
        }
    }

    @ParameterizedTest
    @MethodSource("payloads")
    void detects_a_corrupt_or_truncated_payload(Payload payload) {
        int length = payload.bytes.length;
        for (int at = 0; at < length; at += at < DAMAGED_BYTES || at > length - 20 ? 1 : 97) {
            byte[] damaged = payload.bytes.clone();
            damaged[at] ^= 0x10;
            assertThat(DumpPayload.isValid(ByteBuffer.wrap(damaged, 0, length)))
                    .as("byte %d", at)
                    .isFalse();
        }
        assertThat(DumpPayload.isValid(ByteBuffer.wrap(payload.bytes, 0, length - 1)))
                .isFalse();
        assertThat(DumpPayload.isValid(ByteBuffer.wrap(payload.bytes, 0, 0))).isFalse();
    }

    /// A client can send any bytes with a valid checksum, so malformed input may throw only `RdbFormatException`.
    @ParameterizedTest
    @MethodSource("payloads")
    void a_corrupt_payload_throws_only_a_format_exception(Payload payload) {
        int length = payload.bytes.length;
        for (int at = 0; at < length; at++) {
            if (at == DAMAGED_BYTES) {
                at = Math.max(at, length - DAMAGED_BYTES);
            }
            for (int value : new int[] {0, 1, 0x3f, 0x40, 0x7f, 0x80, 0x81, 0xc0, 0xc3, 0xf0, 0xfe, 0xff}) {
                byte[] damaged = payload.bytes.clone();
                damaged[at] = (byte) value;
                readOrRefuse(damaged, "byte " + at + " is " + value);
            }
            readOrRefuse(Arrays.copyOf(payload.bytes, at), "cut at " + at);
        }
    }

    private static void readOrRefuse(byte[] payload, String how) {
        try {
            RecordingVisitor visitor = new RecordingVisitor();
            DumpPayload.read(ByteBuffer.wrap(payload), Long.MAX_VALUE, visitor);
        } catch (RdbFormatException refused) {
            assertThat(refused.expected()).as(how).isNotEmpty();
        } catch (RuntimeException | Error other) {
            throw new AssertionError(how, other);
        }
    }

    @Test
    void rejects_a_set_listpack_in_a_version_10_payload() {
        byte[] listpackOfSet = HexFormat.of().parseHex("140807000000000001ff" + "0a00" + "0000000000000000");

        assertThatThrownBy(() -> read(listpackOfSet)).isInstanceOf(RdbFormatException.class);
    }

    @Test
    void rejects_a_newer_rdb_version() {
        Payload payload = payloads().findFirst().orElseThrow();
        byte[] later = payload.bytes.clone();
        int footer = later.length - 10;
        later[footer] = 11;
        Crc64 checksum = new Crc64();
        checksum.update(later, 0, footer + 2);
        for (int i = 0; i < 8; i++) {
            later[footer + 2 + i] = (byte) (checksum.value() >>> (8 * i));
        }

        assertThat(DumpPayload.isValid(ByteBuffer.wrap(later))).isFalse();
        assertThat(DumpPayload.isValid(ByteBuffer.wrap(payload.bytes))).isTrue();
    }
}
