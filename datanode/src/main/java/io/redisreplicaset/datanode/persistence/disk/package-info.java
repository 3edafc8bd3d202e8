/// Disk I/O for RDB snapshots and the AOF; [AofDirectory] explains the latter. A snapshot is written to a temporary
/// file, which atomically replaces the previous one.
///
/// ```
///   snapshot thread:  SharedSnapshotFile  ---------------------.
///   main thread:      blocks --> [ bounded queue ] --> disk ---+--> temp file --fsync--> rename --> fsync directory
///   main thread:      SnapshotTail, BackgroundSnapshotReader <-- disk <-----'
/// ```
///
/// Start with [SnapshotDisk].
///
/// The main thread blocks here only for synchronous saves and reloads, at shutdown, and when the AOF is opened or
/// turned off.
/// | [SegmentFiles], `SegmentFile` | the files of the disk backlog; one of them |
@NullMarked
package io.redisreplicaset.datanode.persistence.disk;

import org.jspecify.annotations.NullMarked;
