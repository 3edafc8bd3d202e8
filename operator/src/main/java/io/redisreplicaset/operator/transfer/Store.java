package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/// Where backups are kept. Paths are relative, with slashes. Failures name the path, and no secret.
sealed interface Store permits S3Store, FolderStore {
    /// Makes a file of exactly so many bytes of the stream. It appears whole, and durably, or not at all.
    ///
    /// @throws EOFException the stream has fewer
    void write(String path, InputStream content, long bytes) throws IOException;

    /// Empty where there is no such file.
    Optional<InputStream> read(String path) throws IOException;

    /// Removes this one file, and what a writer of it left when it was killed. It is no failure if there is nothing.
    void remove(String path) throws IOException;
}
