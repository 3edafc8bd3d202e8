package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/// Backup storage. Paths are relative and slash-separated. Error messages include the path but never a secret.
public interface Store {
    /// A file is deleted, but the store refuses to list or abort its partial uploads.
    final class CleanupRefused extends IOException {
        private static final long serialVersionUID = 1;

        CleanupRefused(IOException refusal) {
            super(
                    "the files are deleted, but unfinished uploads cannot be listed or aborted: "
                            + refusal.getMessage(),
                    refusal);
        }
    }

    /// Writes exactly `bytes` bytes from the stream to a new file, atomically and durably. It may fail if the file
    /// exists, or although it has written the file; [StoredFile] handles both.
    ///
    /// @throws EOFException if the stream ends early
    void write(String path, InputStream content, long bytes) throws IOException;

    /// Opens a file for reading; empty if it does not exist.
    Optional<InputStream> read(String path) throws IOException;

    /// Receives the files of a listing.
    interface Visitor {
        /// @param path relative to the listed directory
        /// @return whether to continue
        boolean visit(String path, long bytes) throws IOException;
    }

    /// Visits all files below a directory in the order of their paths, without holding them in memory.
    ///
    /// @param directory ends with a slash. A missing one counts as empty
    void list(String directory, Visitor visitor) throws IOException;

    /// The names of a directory's own subdirectories, in order.
    List<String> subdirectories(String directory) throws IOException;

    /// Deletes the file and any partial upload left by a killed writer. A missing file is not an error.
    void remove(String path) throws IOException;
}
