/// The append-only file: every change on the disk, and the data from there when the node starts.
///
/// ```
///   owner:   commands --> Journal --end of a turn--> one batch, sealed          replies and acks that waited
///   disk:                                                '--> write, fsync -------------^
///   walk:    all data of an instant --> a new base, in the place of all that came before that instant
/// ```
/// One batch is under way at a time. What comes meanwhile is the next one, so the slower the disk, the more clients
/// share an fsync. The owner waits for the disk only at the start, at the end, and when the file is turned off.
///
/// | file | what |
/// |---|---|
/// | [AppendOnlyFile] | the entrance: commands, settings, turns and INFO |
/// | [AofHistory] | what the file is told of the history, and tells of the disk |
/// | `AofWriter` | what is written and fsynced when, and what becomes of a refusal |
/// | `DiskHealth` | decides whether writes go on, wait, or are refused |
/// | `DiskJobs` | work for the disk's thread, one job at a time |
/// | `AofRewrites` | new bases: when one is due, and its way |
/// | `AofReplay`, `PartReplay` | the data from all parts; from one of them |
/// | [AofAtStart] | what a node loads when it starts, and what it writes before it serves |
/// | `AofReload` | DEBUG LOADAOF |
@NullMarked
package io.redisreplicaset.datanode.engine.aof;

import org.jspecify.annotations.NullMarked;
