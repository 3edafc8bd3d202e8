/// Networking: client sessions, replication connections, the proxy to the master, and heartbeats. The only package that
/// uses Netty channels.
///
/// The main thread runs one event loop ([io.redisreplicaset.datanode.transport.MainEventLoop]) and owns the data, so
/// requests are parsed, executed and answered inline. This package only moves bytes to and from the engine. With
/// `io-threads`, other loops read and write client sockets, but the sessions still run on the main thread.
///
/// | subpackage | responsibility |
/// |---|---|
/// | `socket`, `tls` | Operations on one socket; TLS handshakes |
/// | `client` | Client sessions |
/// | `proxy` | Forwards clients to the master |
/// | `standby` | Answers heartbeats and the operator while the main thread is busy |
/// | `listener` | The listening sockets |
/// | `link` | Connections between servers: replication, heartbeats, Sentinel and MIGRATE |
///
/// | file | responsibility |
/// |---|---|
/// | [MainEventLoop] | the main event loop |
/// | `IdlePolling` | polls before the loop sleeps |
/// | [ReadCoalescing] | when the loop may pause so that requests accumulate |
/// | [IoThreads], [MainThreadQueue] | `io-threads`; their queue |
/// | [QueryBufferPool] | reuses the arrays of query buffers |
/// | [ReplyBatch] | flushes the small replies of an event-loop iteration together |
/// | [SharedReadBuffer] | one read buffer for all connections of a loop |
/// | [OutgoingConnection] | resolves, connects and closes every connection that this process opens |
/// | [MemberConnection], `ReplyDeadline` | adds the login and the timeouts for another data node; measures silence |
/// | [PrewarmedConnections] | TLS connections to the next master, opened ahead of a switchover |
/// | [TransportKind], `EpollHandler` | epoll, io_uring or NIO; keeps half-closed sockets in epoll |
/// | `StandbyThread` | the thread that answers while the main thread is busy |
@NullMarked
package io.redisreplicaset.datanode.transport;

import org.jspecify.annotations.NullMarked;
