package io.redisreplicaset.datanode.transport.tls;

import io.netty.channel.Channel;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.ReplicaSetTlsMode;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.tls.TlsContext;
import java.io.IOException;
import java.net.Socket;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides which connections use TLS. TLS is off until [#begin] is called, so a node without TLS never loads its
/// classes.
public final class TlsPolicy {
    private final Settings settings;
    private final NodeLog log;
    private volatile @Nullable Handshakes handshakes;

    public TlsPolicy(Settings settings, NodeLog log) {
        this.settings = settings;
        this.log = log;
    }

    /// Whether these settings need a certificate.
    public static boolean isWanted(Settings settings) {
        return settings.getLong(Directives.TLS_PORT) != 0
                || settings.isOn(Directives.TLS_REPLICATION)
                || settings.isOn(Directives.TLS_CLUSTER)
                || ReplicaSetTlsMode.of(settings) != ReplicaSetTlsMode.NO;
    }

    /// Enables TLS. If [#isWanted] is true, call it before the first TLS connection.
    ///
    /// @param activeContext supplies the current context for each connection, on any thread
    public void begin(Supplier<TlsContext> activeContext) {
        handshakes = new Handshakes(activeContext, log);
    }

    public Handshakes handshakes() {
        return Objects.requireNonNull(handshakes, "TLS is required but not initialized");
    }

    /// Adds TLS to an outgoing connection if `replicaset-tls` requires it, or if the setting `asks` (such as
    /// `tls-replication`) is on. Call it before connecting.
    public Channel secureOutgoing(Channel link, Directive<Boolean> asks) {
        if (isOnLinks(asks)) {
            handshakes().secureLink(link);
        }
        return link;
    }

    /// Adds TLS to a proxy connection to the master, if connections between nodes use TLS.
    public Channel secureProxy(Channel link) {
        if (isOnLinks(Directives.TLS_REPLICATION)) {
            handshakes().secureProxyConnection(link);
        }
        return link;
    }

    /// Starts TLS as the client on a blocking socket, with the certificates of an outgoing connection.
    public Socket secureClient(Socket connected) throws IOException {
        return handshakes().secureClient(connected);
    }

    public boolean isOnLinks(Directive<Boolean> asks) {
        return settings.isOn(asks) || ReplicaSetTlsMode.of(settings).encryptsLinks();
    }
}
