package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.text.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.concurrent.Semaphore;

/// Compresses and uploads one stream's segments. It keeps their order, so a kill leaves no gap.
///
/// @param heapKibibytes shared by all shards, because the store holds an upload's current part in memory
record SegmentUploader(ArchivedStream stream, Semaphore heapKibibytes) {
    /// The budget for `heapKibibytes`: two parts, of which the SDK makes a copy each.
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
        Path compressed = entry.file().resolveSibling(entry.file().getFileName() + ".gz");
        try {
            Segment segment = entry.segment().withChecksum(compress(entry.file(), compressed));
            upload(segment, compressed);
        } finally {
            Files.deleteIfExists(compressed);
        }
        entry.flushes().forEach(stream::add);
        stream.spool().remove(entry);
    }

    private void upload(Segment segment, Path file) throws IOException, InterruptedException {
        long bytes = Files.size(file);
        int kibibytes = (int) Math.min(MAX_PART_KIBIBYTES, bytes / 1024 + 1);
        heapKibibytes.acquire(kibibytes);
        try (InputStream content = Files.newInputStream(file)) {
            // If the store has a damaged copy, the next audit finds that its size differs.
            boolean _ = stream.directory().write(segment.path(), content, bytes);
            stream.add(segment, bytes);
        } finally {
            heapKibibytes.release(kibibytes);
        }
    }

    /// Returns the SHA-256 of the compressed file.
    private static String compress(Path from, Path to) throws IOException {
        MessageDigest digest = Digests.create("SHA-256");
        try (InputStream in = Files.newInputStream(from);
                OutputStream out = new FastGzip(new DigestOutputStream(Files.newOutputStream(to), digest))) {
            byte[] block = new byte[BUFFER_BYTES];
            for (int read = in.read(block); read > 0; read = in.read(block)) {
                out.write(block, 0, read);
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
