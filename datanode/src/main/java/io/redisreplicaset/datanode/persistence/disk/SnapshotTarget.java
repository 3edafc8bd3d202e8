package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;

/// The destination of a snapshot. Calls may block on disk I/O and are never concurrent.
public interface SnapshotTarget {
    /// Prepares the destination for the snapshot's first write.
    ///
    /// @throws IOException with the file name and the cause; no file is left behind
    void begin() throws IOException;

    /// Writes the first `length` bytes. The caller reuses the array afterwards.
    ///
    /// @throws IOException with the file name and the cause; the caller must then discard the snapshot
    void write(byte[] bytes, int length) throws IOException;

    /// Completes the snapshot after the last write.
    ///
    /// @throws IOException with the file name and the cause
    void end() throws IOException;

    /// Deletes the partial snapshot.
    void discard();
}
