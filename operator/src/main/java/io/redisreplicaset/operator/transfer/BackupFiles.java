package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.backup.TransferResult;
import io.redisreplicaset.operator.desired.BackupNames;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.sharding.ShardingIntent;
import io.redisreplicaset.operator.text.Digests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/// RDB backups in a store, each with a checksum file in `sha256sum --check` format. The checksum file is written last
/// and deleted first, so a backup that has one is complete.
///
/// @param keys encrypt and decrypt the RDB files. Checksums and sizes are those of the stored files
public record BackupFiles(Store store, AgeKeys keys) {
    public static final String CHECKSUM_SUFFIX = ".sha256";
    public static final int CHECKSUM_CHARS = 64;

    public BackupFiles(Store store) {
        this(store, AgeKeys.NONE);
    }

    /// Fails if the backup already exists. Called first, so bad credentials fail before a data node starts a snapshot.
    void requireFree(String path) throws IOException {
        if (checksum(path).isPresent()) {
            throw new IOException(path + " already exists; backups are never overwritten");
        }
    }

    /// Writes a backup and its checksum file.
    public TransferResult save(String path, InputStream snapshot, long bytes) throws IOException {
        AgeKeys.Content file = keys.encrypt(snapshot, bytes);
        return saveAsItIs(path, file.stream(), file.bytes());
    }

    /// Writes a manifest and its checksum file. It has no keys or values, and is not encrypted.
    TransferResult save(String path, BackupManifest manifest) throws IOException {
        byte[] text = manifest.text().getBytes(StandardCharsets.UTF_8);
        return saveAsItIs(path, new ByteArrayInputStream(text), text.length);
    }

    private TransferResult saveAsItIs(String path, InputStream content, long bytes) throws IOException {
        String sha256 = new StoredFile(store, path).write(content, bytes);
        byte[] line = (sha256 + "  " + fileName(path) + "\n").getBytes(StandardCharsets.UTF_8);
        String _ = new StoredFile(store, path + CHECKSUM_SUFFIX).write(new ByteArrayInputStream(line), line.length);
        return new TransferResult(bytes, sha256);
    }

    /// Downloads a backup and verifies its checksum. On failure the target file must not be used.
    ///
    /// @param sha256 the expected checksum; empty to use the store's checksum file
    TransferResult fetch(String path, Optional<String> sha256, Path to) throws IOException {
        return fetch(path, sha256, to, _ -> {});
    }

    /// Like [#fetch(String, Optional, Path)].
    ///
    /// @param progress receives the size of each block that is read
    public TransferResult fetch(String path, Optional<String> sha256, Path to, LongConsumer progress)
            throws IOException {
        String wanted = wantedChecksum(path, sha256);
        MessageDigest digest = Digests.create("SHA-256");
        AtomicLong bytes = new AtomicLong();
        try (InputStream in = new CountingStream(open(path, digest), progress.andThen(bytes::addAndGet))) {
            copy(path, keys.decrypt(path, in), to);
            return verified(path, wanted, digest, bytes.get());
        }
    }

    /// Reads the manifest of a sharded set's backup, and verifies it as [#fetch] does.
    BackupManifest manifest(String path, Optional<String> sha256) throws IOException {
        String wanted = wantedChecksum(path, sha256);
        MessageDigest digest = Digests.create("SHA-256");
        try (InputStream in = open(path, digest)) {
            byte[] content = in.readNBytes(BackupManifest.MAX_BYTES);
            verified(path, wanted, digest, content.length);
            return BackupManifest.parse(new String(content, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException malformed) {
            throw new IOException(path + " is not a valid manifest: " + malformed.getMessage(), malformed);
        }
    }

    private String wantedChecksum(String path, Optional<String> given) throws IOException {
        return (given.isPresent() ? given : checksum(path))
                .orElseThrow(() -> new IOException("the store has no " + path + CHECKSUM_SUFFIX
                        + ": the path is wrong, or the backup was never completed"));
    }

    private InputStream open(String path, MessageDigest digest) throws IOException {
        return new DigestInputStream(
                store.read(path).orElseThrow(() -> new DamagedFileException("the store has no " + path)), digest);
    }

    private static TransferResult verified(String path, String wanted, MessageDigest digest, long bytes)
            throws IOException {
        String got = HexFormat.of().formatHex(digest.digest());
        if (!got.equals(wanted)) {
            throw new DamagedFileException(
                    path + " is damaged: expected SHA-256 " + wanted + ", got " + got + " of " + bytes + " bytes");
        }
        return new TransferResult(bytes, got);
    }

    /// Adds both paths to errors, because Java reports only "Premature EOF" or "No space left on device".
    private static void copy(String path, InputStream content, Path to) throws IOException {
        try {
            long _ = DirectoryStore.writeDurably(to, content, Long.MAX_VALUE);
        } catch (DamagedFileException damage) {
            throw damage;
        } catch (IOException failed) {
            throw new IOException(path + " could not be copied to " + to + ": " + PlainReason.of(failed), failed);
        }
    }

    public void remove(String path) throws IOException {
        remove(List.of(path));
    }

    /// Deletes backups, and then their unfinished uploads, so that a [Store.CleanupRefused] leaves no file behind.
    void remove(List<String> paths) throws IOException {
        List<String> removed = new ArrayList<>();
        for (String path : paths) {
            for (String file : removalOrder(path)) {
                store.remove(file);
                removed.add(file);
            }
        }
        for (String file : removed) {
            // Only an RDB is large enough for an upload in parts.
            if (!file.endsWith(CHECKSUM_SUFFIX) && !BackupNames.isManifest(file)) {
                store.abortUploads(file, file::equals);
            }
        }
    }

    /// Lists a backup's files. Those of shards go from the last, which may be incomplete, to the first. An interrupted
    /// removal thus leaves no gap that would hide files from the next one.
    private List<String> removalOrder(String path) throws IOException {
        List<String> files = new ArrayList<>(List.of(path + CHECKSUM_SUFFIX, path));
        if (BackupNames.isManifest(path)) {
            for (int number = completeShardFiles(path); number >= 0; number--) {
                files.addAll(removalOrder(BackupManifest.filePath(path, number)));
            }
        }
        return files;
    }

    private int completeShardFiles(String manifestPath) throws IOException {
        int complete = 0;
        while (complete < ShardingIntent.MAX_SHARDS
                && checksum(BackupManifest.filePath(manifestPath, complete)).isPresent()) {
            complete++;
        }
        return complete;
    }

    static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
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
}
