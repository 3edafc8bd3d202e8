/// Logic for replicating from a source, an external server that the replica set's master follows: which full syncs to
/// accept, the lag, and the cut-over of writes. Uses no sockets or clocks. The user guide is `docs/import.md`.
///
/// | file | responsibility |
/// |---|---|
/// | [SourceAccess] | the source's address and credentials |
/// | [SourceInfo] | the source's parsed INFO |
/// | [FullSyncPolicy] | whether a full sync may replace the replica set's data |
/// | [SourceLag] | replication lag behind the source |
/// | [Takeover] | where a set that yielded can follow its successor |
/// | [Cutover] | the steps that move writes from the source to the replica set |
@NullMarked
package io.redisreplicaset.datanode.source;

import org.jspecify.annotations.NullMarked;
