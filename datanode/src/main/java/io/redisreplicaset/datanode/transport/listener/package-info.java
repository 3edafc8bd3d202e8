/// The listening sockets, which pass each new connection to a session, the proxy or the standby thread.
///
/// | file | responsibility |
/// |---|---|
/// | [Listeners], `BindAddress` | the listening sockets; `bind` |
@NullMarked
package io.redisreplicaset.datanode.transport.listener;

import org.jspecify.annotations.NullMarked;
