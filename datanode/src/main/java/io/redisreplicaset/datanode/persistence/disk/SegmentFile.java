package io.redisreplicaset.datanode.persistence.disk;

import static io.redisreplicaset.datanode.replication.backlog.SegmentStore.CHUNK_BYTES;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;

/// One segment of the disk backlog: plain bytes of the replication stream. A segment does not outlive its process, so
/// its checksums stay in memory. All calls block.
final class SegmentFile {
    /// The alignment of the buffers, which direct I/O needs.
    static final int ALIGNMENT = 4096;

    private final Path path;
    private final FileChannel channel;
    private final List<Long> checksums = new ArrayList<>();

    private SegmentFile(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /// Bypasses the page cache, whose dirty pages count against the memory limit and delay other files' fsyncs. Where
    /// the file system cannot, each write is synchronous instead.
    static SegmentFile create(Path path) throws IOException {
        try {
            boolean isAligned =
                    ALIGNMENT % Files.getFileStore(path.resolveSibling(".")).getBlockSize() == 0;
            return open(path, isAligned ? directOption() : StandardOpenOption.DSYNC);
        } catch (IOException | UnsupportedOperationException | ReflectiveOperationException unsupported) {
            return open(path, StandardOpenOption.DSYNC);
        }
    }

    /// `O_DIRECT`. Uses reflection, because the compiler's warning about jdk.unsupported cannot be suppressed.
    private static OpenOption directOption() throws ReflectiveOperationException {
        return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                .getField("DIRECT")
                .get(null);
    }

    private static SegmentFile open(Path path, OpenOption mode) throws IOException {
        Set<OpenOption> options =
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE, mode);
        return new SegmentFile(
                path,
                FileChannel.open(
                        path,
                        options,
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
    }

    long bytes() {
        return (long) checksums.size() * CHUNK_BYTES;
    }

    void append(ByteBuffer chunk) throws IOException {
        long position = bytes();
        // Counted first, so that the chunks after a failed write keep their positions.
        checksums.add(checksum(chunk));
        if (channel.write(chunk, position) != CHUNK_BYTES) {
            throw new IOException("the disk is full");
        }
    }

    void read(int index, ByteBuffer chunk) throws IOException {
        long position = (long) index * CHUNK_BYTES;
        if (channel.read(chunk, position) != CHUNK_BYTES || checksum(chunk.flip()) != checksums.get(index)) {
            throw new IOException(path.getFileName() + " is damaged after byte " + position);
        }
    }

    private static long checksum(ByteBuffer chunk) {
        CRC32C crc = new CRC32C();
        crc.update(chunk.duplicate());
        return crc.getValue();
    }

    void delete() throws IOException {
        try (channel) {
            Files.deleteIfExists(path);
        }
    }
}
