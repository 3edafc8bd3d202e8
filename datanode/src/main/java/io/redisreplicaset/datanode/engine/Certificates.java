package io.redisreplicaset.datanode.engine;

import java.util.List;

/// What the node tells of its TLS. Fingerprints are SHA-256 in lower-case hex.
///
/// @param own the fingerprint of the certificate in force; empty without TLS
/// @param authorities those of the authorities that it trusts
/// @param expiryUnixSeconds when its certificate ends; 0 without TLS
public record Certificates(String own, List<String> authorities, long expiryUnixSeconds) {
    public static final Certificates NONE = new Certificates("", List.of(), 0);

    public Certificates {
        authorities = List.copyOf(authorities);
    }
}
