/// Replication commands: REPLICAOF, PSYNC, WAIT, ROLE and REPLICASET.
///
/// Start with [ReplicationCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.replication;

import org.jspecify.annotations.NullMarked;
