/// Memory accounting and limits.
///
/// Start with [Reservations].
@NullMarked
package io.redisreplicaset.datanode.engine.limits;

import org.jspecify.annotations.NullMarked;
