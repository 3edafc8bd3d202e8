package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.nio.file.Path;

/// Has the disk take a large file part by part while it is written, so that the last fsync has little left to do,
/// and keeps no part in the page cache: that counts against the memory limit of a container.
///
/// ```
///   | on the disk, not in memory | on its way to the disk | being written |
///                                '-------- 4 MB ----------'--- 4 MB ------'
/// ```
final class WriteBehind {
    static final long PART_BYTES = 4 * 1024 * 1024;

    private static final int NONE = -1;

    private final Path file;
    private final Volume.OpenFile open;
    private int descriptor = NONE;

    /// The disk has all before this.
    private long stored;

    /// The disk was told to take all before this.
    private long begun;

    WriteBehind(Path file, Volume.OpenFile open) {
        this.file = file;
        this.open = open;
    }

    /// So much was written so far.
    ///
    /// @throws IOException the disk refuses what it was given
    void wrote(long length) throws IOException {
        if (length - begun < PART_BYTES) {
            return;
        }
        if (descriptor == NONE && SnapshotDisk.IS_LINUX) {
            descriptor = LinuxCalls.open(file);
        }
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

    /// All is on the disk: keeps nothing of it in memory.
    void stored() {
        if (descriptor >= 0) {
            LinuxCalls.finishWriting(descriptor, stored, 0); // 0 is up to the end
        }
    }

    void close() {
        if (descriptor >= 0) {
            LinuxCalls.close(descriptor);
        }
        descriptor = NONE;
    }
}
