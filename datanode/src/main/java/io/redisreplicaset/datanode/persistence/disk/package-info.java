/// Snapshots and the append-only file on the disk; [AofFolder] explains the latter. A snapshot is written beside the
/// one that is there, and put in its place whole or not at all.
///
/// ```
///   walk:   SharedSnapshotFile  ---------------------.
///   owner:  blocks --> [ at most so many ] --> disk --+--> temp file --fsync--> rename --fsync of the folder-->
///   owner:  SnapshotTail, BackgroundSnapshotReader <-- disk <-----'
/// ```
///
/// | file | duty |
/// |---|---|
/// | [SnapshotDisk] | the entrance: opens snapshots, and removes what was left behind |
/// | [SharedSnapshotFile], [SnapshotTarget] | one that a walk over the data writes, for all who need it |
/// | [SnapshotTail] | reads that while it is written, for one replica |
/// | [BackgroundSnapshotFile] | one whose blocks the owner hands over, without waiting |
/// | [BackgroundSnapshotReader] | reads one that is there |
/// | [SnapshotFile], `WriteBehind` | a file under a temporary name, and its way from memory to the disk |
/// | [DiskWorker], [DiskThread], [DiskReason] | who waits for the disk, and why it refused |
/// | [WalkWorker], [WalkThreads] | who walks over the data of an instant |
/// | `Courtesy` | how much time a walk gives to others |
/// | [AofFolder], [AofPart] | the files of the append-only file; one of them as it was found |
/// | [AofBase], `AofIncrement` | its base while a walk writes it; the part that grows |
/// | [Volume], [SystemVolume] | the calls by which these change a file system; that of this machine |
/// | [UncertainDiskException] | a failure after which a file must not be continued |
/// | `LinuxCalls` | what Java can't tell Linux |
/// | [SnapshotBlocks] | the bytes of a snapshot on their way in, block after block |
/// | `AwaitedSnapshotBlocks` | the same, read on the thread that takes them |
/// | [FolderNames] | the fsync of a folder |
///
/// The owner of the data never waits here, but for SAVE, the end of the process, and when the append-only file is
/// opened or turned off.
@NullMarked
package io.redisreplicaset.datanode.persistence.disk;

import org.jspecify.annotations.NullMarked;
