/// The proxy that forwards clients to the master.
///
/// Start with [MasterPort].
@NullMarked
package io.redisreplicaset.datanode.transport.proxy;

import org.jspecify.annotations.NullMarked;
