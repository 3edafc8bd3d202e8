package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.testing.TestSeed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

final class FastGzipTest {
    private static final int BLOCK_BYTES = 64 * 1024;

    @Test
    void compression_stops_after_a_random_beginning_and_the_content_stays_whole() throws IOException {
        byte[] random = new byte[2 << 20];
        new Random(TestSeed.next()).nextBytes(random);
        byte[] thenZeros = Arrays.copyOf(random, 2 * random.length);

        assertThat(compressedBytes(thenZeros)).isGreaterThan(thenZeros.length);
        assertThat(compressedBytes(new byte[thenZeros.length])).isLessThan(thenZeros.length / 100);
    }

    private static int compressedBytes(byte[] content) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out = new FastGzip(file)) {
            for (int at = 0; at < content.length; at += BLOCK_BYTES) {
                out.write(content, at, BLOCK_BYTES);
            }
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(file.toByteArray()))) {
            assertThat(Arrays.mismatch(in.readAllBytes(), content)).isEqualTo(-1);
        }
        return file.size();
    }
}
