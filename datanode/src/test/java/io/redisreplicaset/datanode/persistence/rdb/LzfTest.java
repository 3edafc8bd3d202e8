package io.redisreplicaset.datanode.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.testing.TestSeed;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LzfTest {
    private static final int RANDOM_STRINGS = 2000;

    private final Lzf lzf = new Lzf();

    @Test
    void decompresses_literals_and_overlapping_copies() {
        // 'a', then 9 more from one byte back: 0 0x61 | 7<<5 9-2-7 0
        byte[] packed = HexFormat.of().parseHex("0061e00000");
        assertThat(decompressed(packed, packed.length, packed.length))
                .asString()
                .isEqualTo("aaaaaaaaaa");
    }

    @Test
    void compresses_a_run_into_a_handful_of_bytes() {
        byte[] run = new byte[264];
        Arrays.fill(run, (byte) 'x');
        assertThat(lzf.compress(run, 0, run.length)).isTrue();
        assertThat(lzf.length()).isLessThan(10);
        assertThat(decompressed()).isEqualTo(run);
    }

    @Test
    void does_not_compress_incompressible_input() {
        byte[] noise = new byte[1000];
        new Random(1).nextBytes(noise);
        assertThat(lzf.compress(noise, 0, noise.length)).isFalse();
        assertThat(lzf.compress(noise, 0, 4)).isFalse();
        assertThat(lzf.compress(noise, 0, 0)).isFalse();
    }

    @Test
    void random_input_round_trips() {
        long seed = TestSeed.next();
        Random random = new Random(seed);
        for (int i = 0; i < RANDOM_STRINGS; i++) {
            byte[] text = textOf(random, random.nextInt(i < 20 ? 300_000 : 3000));
            int offset = random.nextInt(8);
            byte[] shifted = new byte[offset + text.length];
            System.arraycopy(text, 0, shifted, offset, text.length);
            if (lzf.compress(shifted, offset, text.length)) {
                assertThat(lzf.length()).as("seed %d", seed).isLessThanOrEqualTo(text.length - 4);
                assertThat(decompressed()).as("seed %d, string %d", seed, i).isEqualTo(text);
                int pieceBytes = LzfDecompressor.MAX_INSTRUCTION_BYTES + random.nextInt(1000);
                assertThat(decompressed(lzf.compressed(), lzf.length(), pieceBytes))
                        .as("seed %d, string %d in pieces of %d", seed, i, pieceBytes)
                        .isEqualTo(text);
            }
        }
    }

    @Test
    void nearly_identical_records_round_trip() {
        long seed = TestSeed.next();
        Random random = new Random(seed);
        for (int i = 0; i < RANDOM_STRINGS; i++) {
            int recordBytes = 1 + random.nextInt(100);
            int bytesPerChange = 2 + random.nextInt(1 << random.nextInt(10));
            byte[] text = new byte[random.nextInt(3000)];
            for (int at = 0; at < text.length; at++) {
                boolean differs = at < recordBytes || random.nextInt(bytesPerChange) == 0;
                text[at] = differs ? (byte) random.nextInt() : text[at - recordBytes];
            }
            Lzf fresh = new Lzf(); // its output buffer has the minimum size
            if (fresh.compress(text, 0, text.length)) {
                assertThat(decompressed(fresh.compressed(), fresh.length(), fresh.length()))
                        .as("seed %d, string %d", seed, i)
                        .isEqualTo(text);
            }
        }
    }

    @Test
    void output_is_independent_of_earlier_calls() {
        byte[] text = "one two three one two three one two three".getBytes(StandardCharsets.US_ASCII);
        assertThat(lzf.compress(text, 0, text.length)).isTrue();
        byte[] first = Arrays.copyOf(lzf.compressed(), lzf.length());
        byte[] other = "three two one three two one three two one".getBytes(StandardCharsets.US_ASCII);
        lzf.compress(other, 0, other.length);
        lzf.compress(text, 0, text.length);
        assertThat(Arrays.copyOf(lzf.compressed(), lzf.length())).isEqualTo(first);
    }

    @Test
    void decompressing_corrupt_input_does_not_throw() {
        byte[] text = textOf(new Random(3), 2000);
        assertThat(lzf.compress(text, 0, text.length)).isTrue();
        byte[] packed = Arrays.copyOf(lzf.compressed(), lzf.length());
        for (int cut = 0; cut < packed.length; cut++) {
            assertThat(decompressed(packed, cut, packed.length)).hasSizeLessThan(text.length);
        }
        Random random = new Random(4);
        for (int i = 0; i < RANDOM_STRINGS; i++) {
            byte[] damaged = packed.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            // Decompression must not throw. Detecting the corruption is left to the RDB checksum.
            decompressed(damaged, damaged.length, damaged.length);
        }
    }

    @Test
    void rejects_a_back_reference_before_the_start() {
        LzfDecompressor decompressor = new LzfDecompressor();
        byte[] packed = HexFormat.of().parseHex("0061200120ff");
        assertThat(decompressor.decompress(packed, 0, packed.length)).isEqualTo(-1);
        decompressor.begin();
        assertThat(decompressor.decompress(packed, 0, 2)).isEqualTo(2);
        assertThat(decompressor.decompress(packed, 2, packed.length)).isEqualTo(-1);
    }

    private byte[] decompressed() {
        return decompressed(lzf.compressed(), lzf.length(), lzf.length());
    }

    /// Decompresses the first `length` bytes, fed in chunks.
    private static byte[] decompressed(byte[] packed, int length, int pieceBytes) {
        LzfDecompressor decompressor = new LzfDecompressor();
        decompressor.begin();
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        int at = 0;
        int before = -1;
        while (at > before) {
            before = at;
            at = decompressor.decompress(packed, at, Math.min(length, at + pieceBytes));
            text.write(decompressor.bytes(), decompressor.start(), decompressor.length());
        }
        return text.toByteArray();
    }

    /// Generates compressible data: repeats of earlier bytes, mixed with random ones.
    private static byte[] textOf(Random random, int length) {
        byte[] text = new byte[length];
        int at = 0;
        while (at < length) {
            int part = Math.min(length - at, 1 + random.nextInt(40));
            if (at > 0 && random.nextBoolean()) {
                int from = random.nextInt(at);
                for (int i = 0; i < part; i++) {
                    text[at + i] = text[from + i];
                }
            } else {
                for (int i = 0; i < part; i++) {
                    text[at + i] = (byte) random.nextInt(random.nextBoolean() ? 4 : 256);
                }
            }
            at += part;
        }
        return text;
    }
}
