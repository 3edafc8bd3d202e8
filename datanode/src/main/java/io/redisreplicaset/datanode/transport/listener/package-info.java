/// The listening sockets, which pass each new connection to a session, the proxy or the standby thread.
///
/// Start with [Listeners].
@NullMarked
package io.redisreplicaset.datanode.transport.listener;

import org.jspecify.annotations.NullMarked;
