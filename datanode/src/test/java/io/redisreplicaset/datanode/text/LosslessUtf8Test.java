package io.redisreplicaset.datanode.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LosslessUtf8Test {
    @ParameterizedTest
    @ValueSource(strings = {"", "fffe6162", "c3", "e28241", "c080", "edb280", "eda080edb280", "f0908280ff", "efbfbd80"})
    void any_bytes_survive_a_round_trip(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);

        assertThat(LosslessUtf8.encode(LosslessUtf8.decode(bytes))).isEqualTo(bytes);
    }

    @Test
    void a_valid_surrogate_pair_is_not_mistaken_for_an_escaped_byte() {
        String text = "Größe " + Character.toString(0x10080);

        assertThat(LosslessUtf8.decode(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
        assertThat(LosslessUtf8.hasRawBytes(text)).isFalse();
    }
}
