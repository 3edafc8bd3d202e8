package io.redisreplicaset.datanode.persistence.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Executor;

/// The file system of this machine.
public final class SystemVolume implements Volume {
    private final Executor closer;

    /// @param closer the executor that closes deleted files; closing frees their disk space, which takes seconds
    ///     for a large file
    public SystemVolume(Executor closer) {
        this.closer = closer;
    }

    @Override
    public OpenFile open(Path file) throws IOException {
        return new SystemFile(FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void remove(Path file) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        // Keep the file open so that the unlink is fast: its blocks are only freed on close.
        SystemFile held = new SystemFile(FileChannel.open(file, StandardOpenOption.READ));
        try {
            Files.deleteIfExists(file);
        } finally {
            closer.execute(held::close);
        }
    }

    @Override
    public void makeDirectory(Path directory) throws IOException {
        Files.createDirectories(directory);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        DirectorySync.sync(directory);
    }

    static void closeQuietly(Closeable file) {
        try {
            file.close();
        } catch (IOException _) {
            // Safe to ignore: the file was only read, or all data that must be durable was already fsynced.
        }
    }

    private record SystemFile(FileChannel channel) implements OpenFile {
        @Override
        public void write(ByteBuffer bytes, long position) throws IOException {
            long at = position;
            while (bytes.hasRemaining()) {
                at += channel.write(bytes, at);
            }
        }

        @Override
        public void truncate(long length) throws IOException {
            channel.truncate(length);
        }

        @Override
        public void sync() throws IOException {
            channel.force(false);
        }

        @Override
        public void close() {
            closeQuietly(channel);
        }
    }
}
