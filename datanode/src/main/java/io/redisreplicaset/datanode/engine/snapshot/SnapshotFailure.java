package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.persistence.disk.DiskReason;
import java.io.IOException;

/// Why a snapshot was not written.
///
/// @param what for the log: which file, and what was done with it
/// @param reason in plain words, without names of files
public record SnapshotFailure(Kind kind, String what, String reason) {
    /// Who is to blame.
    public enum Kind {
        /// The disk refused, or hangs.
        DISK,
        /// More was changed meanwhile than memory has room for. Nothing is wrong: the next one may succeed.
        MEMORY,
        /// Nobody wants it any more.
        CANCELLED
    }

    static final SnapshotFailure NO_MEMORY = new SnapshotFailure(
            Kind.MEMORY,
            "changes came faster than the snapshot could be written, and took all the memory that it may hold",
            "changes came too fast");

    static final SnapshotFailure SILENT_DISK = new SnapshotFailure(
            Kind.DISK,
            "the disk has not answered for " + SnapshotPatience.LIMIT_SECONDS + " s",
            "the disk does not answer");

    static final SnapshotFailure ON_REQUEST =
            new SnapshotFailure(Kind.DISK, "DEBUG FAIL-SAVE has ended it", "a client has asked for a failure");

    static SnapshotFailure of(IOException refused) {
        return new SnapshotFailure(Kind.DISK, String.valueOf(refused.getMessage()), DiskReason.of(refused));
    }

    static SnapshotFailure cancelled(String why) {
        return new SnapshotFailure(Kind.CANCELLED, why, why);
    }
}
