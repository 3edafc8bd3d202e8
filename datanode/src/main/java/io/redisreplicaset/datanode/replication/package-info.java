/// The replication model: replication ids, offsets, the backlog, and the choice between partial and full sync.
///
/// Decisions are total functions of their arguments. The socket code that executes them is in other packages.
///
/// | file | duty |
/// |---|---|
/// | [ReplicationHistory], [ReplicationId] | this node's current and previous replication id; one id |
/// | [ReplicationStream] | the buffer shared by the backlog and all replicas |
/// | [BacklogRange], [BacklogReport] | the offsets that the backlog covers; its state for INFO |
/// | [PsyncRequest], [PsyncVerdict] | a replica's PSYNC request; the master's decision |
/// | [CommitNotice] | the commit offset on a replication link, outside the stream |
/// | [SnapshotFraming] | how a replica detects the end of the RDB in a full sync |
/// | [FullSyncLog] | the reason and the attempts of each replica's last full sync |
/// | `LargeWrites` | the largest write that the stream holds in memory |
@NullMarked
package io.redisreplicaset.datanode.replication;

import org.jspecify.annotations.NullMarked;
