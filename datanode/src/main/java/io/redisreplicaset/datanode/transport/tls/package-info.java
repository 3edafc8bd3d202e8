/// TLS on incoming and outgoing connections: handshakes and their limits.
///
/// | file | responsibility |
/// |---|---|
/// | [TlsPolicy], `Handshakes` | which connections use TLS; starts and limits handshakes |
/// | [TlsDetectionHandler] | detects TLS or plaintext, and delays the session until the handshake is done |
/// | `HandshakeQueue`, `TlsInputBudget` | handshake admission; the memory budget for incomplete TLS records |
/// | [TlsInboundThrottle], [TlsSessionHandler] | the socket side of Netty's TLS handler; its session side |
@NullMarked
package io.redisreplicaset.datanode.transport.tls;

import org.jspecify.annotations.NullMarked;
