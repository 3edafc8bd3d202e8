package io.redisreplicaset.datanode.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LibrariesPayloadTest {
    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static List<String> read(byte[] payload) throws RdbFormatException {
        List<String> found = new ArrayList<>();
        LibrariesPayload.read(payload, source -> found.add(new String(source, StandardCharsets.ISO_8859_1)));
        return found;
    }

    @Test
    void libraries_round_trip_with_and_without_compression() throws RdbFormatException {
        List<String> sources = List.of("#!lua name=a\n\u0000\u00ff", "-- ".repeat(100_000), "12", "");

        for (boolean compresses : new boolean[] {false, true}) {
            byte[] payload = LibrariesPayload.write(
                    sources.stream().map(LibrariesPayloadTest::bytes).toList(), compresses);

            assertThat(LibrariesPayload.isValid(payload)).isTrue();
            assertThat(LibrariesPayload.isOfLibraries(payload)).isTrue();
            assertThat(read(payload)).isEqualTo(sources);
        }
    }

    @Test
    void an_empty_library_list_is_a_valid_payload() throws RdbFormatException {
        byte[] payload = LibrariesPayload.write(List.of(), true);

        assertThat(LibrariesPayload.isValid(payload)).isTrue();
        assertThat(LibrariesPayload.isOfLibraries(payload)).isTrue();
        assertThat(read(payload)).isEmpty();
    }

    @Test
    void a_truncated_payload_is_rejected() {
        byte[] payload = LibrariesPayload.write(List.of(bytes("x".repeat(1000))), false);

        for (int end : new int[] {12, 13, 500, payload.length - 1}) {
            byte[] part = Arrays.copyOf(payload, end);
            assertThat(LibrariesPayload.isValid(part)).isFalse();
            assertThatThrownBy(() -> read(part)).isInstanceOf(RdbFormatException.class);
        }
    }

    @Test
    void an_oversized_declared_length_is_rejected_before_allocation() {
        byte[] payload = new byte[100];
        payload[0] = (byte) RdbOpcode.LIBRARY;
        payload[1] = (byte) RdbOpcode.LENGTH_32_BITS;
        payload[2] = 0x7f;

        assertThatThrownBy(() -> read(payload))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining("a function library of at most");
    }
}
