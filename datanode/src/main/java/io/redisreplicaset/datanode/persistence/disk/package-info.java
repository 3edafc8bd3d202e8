/// Disk I/O for RDB snapshots and the AOF; [AofDirectory] explains the latter. A snapshot is written to a temporary
/// file, which atomically replaces the previous one.
///
/// ```
///   snapshot thread:  SharedSnapshotFile  ---------------------.
///   main thread:      blocks --> [ bounded queue ] --> disk ---+--> temp file --fsync--> rename --> fsync directory
///   main thread:      SnapshotTail, BackgroundSnapshotReader <-- disk <-----'
/// ```
///
/// | file | duty |
/// |---|---|
/// | [SnapshotDisk] | the entry point: opens snapshot files and removes leftovers |
/// | [SharedSnapshotFile], [SnapshotTarget] | a snapshot job's output, shared by saves and full syncs |
/// | [SnapshotTail] | reads that output for one replica while it is written |
/// | [BackgroundSnapshotFile] | writes an RDB from blocks that the main thread queues |
/// | [BackgroundSnapshotReader] | reads an existing file in the background |
/// | [SnapshotFile], `WriteBehind` | a temporary file, and its page cache writeback |
/// | [DiskWorker], [DiskThread], [DiskErrorText] | the thread for blocking I/O; disk error text |
/// | [SnapshotExecutor], [SnapshotThreads] | the threads that run snapshot jobs |
/// | `YieldBudget` | limits how much CPU time a snapshot job yields |
/// | [AofDirectory], [AofPart] | the AOF directory; one file found in it |
/// | [AofBase], `AofIncrement` | a base file being written; the open incremental file |
/// | [Volume], [SystemVolume] | the interface for file system changes; its real implementation |
/// | [UncertainDiskException] | a failure after which a file must not be appended to |
/// | [PageCache] | drops a file from the page cache |
/// | `LinuxCalls` | page cache system calls that Java lacks |
/// | [SnapshotBlocks] | a source of RDB blocks for loading |
/// | `BlockingSnapshotReader` | such a source that reads on the calling thread |
/// | [DirectorySync] | fsyncs a directory |
/// | [SpillFiles] | buffers that do not fit in memory |
///
/// The main thread blocks here only for synchronous saves and reloads, at shutdown, and when the AOF is opened or
/// turned off.
/// | [SegmentFiles], `SegmentFile` | the files of the disk backlog; one of them |
@NullMarked
package io.redisreplicaset.datanode.persistence.disk;

import org.jspecify.annotations.NullMarked;
