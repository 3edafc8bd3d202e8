package io.redisreplicaset.datanode.engine.port;

import java.util.List;

/// The TLS certificate details that the node reports. Fingerprints are SHA-256 in lower-case hex.
///
/// @param own the fingerprint of the current certificate; empty without TLS
/// @param authorities the fingerprints of the trusted CAs
/// @param expiryUnixSeconds when the certificate expires; 0 without TLS
public record Certificates(String own, List<String> authorities, long expiryUnixSeconds) {
    public static final Certificates NONE = new Certificates("", List.of(), 0);

    public Certificates {
        authorities = List.copyOf(authorities);
    }
}
