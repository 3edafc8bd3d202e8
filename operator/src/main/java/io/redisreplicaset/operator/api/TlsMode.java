package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/// A data node's stage in the migration from plaintext to TLS. Nodes in adjacent modes can talk to each other.
public enum TlsMode {
    /// Plaintext only.
    @JsonProperty("Plain")
    NO,
    /// The node accepts both plaintext and TLS connections, but uses plaintext to connect to other nodes.
    @JsonProperty("Allowed")
    ALLOWED,
    /// Accepts plaintext and TLS; outgoing connections use TLS.
    @JsonProperty("Preferred")
    PREFERRED,
    /// TLS only.
    @JsonProperty("Required")
    REQUIRED;

    /// The value of `replicaset-tls`.
    public String directive() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the next mode in the direction of `goal`, or this mode if it is the goal.
    public TlsMode towards(TlsMode goal) {
        int order = goal.compareTo(this);
        return switch (this) {
            case NO -> order > 0 ? ALLOWED : this;
            case ALLOWED -> order > 0 ? PREFERRED : goal;
            case PREFERRED -> order < 0 ? ALLOWED : goal;
            case REQUIRED -> order < 0 ? PREFERRED : this;
        };
    }
}
