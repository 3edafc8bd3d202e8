/// TLS on incoming and outgoing connections: handshakes and their limits.
///
/// Start with [TlsPolicy].
@NullMarked
package io.redisreplicaset.datanode.transport.tls;

import org.jspecify.annotations.NullMarked;
