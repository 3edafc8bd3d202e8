/// Sends writes to the replication stream and the AOF, and holds replies until they are safe.
///
/// Start with [WritePath].
@NullMarked
package io.redisreplicaset.datanode.engine.propagation;

import org.jspecify.annotations.NullMarked;
