/// Networking: client sessions, replication connections, the proxy to the master, and heartbeats. The only package that
/// uses Netty channels.
///
/// The main thread runs one event loop ([io.redisreplicaset.datanode.transport.MainEventLoop]) and owns the data, so
/// requests are parsed, executed and answered inline. This package only moves bytes to and from the engine. With
/// `io-threads`, other loops read and write client sockets, but the sessions still run on the main thread.
///
/// | subpackage | responsibility |
/// |---|---|
/// | `client` | Incoming connections: listeners, client sessions, and the proxy to the master |
/// | `link` | Connections between servers: replication, heartbeats, Sentinel and MIGRATE |
///
/// | file | responsibility |
/// |---|---|
/// | [MainEventLoop] | the main event loop |
/// | `IdlePolling`, `PollBackoff` | polls before the loop sleeps; less often if that finds nothing |
/// | [ReadCoalescing] | when the loop may pause so that requests accumulate |
/// | [IoThreads], [MainThreadQueue] | `io-threads`; their queue |
/// | [TlsPolicy], `Handshakes` | which connections use TLS; starts and limits handshakes |
/// | [TlsDetectionHandler] | detects TLS or plaintext, and delays the session until the handshake is done |
/// | `HandshakeQueue`, `TlsInputBudget` | handshake admission; the memory budget for incomplete TLS records |
/// | [TlsInboundThrottle], [TlsSessionHandler] | the socket side of Netty's TLS handler; its session side |
/// | [PacedWrites] | sends large values one window at a time |
/// | [QueryBufferPool] | reuses the arrays of query buffers |
/// | [ReplyBatch] | flushes the small replies of an event-loop iteration together |
/// | [ReadSwitch] | pauses and resumes reading from a connection |
/// | [SharedReadBuffer] | one read buffer for all connections of a loop |
/// | [ProxyFrame] | framing from master to proxy |
/// | [PrewarmedConnections] | TLS connections to the next master, opened ahead of a switchover |
/// | [TransportKind] | epoll, io_uring or NIO |
/// | [HostResolver], [ConnectionAddresses] | non-blocking DNS lookups; a connection's addresses as text |
/// | [ChannelActions], [SocketOptions] | fire-and-forget channel operations; TCP options |
/// | `StandbyThread` | the thread that answers while the main thread is busy |
@NullMarked
package io.redisreplicaset.datanode.transport;

import org.jspecify.annotations.NullMarked;
