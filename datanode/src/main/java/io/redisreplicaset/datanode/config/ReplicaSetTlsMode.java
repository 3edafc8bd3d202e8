package io.redisreplicaset.datanode.config;

import java.util.Locale;
import java.util.Optional;

/// The `replicaset-tls` mode. Adjacent modes are compatible, so a replica set moves one step per rolling update.
///
/// ```
///             accepts plain  accepts TLS  outgoing links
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

    /// The error code for connections that the TLS mode rejects.
    public static final String REFUSED = "NOTLS";

    public static final String PLAIN_REFUSAL = REFUSED + " This node takes connections with TLS only";

    /// The transport security of a client's connection to the data node that accepted it.
    public enum ClientSecurity {
        PLAIN,
        /// TLS without a client certificate.
        TLS,
        /// TLS with a trusted client certificate.
        CERTIFIED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /// Parses the name. An unknown name from a newer release counts as `PLAIN`.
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

    /// Applies this node's TLS requirements to a client that another data node proxies to it. Returns an error if
    /// the client would have been rejected on a direct connection; otherwise empty.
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
