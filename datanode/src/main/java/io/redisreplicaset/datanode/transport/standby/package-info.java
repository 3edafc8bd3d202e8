/// The thread that answers heartbeats and the operator while the main thread is busy.
///
/// Start with [ConnectionSorter].
@NullMarked
package io.redisreplicaset.datanode.transport.standby;

import org.jspecify.annotations.NullMarked;
