package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/// The file system calls that affect crash consistency, abstracted so that tests can inject an error or a power loss at
/// each one. All calls block.
public interface Volume {
    /// A file that is open for writing, by one thread at a time.
    interface OpenFile {
        /// Writes all that remains of `bytes`.
        void write(ByteBuffer bytes, long position) throws IOException;

        void truncate(long length) throws IOException;

        /// Fsyncs the content. The directory entry also needs [Volume#syncDirectory] to be durable.
        void sync() throws IOException;

        void close();
    }

    /// Opens a file without truncating it, creating it if necessary.
    OpenFile open(Path file) throws IOException;

    /// Opens a file and truncates any existing content.
    default OpenFile openEmpty(Path file) throws IOException {
        OpenFile open = open(file);
        try {
            open.truncate(0);
            return open;
        } catch (IOException refused) {
            open.close();
            throw refused;
        }
    }

    /// Replaces `to` atomically.
    void rename(Path from, Path to) throws IOException;

    /// Makes `link`, which must not exist, a hard link to `file`.
    default void link(Path file, Path link) throws IOException {
        Files.createLink(link, file);
    }

    /// Deletes a file if it exists.
    void remove(Path file) throws IOException;

    /// Creates a directory unless it exists.
    void makeDirectory(Path directory) throws IOException;

    /// Deletes an empty directory if it exists.
    default void removeDirectory(Path directory) throws IOException {
        Files.deleteIfExists(directory);
    }

    /// Fsyncs a directory to make its entries durable.
    void syncDirectory(Path directory) throws IOException;
}
