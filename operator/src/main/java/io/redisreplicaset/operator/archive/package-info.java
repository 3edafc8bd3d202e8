/// The format of a continuous archive, and what can be restored from it. Pure. See `docs/development/archive.md`.
///
/// The names of an archive's files say which part of which replication stream each one holds, so a listing shows
/// exactly what is there. The [ArchiveIndex] only caches one.
///
/// Start with [Timeline].
@NullMarked
package io.redisreplicaset.operator.archive;

import org.jspecify.annotations.NullMarked;
