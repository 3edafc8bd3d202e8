package io.redisreplicaset.datanode.persistence.disk;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.buffer.Spill;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps chunks in unnamed files of the data directory, and maps them for their readers. The kernel can drop their
/// pages at any time, so they need none of the memory limit, and no file outlives the process.
public final class SpillFiles implements Spill {
    /// A full file is flushed, so this also bounds the dirty pages, which the kernel cannot drop.
    private static final int FILE_BYTES = 4 << 20;

    /// Left free for the other files of the data node.
    private static final long MARGIN_BYTES = 48 << 20;

    private final Supplier<Path> directory;
    private final LongSupplier maxDirectoryBytes;
    private final Consumer<String> log;
    private final Tmpfs tmpfs = new Tmpfs();
    private @Nullable SpillFile newest;
    private int files;
    private String loggedError = "";

    /// @param maxDirectoryBytes `dir-max-size`; 0 for no limit
    public SpillFiles(Supplier<Path> directory, LongSupplier maxDirectoryBytes, Consumer<String> log) {
        this.directory = directory;
        this.maxDirectoryBytes = maxDirectoryBytes;
        this.log = log;
    }

    @Override
    public synchronized long bytes() {
        return (long) files * FILE_BYTES;
    }

    @Override
    public boolean hasSpace(long moreBytes) {
        try {
            requireSpace(directory.get(), moreBytes);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public synchronized @Nullable SharedBytes store(byte[] bytes, int offset, int length) {
        try {
            return fileFor(length).append(ByteBuffer.wrap(bytes).slice(offset, length));
        } catch (IOException failed) {
            String error = String.valueOf(failed.getMessage());
            if (!error.equals(loggedError)) {
                loggedError = error;
                log.accept("Large buffers cannot go to disk, and are limited to the free memory: " + error);
            }
            return null;
        }
    }

    private SpillFile fileFor(int length) throws IOException {
        if (newest != null && newest.usedBytes + length > FILE_BYTES) {
            try (FileChannel full = newest.channel) {
                newest = null;
                full.force(false);
            }
        }
        if (newest == null) {
            Path data = directory.get();
            requireSpace(data, 0);
            newest = new SpillFile(
                    data.resolve("spill-" + ProcessHandle.current().pid()));
            files++;
        }
        return newest;
    }

    private void requireSpace(Path data, long moreBytes) throws IOException {
        if (!Files.isDirectory(data)) {
            throw new IOException(data + " is not a directory");
        }
        if (tmpfs.contains(data)) {
            throw new IOException(data + " is in memory");
        }
        if (data.toFile().getUsableSpace() < moreBytes + MARGIN_BYTES) {
            throw new IOException("the volume of " + data + " is nearly full");
        }
        long max = maxDirectoryBytes.getAsLong();
        if (max > 0 && sizeOf(data.toFile(), 2) + bytes() + moreBytes + MARGIN_BYTES > max) {
            throw new IOException(data + " has nearly reached dir-max-size");
        }
    }

    private static long sizeOf(File file, int depth) {
        File[] children = depth == 0 ? null : file.listFiles();
        return children == null
                ? file.length()
                : Arrays.stream(children)
                        .mapToLong(child -> sizeOf(child, depth - 1))
                        .sum();
    }

    /// One file, which is deleted when its last chunk is released. Guarded by the enclosing object.
    private final class SpillFile {
        private final Arena arena = Arena.ofShared();
        private final FileChannel channel;
        private final MemorySegment mapped;
        private int usedBytes;
        private int chunks;

        SpillFile(Path path) throws IOException {
            Files.deleteIfExists(path);
            // On Unix, DELETE_ON_CLOSE removes the name at once.
            channel = FileChannel.open(
                    path,
                    StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            try {
                mapped = channel.map(FileChannel.MapMode.READ_WRITE, 0, FILE_BYTES, arena);
            } catch (IOException failed) {
                channel.close();
                throw failed;
            }
        }

        /// Writes through the channel: on a full disk, a write to the mapping would raise SIGBUS.
        SharedBytes append(ByteBuffer bytes) throws IOException {
            while (bytes.hasRemaining()) {
                channel.write(bytes, (long) usedBytes + bytes.position());
            }
            ByteBuffer view = mapped.asSlice(usedBytes, bytes.limit()).asByteBuffer();
            usedBytes += bytes.limit();
            chunks++;
            return SharedBytes.chunk(view, this::release);
        }

        private void release() {
            synchronized (SpillFiles.this) {
                if (--chunks > 0) {
                    return;
                }
                newest = equals(newest) ? null : newest;
                files--;
                arena.close();
                try {
                    channel.close();
                } catch (IOException _) {
                    // Its content is no longer needed.
                }
            }
        }
    }
}
