package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/// The keys with which a process writes and reads data files in the [age](https://age-encryption.org/v1) format.
///
/// Encryption lies above the [Store]: a file keeps its name, and its size and checksum are those of the ciphertext. So
/// a writer can audit its files without a private key. A reader recognizes an encrypted file by its first line, because
/// one archive may have files with different recipients, or none.
///
/// @param recipients who can read new files; empty to write them in plain
/// @param identities the private keys
public record AgeKeys(List<AgeRecipient> recipients, List<AgeIdentity> identities) {
    public static final AgeKeys NONE = new AgeKeys(List.of(), List.of());

    private static final byte[] FIRST_LINE = "age-encryption.org/v1\n".getBytes(StandardCharsets.US_ASCII);

    /// The content of a file to write.
    public record Content(InputStream stream, long bytes) {}

    public AgeKeys {
        recipients = List.copyOf(recipients);
        identities = List.copyOf(identities);
    }

    /// Returns a stream that encrypts into `stored`. Closing it completes the file.
    public OutputStream encrypt(OutputStream stored) throws IOException {
        return recipients.isEmpty() ? stored : AgeEncryption.into(stored, recipients);
    }

    /// Returns the file to store for exactly `bytes` bytes of `plain`.
    public Content encrypt(InputStream plain, long bytes) throws IOException {
        if (recipients.isEmpty()) {
            return new Content(plain, bytes);
        }
        AgeEncryption encrypted = new AgeEncryption(plain, bytes, recipients);
        return new Content(encrypted, encrypted.totalBytes());
    }

    /// Returns the plain content of a stored file, whether or not that is encrypted. Reading it throws a
    /// [DamagedFileException] if the ciphertext has changed.
    ///
    /// @param path names the file in errors
    /// @throws MissingKeyException if none of the identities fits
    public InputStream decrypt(String path, InputStream stored) throws IOException {
        PushbackInputStream file = new PushbackInputStream(stored, FIRST_LINE.length);
        byte[] start = file.readNBytes(FIRST_LINE.length);
        file.unread(start);
        return Arrays.equals(start, FIRST_LINE) ? AgeDecryption.open(path, file, identities) : file;
    }

    /// Whether a stored file has exactly the recipients that a new one would get. Reads only its header.
    public boolean wouldWrite(InputStream stored) throws IOException {
        List<String> own = recipients.stream().map(AgeRecipient::key).sorted().toList();
        try (InputStream _ = NONE.decrypt("", stored)) {
            return own.isEmpty();
        } catch (MissingKeyException encrypted) {
            return !own.isEmpty()
                    && encrypted.recipients().stream().sorted().toList().equals(own);
        } catch (DamagedFileException _) {
            return false;
        }
    }
}
