package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/// Every call on which it depends what a crash leaves of the files, so that a test can fail each, or cut the power
/// there. All wait for the disk.
public interface Volume {
    /// A file that is open for writing, by one thread at a time.
    interface OpenFile {
        /// Writes all that remains of `bytes`.
        void write(ByteBuffer bytes, long position) throws IOException;

        void truncate(long length) throws IOException;

        /// Makes the content outlast a power cut. The name needs [Volume#syncFolder].
        void sync() throws IOException;

        void close();
    }

    /// Opens a file as it is, or makes an empty one.
    OpenFile open(Path file) throws IOException;

    /// Opens a file without what an earlier process may have left in it.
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

    /// Replaces `to` in one step.
    void rename(Path from, Path to) throws IOException;

    /// Removes a file, if it is there.
    void remove(Path file) throws IOException;

    /// Makes a folder, if it is not there.
    void makeFolder(Path folder) throws IOException;

    /// Makes the names in a folder outlast a power cut.
    void syncFolder(Path folder) throws IOException;
}
