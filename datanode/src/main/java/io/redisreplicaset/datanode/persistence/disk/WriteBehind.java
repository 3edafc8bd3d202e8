package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.nio.file.Path;

/// Flushes a large file incrementally while it is written, so that the final fsync is short. Drops flushed ranges from
/// the page cache, which counts against a container's memory limit.
///
/// ```
///   | on disk, no longer cached  | writeback in progress  | being written |
///                                '-------- 4 MB ----------'--- 4 MB ------'
/// ```
final class WriteBehind {
    static final long PART_BYTES = 4 * 1024 * 1024;

    private static final int NONE = -1;

    private final Path file;
    private final Volume.OpenFile open;
    private int descriptor = NONE;

    /// All bytes before this offset are on disk.
    private long stored;

    /// Writeback has been started for all bytes before this offset.
    private long begun;

    WriteBehind(Path file, Volume.OpenFile open) {
        this.file = file;
        this.open = open;
    }

    /// Reports the file's current length, and starts writeback if enough new data has accumulated.
    ///
    /// @throws IOException if the flush fails
    void wrote(long length) throws IOException {
        if (length - begun < PART_BYTES) {
            return;
        }
        openDescriptor();
        if (descriptor < 0) {
            open.sync();
        } else {
            LinuxCalls.beginWriting(descriptor, begun, length - begun);
            if (begun > stored) {
                LinuxCalls.finishWriting(descriptor, stored, begun - stored);
            }
        }
        stored = begun;
        begun = length;
    }

    /// Opens the file by its name, so it must be called before the file is unlinked.
    void openDescriptor() {
        if (descriptor == NONE && SnapshotDisk.IS_LINUX) {
            descriptor = LinuxCalls.open(file);
        }
    }

    /// Drops the rest of the file from the page cache. Called after the final fsync.
    void stored() {
        if (descriptor >= 0) {
            LinuxCalls.finishWriting(descriptor, stored, 0); // length 0 means to the end of the file
        }
    }

    void close() {
        if (descriptor >= 0) {
            LinuxCalls.close(descriptor);
        }
        descriptor = NONE;
    }
}
