/// Both sides of replication together: whom this node follows, who follows it, and who may change that.
///
/// | file | what |
/// |---|---|
/// | [Replication] | the commands of replication, and the work of each turn |
/// | `StreamUpkeep` | pings and GETACK in the stream; how much of the backlog is kept |
/// | `ReplicaReports` | who hears of a replica's greeting, acks and probes |
/// | [MemberReplication] | what a set's membership has replication do |
/// | [SetReplication] | does that, in place of `REPLICAOF` |
/// | [Failover] | FAILOVER: a master of no set changes places with a replica |
/// | [CycleProbes] | finds a cycle that is made of replicas alone |
/// | [ReplicationInfo] | INFO replication, and ROLE |
@NullMarked
package io.redisreplicaset.datanode.engine.replication;

import org.jspecify.annotations.NullMarked;
