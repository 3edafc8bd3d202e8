/// Certificates, keys and ciphers: from the `tls-…` directives and the files that they name to the JDK's TLS engines.
/// Sockets are the transport's. A node without TLS loads none of these classes.
///
/// ```
///   settings --> TlsOptions --read--> TlsFiles --check--> TlsContext --> an engine for each connection
///                                        ^                    |
///                                        '----- Renewal ------'
/// ```
///
/// | file | duty |
/// |---|---|
/// | [TlsOptions], [TlsFiles] | what the directives ask for; what their files held at one moment |
/// | [TlsContext] | both, checked and ready for connections |
/// | [Renewal] | the context in force, which follows the files |
/// | [SourceTls] | TLS to the source of a set, by what the coordinator has sent |
/// | `Identity` | a chain of certificates with its key |
/// | `Pem`, `PrivateKeys` | the blocks of a PEM file; a key in any of its forms |
/// | `CipherList` | OpenSSL's notation for a choice of ciphers |
@NullMarked
package io.redisreplicaset.datanode.tls;

import org.jspecify.annotations.NullMarked;
