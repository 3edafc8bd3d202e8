/// Logic for replicating from a source, an external server that the replica set's master follows: which full syncs to
/// accept, the lag, and the cut-over of writes. Uses no sockets or clocks. The user guide is `docs/import.md`.
///
/// Start with [SourceAccess] and [Cutover].
@NullMarked
package io.redisreplicaset.datanode.source;

import org.jspecify.annotations.NullMarked;
