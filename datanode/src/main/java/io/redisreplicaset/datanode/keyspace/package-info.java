/// The keyspace: numbered databases of keys, values and TTLs, stored off-heap in
/// [io.redisreplicaset.datanode.memory.Memory].
///
/// Start with [Keyspace].
///
/// The main thread owns all of it, without locks. There is no protocol code or I/O, and callers pass in the time. The
/// snapshot thread reads a point-in-time [io.redisreplicaset.datanode.memory.SnapshotView] through the same reader
/// classes.
///
/// A command looks up a [StoredKey], reads it, and passes it back to [Database] to modify it. Commands never see
/// addresses: if a write moves the record, the [StoredKey] is updated.
@NullMarked
package io.redisreplicaset.datanode.keyspace;

import org.jspecify.annotations.NullMarked;
