package io.redisreplicaset.datanode.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RdbOutputTest {
    private final RdbOutput out = new RdbOutput(true);

    private boolean compresses(byte[] string) {
        out.clear();
        out.string(string, 0, string.length);
        return out.size() < string.length;
    }

    @ParameterizedTest
    @ValueSource(ints = {64, 3000})
    void compression_is_skipped_after_many_incompressible_strings_until_a_sample_compresses(int length) {
        byte[] noise = new byte[length];
        new Random(1).nextBytes(noise);
        for (int i = 0; i < 1000; i++) {
            assertThat(compresses(noise)).isFalse();
        }

        assertThat(compresses(new byte[1000])).isTrue();
        int missed = 0;
        for (int i = 0; i < 1000; i++) {
            missed += compresses(new byte[length]) ? 0 : 1;
        }
        assertThat(missed).isBetween(1, 16);
    }
}
