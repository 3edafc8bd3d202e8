/// The replication model: replication ids, offsets, the backlog, and the choice between partial and full sync.
///
/// Decisions are total functions of their arguments. The socket code that executes them is in other packages.
///
/// Start with [ReplicationHistory] and [ReplicationStream].
@NullMarked
package io.redisreplicaset.datanode.replication;

import org.jspecify.annotations.NullMarked;
