package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.backup.TransferResult;
import io.redisreplicaset.operator.failure.PlainReason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/// RDB backups in a store, each with a checksum file in `sha256sum --check` format. The checksum file is written last
/// and deleted first, so a backup that has one is complete.
record Archive(Store store) {
    private static final String CHECKSUM_SUFFIX = ".sha256";
    private static final int CHECKSUM_CHARS = 64;

    /// Fails if the backup already exists. Called first, so bad credentials fail before a data node starts a snapshot.
    void requireFree(String path) throws IOException {
        if (checksum(path).isPresent()) {
            throw new IOException(path + " already exists; backups are never overwritten");
        }
    }

    TransferResult save(String path, InputStream snapshot, long bytes) throws IOException {
        MessageDigest digest = digest("SHA-256");
        store.write(path, new DigestInputStream(snapshot, digest), bytes);
        String sha256 = HexFormat.of().formatHex(digest.digest());
        byte[] line =
                (sha256 + "  " + path.substring(path.lastIndexOf('/') + 1) + "\n").getBytes(StandardCharsets.UTF_8);
        store.write(path + CHECKSUM_SUFFIX, new ByteArrayInputStream(line), line.length);
        return new TransferResult(bytes, sha256);
    }

    /// Downloads a backup and verifies its checksum. On failure the target file must not be used.
    ///
    /// @param sha256 the expected checksum; empty to use the store's checksum file
    TransferResult fetch(String path, Optional<String> sha256, Path to) throws IOException {
        String wanted = (sha256.isPresent() ? sha256 : checksum(path))
                .orElseThrow(() -> new IOException("the store has no " + path + CHECKSUM_SUFFIX
                        + ": the path is wrong, or the backup was never completed"));
        MessageDigest digest = digest("SHA-256");
        try (InputStream in = store.read(path).orElseThrow(() -> new IOException("the store has no " + path))) {
            long bytes = copy(path, new DigestInputStream(in, digest), to);
            String got = HexFormat.of().formatHex(digest.digest());
            if (!got.equals(wanted)) {
                throw new IOException(
                        path + " is damaged: wanted SHA-256 " + wanted + ", got " + got + " of " + bytes + " bytes");
            }
            return new TransferResult(bytes, got);
        }
    }

    /// Adds both paths to errors, because Java reports only "Premature EOF" or "No space left on device".
    private static long copy(String path, InputStream content, Path to) throws IOException {
        try {
            return DirectoryStore.writeDurably(to, content, Long.MAX_VALUE);
        } catch (IOException failed) {
            throw new IOException(path + " could not be copied to " + to + ": " + PlainReason.of(failed), failed);
        }
    }

    void remove(String path) throws IOException {
        store.remove(path + CHECKSUM_SUFFIX);
        store.remove(path);
    }

    private Optional<String> checksum(String path) throws IOException {
        Optional<InputStream> file = store.read(path + CHECKSUM_SUFFIX);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream in = file.get()) {
            return Optional.of(new String(in.readNBytes(CHECKSUM_CHARS), StandardCharsets.US_ASCII));
        }
    }

    static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support " + algorithm, e);
        }
    }
}
