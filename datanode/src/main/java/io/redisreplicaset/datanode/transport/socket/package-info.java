/// Operations on one socket, on any event loop.
///
/// | file | responsibility |
/// |---|---|
/// | [ReadSwitch] | pauses and resumes reading from a connection |
/// | [HostResolver], [ConnectionAddresses] | non-blocking DNS lookups; a connection's addresses as text |
/// | [ChannelActions], [SocketOptions] | fire-and-forget channel operations; TCP options |
@NullMarked
package io.redisreplicaset.datanode.transport.socket;

import org.jspecify.annotations.NullMarked;
