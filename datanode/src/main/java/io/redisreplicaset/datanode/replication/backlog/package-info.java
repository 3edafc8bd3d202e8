/// The backlog on disk, and the replicas' positions in it. `docs/replication.md` has the overview.
///
/// ```
///   disk     [ segment ][ segment ][ segment ]
///   memory                             [ ReplicationStream ] <- writes
///                 ^                                  ^
///           BacklogReader                      BacklogReader
/// ```
///
/// | file | duty |
/// |---|---|
/// | [Backlog] | joins memory and disk, and falls back to memory |
/// | [BacklogReader], `ReadAhead` | one replica's position; its reads from disk |
/// | `SegmentLog` | the segments, and what is written and deleted next |
/// | [BacklogLimits], [DiskSpace], `DiskBudget` | the settings; the free space; the size that follows from both |
/// | `BacklogReach` | the backlog's size in seconds |
/// | [SegmentStore], `WatchedStore` | the interface to the files; detects a hung disk |
@NullMarked
package io.redisreplicaset.datanode.replication.backlog;

import org.jspecify.annotations.NullMarked;
