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
@NullMarked
package io.redisreplicaset.datanode.transport;

import org.jspecify.annotations.NullMarked;
