/// Graceful shutdown, in stages that each have a timeout.
///
/// Start with [Shutdown].
@NullMarked
package io.redisreplicaset.datanode.engine.shutdown;

import org.jspecify.annotations.NullMarked;
