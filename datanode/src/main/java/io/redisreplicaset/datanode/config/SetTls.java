package io.redisreplicaset.datanode.config;

import java.util.Locale;
import java.util.Optional;

/// `replicaset-tls`. Members in neighbouring modes understand each other, so a set takes one step with each roll-out.
///
/// ```
///               takes plain   takes TLS   its own links
///   NO              yes          no          plain
///   ALLOWED         yes          yes         plain
///   PREFERRED       yes          yes         TLS
///   REQUIRED        no           yes         TLS
/// ```
public enum SetTls {
    NO,
    ALLOWED,
    PREFERRED,
    REQUIRED;

    /// The first word of each refusal.
    public static final String REFUSED = "NOTLS";

    public static final String PLAIN_REFUSAL = REFUSED + " This node takes connections with TLS only";

    /// How a client has come to the node that it is connected to.
    public enum Arrival {
        PLAIN,
        /// With TLS, and without a certificate.
        TLS,
        /// With TLS and a certificate that the node trusts.
        CERTIFIED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /// A word of a later release claims nothing.
        public static Arrival of(String word) {
            for (Arrival each : values()) {
                if (each.word().equalsIgnoreCase(word)) {
                    return each;
                }
            }
            return PLAIN;
        }
    }

    public static SetTls of(Settings settings) {
        return valueOf(settings.get(Directives.REPLICASET_TLS).toUpperCase(Locale.ROOT));
    }

    public boolean encryptsLinks() {
        return this == PREFERRED || this == REQUIRED;
    }

    /// Why this node would not have taken a client that another one passes on; empty where it would.
    public static Optional<String> refusal(Settings settings, Arrival client) {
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
