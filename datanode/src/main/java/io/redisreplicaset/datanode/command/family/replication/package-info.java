/// Replication commands: REPLICAOF, PSYNC, WAIT, ROLE and REPLICASET.
///
/// | file | responsibility |
/// |---|---|
/// | [ReplicationCommands] | registers all replication commands |
/// | `WaitAofCommand` | WAITAOF |
@NullMarked
package io.redisreplicaset.datanode.command.family.replication;

import org.jspecify.annotations.NullMarked;
