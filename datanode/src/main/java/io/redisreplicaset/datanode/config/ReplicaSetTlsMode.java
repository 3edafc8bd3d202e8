package io.redisreplicaset.datanode.config;

import java.util.Locale;
import java.util.Optional;

/// The values of `replicaset-tls`. Nodes in neighbouring modes can connect to each other. A replica set therefore turns
/// TLS on or off in steps, moving one row per rolling update.
///
/// ```
///             accepts plain  accepts TLS  connects to other nodes with
///   NO              yes          no          plain
///   ALLOWED         yes          yes         plain
///   PREFERRED       yes          yes         TLS
///   REQUIRED        no           yes         TLS
/// ```
public enum ReplicaSetTlsMode {
    NO,
    ALLOWED,
    PREFERRED,
    REQUIRED;

    /// The error code sent to a client that connects without the required TLS or client certificate.
    public static final String REFUSED = "NOTLS";

    public static final String PLAIN_REFUSAL = REFUSED + " This node takes connections with TLS only";

    /// How a client connected to a data node: in plaintext, with TLS, or with TLS and a client certificate.
    public enum ClientSecurity {
        PLAIN,
        /// TLS without a client certificate.
        TLS,
        /// TLS with a trusted client certificate.
        CERTIFIED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /// Parses `plain`, `tls` or `certified`. Any other word, which a newer release might send, is treated
        /// as `PLAIN`.
        public static ClientSecurity of(String word) {
            for (ClientSecurity each : values()) {
                if (each.word().equalsIgnoreCase(word)) {
                    return each;
                }
            }
            return PLAIN;
        }
    }

    public static ReplicaSetTlsMode of(Settings settings) {
        return valueOf(settings.get(Directives.REPLICASET_TLS).toUpperCase(Locale.ROOT));
    }

    public boolean encryptsLinks() {
        return this == PREFERRED || this == REQUIRED;
    }

    /// Checks this node's TLS requirements for a client whose requests another data node forwards here. `client`
    /// says how it connected to that node. Returns an error if this node would reject such a connection, and
    /// otherwise empty.
    public static Optional<String> refusal(Settings settings, ClientSecurity client) {
        return switch (client) {
            case PLAIN -> of(settings) == REQUIRED ? Optional.of(PLAIN_REFUSAL) : Optional.empty();
            case TLS ->
                settings.get(Directives.TLS_AUTH_CLIENTS).equals("yes")
                        ? Optional.of(REFUSED + " The master takes TLS only from clients that show a certificate")
                        : Optional.empty();
            case CERTIFIED -> Optional.empty();
        };
    }
}
