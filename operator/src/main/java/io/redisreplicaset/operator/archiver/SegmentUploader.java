package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.text.Digests;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.concurrent.Semaphore;

/// Compresses, encrypts and uploads one stream's segments. It keeps their order, so a kill leaves no gap.
///
/// @param heapKibibytes shared by all shards, because the store holds an upload's current part in memory
record SegmentUploader(ArchivedStream stream, Semaphore heapKibibytes) {
    /// The budget for `heapKibibytes`: two parts.
    static final int HEAP_KIBIBYTES = 16 * 1024;

    private static final int MAX_PART_KIBIBYTES = HEAP_KIBIBYTES / 2;
    private static final int BUFFER_BYTES = 64 * 1024;

    /// Waits for the next segment and uploads it.
    void uploadNext() throws IOException, InterruptedException {
        Spool.Entry entry = stream.spool().awaitFirst();
        // A flush comes first, so that no archived one is ever missing from the list.
        for (Flush flush : entry.flushes()) {
            stream.directory().writeEmpty(flush.path());
        }
        // A retry must send the same file under the same name, and no two encryptions give the same bytes.
        Path packed = entry.file().resolveSibling(entry.file().getFileName() + ".gz");
        String sha256 = Files.exists(packed) ? checksum(packed) : pack(entry.file(), packed);
        upload(entry.segment().withChecksum(sha256), packed, sha256);
        Files.delete(packed);
        entry.flushes().forEach(stream::add);
        stream.spool().remove(entry);
    }

    private void upload(Segment segment, Path file, String sha256) throws IOException, InterruptedException {
        long bytes = Files.size(file);
        int kibibytes = (int) Math.min(MAX_PART_KIBIBYTES, bytes / 1024 + 1);
        heapKibibytes.acquire(kibibytes);
        try (InputStream content = Files.newInputStream(file)) {
            // If the store has a damaged copy, the next audit finds that its size differs.
            boolean _ = stream.directory().write(segment.path(), content, bytes, sha256);
            stream.add(segment, bytes);
        } finally {
            heapKibibytes.release(kibibytes);
        }
    }

    /// Compresses and encrypts a file, and returns the SHA-256 of the result. A failure leaves no result.
    private String pack(Path from, Path to) throws IOException {
        MessageDigest digest = Digests.create("SHA-256");
        try (InputStream in = Files.newInputStream(from);
                // The cipher writes in pieces of 8 KiB.
                OutputStream stored = new BufferedOutputStream(
                        new DigestOutputStream(Files.newOutputStream(to), digest), BUFFER_BYTES);
                OutputStream out = new FastGzip(stream.directory().keys().encrypt(stored))) {
            copy(in, out);
        } catch (IOException failed) {
            Files.deleteIfExists(to);
            throw failed;
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static String checksum(Path file) throws IOException {
        MessageDigest digest = Digests.create("SHA-256");
        try (InputStream in = Files.newInputStream(file)) {
            copy(in, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static void copy(InputStream in, OutputStream out) throws IOException {
        byte[] block = new byte[BUFFER_BYTES];
        for (int read = in.read(block); read > 0; read = in.read(block)) {
            out.write(block, 0, read);
        }
    }
}
