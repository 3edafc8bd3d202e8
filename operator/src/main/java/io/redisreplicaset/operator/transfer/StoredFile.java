package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.text.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/// One file of a store, with a write that is safe to repeat. A volume and a write-once bucket refuse a second write,
/// also if only the reply to the first was lost.
public record StoredFile(Store store, String path) {
    private static final int BLOCK_BYTES = 64 * 1024;

    /// Writes the file, unless the store already has it with this content.
    ///
    /// @return the SHA-256 of the content
    /// @throws DamagedFileException if the store refuses, and has the file with other content
    public String write(InputStream content, long bytes) throws IOException {
        MessageDigest digest = Digests.create("SHA-256");
        long[] readBytes = {0};
        InputStream source = new DigestInputStream(new CountingStream(content, read -> readBytes[0] += read), digest);
        try {
            store.write(path, source, bytes);
            return hex(digest);
        } catch (IOException refused) {
            String stored = sha256After(refused);
            drain(source, bytes - readBytes[0]);
            requireSame(stored, hex(digest));
            return stored;
        }
    }

    /// Like [#write(InputStream, long)], for content whose SHA-256 is known, so that it is not hashed again.
    public void write(InputStream content, long bytes, String sha256) throws IOException {
        try {
            store.write(path, content, bytes);
        } catch (IOException refused) {
            requireSame(sha256After(refused), sha256);
        }
    }

    private void requireSame(String stored, String wanted) throws DamagedFileException {
        if (!stored.equals(wanted)) {
            throw new DamagedFileException(path + " already exists with other content, and cannot be replaced");
        }
    }

    /// Throws the write's failure if there is no file to compare.
    private String sha256After(IOException refused) throws IOException {
        Optional<String> stored;
        try {
            stored = sha256();
        } catch (IOException unreadable) {
            refused.addSuppressed(unreadable);
            throw refused;
        }
        return stored.orElseThrow(() -> refused);
    }

    /// Reads rather than skips, so that the digest gets the bytes.
    private static void drain(InputStream source, long bytes) throws IOException {
        byte[] block = new byte[BLOCK_BYTES];
        long left = bytes;
        int read;
        while ((read = source.readNBytes(block, 0, (int) Math.min(block.length, left))) > 0) {
            left -= read;
        }
    }

    /// Downloads the file; empty if it does not exist.
    public Optional<String> sha256() throws IOException {
        Optional<InputStream> file = store.read(path);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        MessageDigest digest = Digests.create("SHA-256");
        try (InputStream in = new DigestInputStream(file.get(), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return Optional.of(hex(digest));
    }

    private static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }
}
