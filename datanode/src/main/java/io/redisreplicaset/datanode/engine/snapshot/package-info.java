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
/// Start with [SnapshotScheduler].
@NullMarked
package io.redisreplicaset.datanode.engine.snapshot;

import org.jspecify.annotations.NullMarked;
