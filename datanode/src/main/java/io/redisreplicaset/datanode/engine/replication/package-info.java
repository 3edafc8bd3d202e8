/// Combines the master side and the replica side of replication, and handles role changes.
///
/// Start with [Replication].
@NullMarked
package io.redisreplicaset.datanode.engine.replication;

import org.jspecify.annotations.NullMarked;
