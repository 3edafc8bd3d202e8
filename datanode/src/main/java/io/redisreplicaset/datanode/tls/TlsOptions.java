package io.redisreplicaset.datanode.tls;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.ReplicaSetTlsMode;
import io.redisreplicaset.datanode.config.Settings;
import java.util.List;

/// A copy of the `tls-…` settings that any thread may read.
public final class TlsOptions {
    private final Settings settings;

    /// @throws ConfigException a required file is not configured
    public TlsOptions(Settings current) throws ConfigException {
        settings = current.copy();
        require(Directives.TLS_CERT_FILE, "TLS");
        require(Directives.TLS_KEY_FILE, "TLS");
        if (hasClientIdentity()) {
            require(Directives.TLS_CLIENT_CERT_FILE, Directives.TLS_CLIENT_KEY_FILE.name());
            require(Directives.TLS_CLIENT_KEY_FILE, Directives.TLS_CLIENT_CERT_FILE.name());
        }
        if (verifiesPeers() && get(Directives.TLS_CA_CERT_DIR).isEmpty()) {
            require(Directives.TLS_CA_CERT_FILE, "checking the certificates of clients or of other servers");
        }
    }

    private void require(Directive<String> file, String purpose) throws ConfigException {
        if (get(file).isEmpty()) {
            throw new ConfigException(file.name() + ": expected a file for " + purpose + ", got none");
        }
    }

    private boolean verifiesPeers() {
        return !get(Directives.TLS_AUTH_CLIENTS).equals("no")
                || get(Directives.TLS_REPLICATION)
                || get(Directives.TLS_CLUSTER)
                || ReplicaSetTlsMode.of(settings).encryptsLinks();
    }

    /// Whether a separate client certificate is configured for outgoing connections.
    boolean hasClientIdentity() {
        return !get(Directives.TLS_CLIENT_CERT_FILE).isEmpty()
                || !get(Directives.TLS_CLIENT_KEY_FILE).isEmpty();
    }

    <T> T get(Directive<T> directive) {
        return settings.get(directive);
    }

    private List<String> values() {
        return Directives.TLS_DIRECTIVES.stream().map(settings::render).toList();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TlsOptions options && values().equals(options.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }
}
