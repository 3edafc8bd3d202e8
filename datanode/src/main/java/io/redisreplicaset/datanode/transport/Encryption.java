package io.redisreplicaset.datanode.transport;

import io.netty.channel.Channel;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SetTls;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.NodeLog;
import io.redisreplicaset.datanode.tls.TlsContext;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Which of the node's connections have TLS. Until [#begin] none has, and no class of TLS is loaded.
public final class Encryption {
    private final Settings settings;
    private final NodeLog log;
    private volatile @Nullable Handshakes handshakes;

    public Encryption(Settings settings, NodeLog log) {
        this.settings = settings;
        this.log = log;
    }

    /// Whether these settings need a certificate.
    public static boolean isWanted(Settings settings) {
        return settings.whole(Directives.TLS_PORT) != 0
                || settings.isOn(Directives.TLS_REPLICATION)
                || settings.isOn(Directives.TLS_CLUSTER)
                || SetTls.of(settings) != SetTls.NO;
    }

    /// To be called before the first connection that [#isWanted] is about.
    ///
    /// @param inForce asked for each connection, on any thread
    public void begin(Supplier<TlsContext> inForce) {
        handshakes = new Handshakes(inForce, log);
    }

    Handshakes handshakes() {
        return Objects.requireNonNull(handshakes, "TLS is wanted, and has not begun");
    }

    /// Makes a link that is not connected yet a TLS link, if the set or this directive asks for that.
    Channel ofLink(Channel link, Directive<Boolean> asks) {
        if (isOnLinks(asks)) {
            handshakes().secureLink(link);
        }
        return link;
    }

    /// The same for the link of a client that is passed on to the master.
    Channel ofPassage(Channel link) {
        if (isOnLinks(Directives.TLS_REPLICATION)) {
            handshakes().securePassage(link);
        }
        return link;
    }

    boolean isOnLinks(Directive<Boolean> asks) {
        return settings.isOn(asks) || SetTls.of(settings).encryptsLinks();
    }
}
