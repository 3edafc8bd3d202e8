package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class AgeKeysTest {
    private static final int CHUNK = 64 * 1024;
    private static final TestKey KEY = TestKey.generate();
    private static final TestKey OTHER = TestKey.generate();
    private static final AgeKeys BOTH =
            new AgeKeys(List.of(new AgeRecipient(KEY.publicKey()), new AgeRecipient(OTHER.publicKey())), List.of());

    private static byte[] content(int bytes) {
        byte[] content = new byte[bytes];
        new Random(bytes).nextBytes(content);
        return content;
    }

    private static byte[] encrypt(AgeKeys keys, byte[] plain) throws IOException {
        AgeKeys.Content file = keys.encrypt(new ByteArrayInputStream(plain), plain.length);
        byte[] stored = file.stream().readAllBytes();
        assertThat((long) stored.length).isEqualTo(file.bytes());
        return stored;
    }

    private static byte[] decrypt(AgeKeys keys, byte[] stored) throws IOException {
        try (InputStream plain = keys.decrypt("a.rdb", new ByteArrayInputStream(stored))) {
            return plain.readAllBytes();
        }
    }

    /// Sizes around the end of a chunk, and those at which the header and the content together fill one.
    static IntStream sizes() throws IOException {
        int filling = CHUNK + 16 - encrypt(BOTH, new byte[0]).length;
        return IntStream.of(1, filling, CHUNK, 2 * CHUNK).flatMap(size -> IntStream.rangeClosed(size - 1, size + 1));
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void each_recipient_reads_a_file_whose_size_was_known_in_advance(int bytes)
            throws IOException, GeneralSecurityException {
        byte[] stored = encrypt(BOTH, content(bytes));

        assertThat(decrypt(KEY.reader(), stored)).isEqualTo(content(bytes));
        assertThat(decrypt(OTHER.reader(), stored)).isEqualTo(content(bytes));
    }

    @Test
    void a_file_of_unknown_size_is_complete_once_it_is_closed() throws IOException, GeneralSecurityException {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        try (OutputStream plain = KEY.writer().encrypt(stored)) {
            plain.write(content(CHUNK + 5));
        }

        assertThat(decrypt(KEY.reader(), stored.toByteArray())).isEqualTo(content(CHUNK + 5));
    }

    @Test
    void a_plain_file_is_read_with_or_without_keys() throws IOException, GeneralSecurityException {
        for (int bytes : List.of(0, 3, 100)) {
            assertThat(decrypt(KEY.reader(), encrypt(AgeKeys.NONE, content(bytes))))
                    .isEqualTo(content(bytes));
            assertThat(decrypt(AgeKeys.NONE, content(bytes))).isEqualTo(content(bytes));
        }
    }

    @Test
    void a_truncated_snapshot_never_becomes_a_complete_file() {
        assertThatThrownBy(() -> KEY.writer().encrypt(new ByteArrayInputStream(content(10)), 11).stream()
                        .readAllBytes())
                .isInstanceOf(EOFException.class)
                .hasMessage("the snapshot was truncated after 10 of 11 bytes");
    }

    @Test
    void a_missing_or_wrong_key_is_named_by_its_public_key() throws IOException {
        byte[] stored = encrypt(KEY.writer(), content(10));

        assertThatThrownBy(() -> decrypt(AgeKeys.NONE, stored))
                .isInstanceOf(MissingKeyException.class)
                .hasMessageStartingWith("a.rdb is encrypted for " + KEY.publicKey() + ", and no private key was given");
        assertThatThrownBy(() -> decrypt(OTHER.reader(), stored))
                .isInstanceOf(MissingKeyException.class)
                .hasMessageContaining("encrypted for " + KEY.publicKey(), "belong to " + OTHER.publicKey())
                .hasMessageNotContaining(OTHER.privateKey());
    }

    /// A file without its first line counts as plain, and then fails its checksum.
    @Test
    void a_changed_byte_or_a_truncation_is_damage_and_no_missing_key() throws IOException, GeneralSecurityException {
        byte[] stored = encrypt(KEY.writer(), content(CHUNK + 100));
        AgeKeys reader = KEY.reader();
        int firstLine = new String(stored, StandardCharsets.US_ASCII).indexOf('\n') + 1;
        int secondChunk = stored.length - 100 - 16;
        int header = secondChunk - CHUNK - 16;

        for (int at : IntStream.concat(
                        IntStream.rangeClosed(firstLine, header + 1), IntStream.of(secondChunk, stored.length - 1))
                .toArray()) {
            byte[] changed = stored.clone();
            changed[at] ^= 1;
            assertThatThrownBy(() -> decrypt(reader, changed))
                    .as("byte %d", at)
                    .isInstanceOf(DamagedFileException.class);
            assertThatThrownBy(() -> decrypt(reader, Arrays.copyOf(stored, at)))
                    .as("%d bytes", at)
                    .isInstanceOf(DamagedFileException.class);
        }
    }

    @Test
    void a_writer_recognizes_the_files_that_have_exactly_its_recipients() throws IOException {
        List<AgeKeys> writers = List.of(AgeKeys.NONE, KEY.writer(), OTHER.writer(), BOTH);

        for (AgeKeys author : writers) {
            byte[] stored = encrypt(author, content(10));
            for (AgeKeys writer : writers) {
                assertThat(writer.wouldWrite(new ByteArrayInputStream(stored))).isEqualTo(writer.equals(author));
            }
        }
    }
}
