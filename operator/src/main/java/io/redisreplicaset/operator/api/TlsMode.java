package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/// How far a node has come from plain to TLS. Nodes of two modes work together where the modes are neighbours here.
public enum TlsMode {
    /// Plain only.
    @JsonProperty("Plain")
    NO,
    /// Takes both, and connects plain.
    @JsonProperty("Allowed")
    ALLOWED,
    /// Takes both, and connects by TLS.
    @JsonProperty("Preferred")
    PREFERRED,
    /// TLS only.
    @JsonProperty("Required")
    REQUIRED;

    /// The value of `replicaset-tls`.
    public String directive() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The neighbour on the way to another mode; this one where it is that mode.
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
