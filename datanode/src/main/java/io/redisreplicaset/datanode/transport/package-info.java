/// Networking: client sessions, replication connections, the proxy to the master, and heartbeats. The only package that
/// uses Netty channels.
///
/// The main thread runs one event loop ([io.redisreplicaset.datanode.transport.MainEventLoop]) and owns the data, so
/// requests are parsed, executed and answered inline. This package only moves bytes to and from the engine. With
/// `io-threads`, other loops read and write client sockets, but the sessions still run on the main thread.
///
/// | file | responsibility |
/// |---|---|
/// | [MainEventLoop], `BusyPollPolicy` | the main event loop; when it busy-polls before sleeping |
/// | `IoThreads`, `IoThreadBridge`, `MainThreadQueue` | `io-threads`; forwards their events; their queue |
/// | `StandbyLoop`, `ControlConnection` | the loop that answers while the main thread is busy; a connection on it |
/// | `ConnectionSorter`, `HeldInput` | moves a new connection to its loop; input that waits for a session |
/// | [Listeners], `ProtectedMode` | the listening sockets; `protected-mode` |
/// | [TlsPolicy], `Handshakes` | which connections use TLS; starts and limits handshakes |
/// | `TlsDetectionHandler` | detects TLS or plaintext, and delays the session until the handshake is done |
/// | `HandshakeQueue`, `TlsInputBudget` | handshake admission; the memory budget for incomplete TLS records |
/// | `TlsInboundThrottle`, `TlsSessionHandler` | the socket side of Netty's TLS handler; its session side |
/// | `ClientSession`, `OutputBufferLimiter` | one client connection; `client-output-buffer-limit` |
/// | `PreparedOutput`, `PacedWrites` | a client's output in buffers; sends large values one window at a time |
/// | `QueryBuffer`, `QueryBufferPool` | a client's query buffer; reuse of its array |
/// | `ReplyBatch` | flushes the small replies of an event-loop iteration together |
/// | `ReadSwitch` | pauses and resumes reading from a connection |
/// | `SharedReadBuffer` | one read buffer for all connections of a loop |
/// | [MasterPort], `ProxiedClient` | the port that always leads to the master; one client on it |
/// | `ProxyConnectQueue` | limits concurrent proxy connection attempts and the wait for them |
/// | `ProxyConnection`, `ProxyClosePolicy`, `MaxAgeClosePolicy` | a proxy connection to the master; when to close it |
/// | `SessionHandoff`, `HandoffBuffer` | hands a session off to the next master; its state and unexecuted requests |
/// | `ProxyFrame`, `HandoffReturnHandler` | framing from master to proxy; returns a client to its proxy |
/// | `DrainClosePolicy`, `LingeringCloseHandler` | when to close a handed-off connection; loses no replies |
/// | [SourceNetwork] | connects to an external replication source |
/// | [UpstreamConnector], `UpstreamChannel` | connects a replica to its upstream; one such connection |
/// | [ReplicaFeed] | the output to one replica |
/// | `PrewarmedConnections` | TLS connections to the next master, opened ahead of a switchover |
/// | [PeerLinks], `PeerLink` | heartbeats to the other members; one heartbeat connection |
/// | `ReplyDeadline` | when a silent heartbeat connection is replaced |
/// | [MigrateConnectionPool], `MigrateConnection` | the MIGRATE connection pool; one connection |
/// | [SentinelLinks] | a Sentinel's connections to servers and to other Sentinels |
/// | [TransportKind] | epoll, io_uring or NIO |
/// | `HostResolver`, `ConnectionAddresses` | non-blocking DNS lookups; a connection's addresses as text |
/// | `ChannelActions`, `SocketOptions` | fire-and-forget channel operations; TCP options |
/// | `StandbyThread` | the thread that answers while the main thread is busy |
@NullMarked
package io.redisreplicaset.datanode.transport;

import org.jspecify.annotations.NullMarked;
