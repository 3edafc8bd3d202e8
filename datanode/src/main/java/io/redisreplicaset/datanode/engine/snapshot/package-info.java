/// RDB snapshots: writing them to disk and to replicas, and loading them at startup or from an upstream.
///
/// The main thread starts a snapshot between two commands, in constant time, and serialises nothing. The snapshot
/// thread writes it to a file at its own speed and never waits for a socket:
///
/// ```
///   main:     command | begin | command | command | ... (copy-on-write)           | end | command
///   snapshot:              '--> SnapshotJob: all keys of that instant ---> file --'
///                                                                           |--> renamed: BGSAVE, SAVE, save points
///                                                                           '--> tailed while written: replicas
/// ```
/// One snapshot job runs at a time, and serves every consumer that is waiting when it starts. Only SAVE, DEBUG RELOAD,
/// FLUSHALL's save and the save at shutdown block the event loop.
///
/// | file | what |
/// |---|---|
/// | [SnapshotScheduler] | starts and ends snapshot jobs, and tracks their consumers and memory budget |
/// | `SnapshotJob` | one snapshot job, run by the snapshot thread |
/// | `SnapshotStallDetector` | detects a snapshot job that is stalled on a hung disk |
/// | `SaveCooldown` | postpones saves after a snapshot that delayed writes |
/// | [SnapshotFailure] | why a snapshot was not written |
/// | [SnapshotLoad], [RdbKeyspaceLoader] | load one RDB in time slices, and insert its keys |
/// | [SnapshotLoads] | the current load, and the INFO statistics of the last one |
/// | [RdbMetadataSource], [RdbMetadata] | RDB metadata: to be written, and as read |
/// | [SnapshotAux] | encodes the metadata as RDB aux fields |
/// | [Snapshots] | SAVE, BGSAVE and the save points |
/// | [Saves] | the save operations that replica set membership needs |
/// | [SnapshotStatus] | results of past saves, and whether the next one is due |
/// | [SnapshotInfo] | the `persistence` section of INFO |
/// | [RdbStartupLoader] | loads the RDB file at startup |
/// | [LoadBackoff] | backoff for loads that ran out of memory |
/// | [SnapshotReload] | DEBUG RELOAD |
@NullMarked
package io.redisreplicaset.datanode.engine.snapshot;

import org.jspecify.annotations.NullMarked;
