package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Backup storage. Paths are relative and slash-separated. Error messages include the path but never a secret.
public interface Store {
    /// The number of files that may be open for reading at once. Further requests may wait for one to be closed.
    int MAX_OPEN_READS = 64;

    /// The store refuses to list or abort unfinished uploads.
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
        /// @param path relative to the last slash of the listed prefix
        /// @return whether to continue
        boolean visit(String path, long bytes) throws IOException;
    }

    /// Visits all files whose paths begin with a prefix, in the order of their paths, without holding them in memory.
    ///
    /// @param prefix a directory with its slash, and optionally the start of a name. The directory need not exist
    void list(String prefix, Visitor visitor) throws IOException;

    /// The part of a prefix up to and including its last slash.
    static String directoryOf(String prefix) {
        return prefix.substring(0, prefix.lastIndexOf('/') + 1);
    }

    /// The names of a directory's own subdirectories, in order.
    List<String> subdirectories(String directory) throws IOException;

    /// Deletes the file, with one request. A missing file is not an error. On a volume, its partial file goes too.
    void remove(String path) throws IOException;

    /// Frees the parts that killed writers have left, which no listing shows. This is a billed listing, so call it
    /// once per backup or round, not per file. Only S3 keeps such parts for ever.
    ///
    /// @param prefix as for [#list]. MinIO finds only a file's whole path, and expires other uploads by itself
    /// @param isAbandoned receives each upload's whole path, and must reject one that is still running
    /// @throws CleanupRefused if the credentials or the server do not allow it
    default void abortUploads(String prefix, Predicate<String> isAbandoned) throws IOException {}
}
