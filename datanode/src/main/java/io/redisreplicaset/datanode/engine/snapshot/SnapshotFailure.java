package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.persistence.disk.DiskErrorText;
import java.io.IOException;

/// Why a snapshot was not written.
///
/// @param what the log text, with the file and the operation
/// @param reason a short user-facing reason, without file names
public record SnapshotFailure(Kind kind, String what, String reason) {
    /// The cause of the failure.
    public enum Kind {
        /// The disk returned an error or hangs.
        DISK,
        /// Copy-on-write memory exceeded its budget. This is transient: the next snapshot may succeed.
        MEMORY,
        /// The snapshot is no longer needed.
        CANCELLED
    }

    static final SnapshotFailure NO_MEMORY = new SnapshotFailure(
            Kind.MEMORY,
            "writes outpaced the snapshot and used up its copy-on-write memory",
            "out of copy-on-write memory");

    static final SnapshotFailure SILENT_DISK = new SnapshotFailure(
            Kind.DISK,
            "the disk has not answered for " + SnapshotStallDetector.LIMIT_SECONDS + " s",
            "the disk is not responding");

    static final SnapshotFailure ON_REQUEST =
            new SnapshotFailure(Kind.DISK, "aborted by DEBUG FAIL-SAVE", "a client sent DEBUG FAIL-SAVE");

    static SnapshotFailure of(IOException refused) {
        return new SnapshotFailure(Kind.DISK, String.valueOf(refused.getMessage()), DiskErrorText.of(refused));
    }

    static SnapshotFailure cancelled(String why) {
        return new SnapshotFailure(Kind.CANCELLED, why, why);
    }
}
