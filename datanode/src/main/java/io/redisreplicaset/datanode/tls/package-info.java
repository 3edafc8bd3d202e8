/// Builds the JDK's TLS engines from the `tls-…` directives and their certificate and key files. Sockets belong to the
/// transport package. A node without TLS loads none of these classes.
///
/// ```
///   settings --> TlsOptions --read--> TlsFiles --check--> TlsContext --> an engine for each connection
///                                        ^                    |
///                                        '--- TlsReloader ----'
/// ```
///
/// Start with [TlsContext].
@NullMarked
package io.redisreplicaset.datanode.tls;

import org.jspecify.annotations.NullMarked;
