/// Redis's RDB format, used in `dump.rdb` and in a full sync.
///
/// ```
///   "REDIS" version
///   aux fields                         redis-ver, repl-id, repl-offset, …
///   function libraries
///   { database n, its sizes
///     { [expiry time] type key value } }
///   end, checksum
/// ```
/// [io.redisreplicaset.datanode.persistence.rdb.DumpPayload] serializes a single value for DUMP and RESTORE;
/// [io.redisreplicaset.datanode.persistence.rdb.LibrariesPayload] serializes function libraries.
///
/// This package does no I/O: the caller owns the file or socket and decides how much to process at a time. Reading and
/// writing are incremental, so that a huge value does not stall clients. Not thread-safe.
///
/// Input comes from peers and disks, so every length is validated before memory is allocated. Input that cannot be
/// loaded is rejected with its offset: [io.redisreplicaset.datanode.persistence.rdb.RdbFormatException].
///
/// Start with [RdbReader] and [RdbWriter].
@NullMarked
package io.redisreplicaset.datanode.persistence.rdb;

import org.jspecify.annotations.NullMarked;
