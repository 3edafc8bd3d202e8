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
    void valid_text_decodes_as_usual_even_if_half_of_a_pair_looks_like_a_raw_byte() {
        String text = "Größe " + Character.toString(0x10080);

        assertThat(LosslessUtf8.decode(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
        assertThat(LosslessUtf8.hasRawBytes(text)).isFalse();
    }
}
