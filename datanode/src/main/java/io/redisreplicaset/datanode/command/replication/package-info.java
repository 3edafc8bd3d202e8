/// REPLICAOF, PSYNC, WAIT, ROLE, and REPLICASET.
///
/// | file | duty |
/// |---|---|
/// | [ReplicationCommands] | all of them |
/// | `WaitAofCommand` | WAITAOF |
@NullMarked
package io.redisreplicaset.datanode.command.replication;

import org.jspecify.annotations.NullMarked;
