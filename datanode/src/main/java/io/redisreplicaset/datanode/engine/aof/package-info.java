/// The append-only file (AOF): logs every write to disk, and restores the data at startup.
///
/// ```
///   main thread:   commands --> AOF buffer --end of iteration--> one batch          held replies and acks
///   disk thread:                                                    '--> write, fsync -------^
///   snapshot job:  point-in-time data --> a new base file, which replaces all earlier files
/// ```
/// Only one batch is in flight. Writes that arrive meanwhile form the next one (group commit), so on a slower disk more
/// clients share an fsync. The main thread blocks on the disk only at startup, at shutdown, and when the AOF is
/// disabled.
///
/// Start with [AppendOnlyFile].
@NullMarked
package io.redisreplicaset.datanode.engine.aof;

import org.jspecify.annotations.NullMarked;
