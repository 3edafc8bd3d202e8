/// Combines the master side and the replica side of replication, and handles role changes.
///
/// | file | what |
/// |---|---|
/// | [Replication] | replication commands and event-loop work |
/// | `ReplicationCron` | PING and GETACK in the stream; frees an unused backlog |
/// | `BacklogSizing` | the size of the backlog in memory and on disk |
/// | `ReplicaReports` | routes a replica's handshake, acks and probes |
/// | [MemberReplication] | the replication operations that membership uses |
/// | [SetReplication] | implements them; replaces `REPLICAOF` in a replica set |
/// | [Failover] | FAILOVER: a standalone master swaps roles with a replica |
/// | [CycleProbes] | detects replication cycles |
/// | [ReplicationInfo] | INFO replication, and ROLE |
@NullMarked
package io.redisreplicaset.datanode.engine.replication;

import org.jspecify.annotations.NullMarked;
