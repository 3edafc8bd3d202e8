package io.redisreplicaset.datanode.transport.link;

import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.replica.UpstreamConnection;
import io.redisreplicaset.datanode.transport.MainEventLoop;

/// Opens a replica's connections to its upstream on the main event loop.
public final class UpstreamConnector implements UpstreamConnection.Connector {
    private final MainEventLoop mainLoop;
    private final Settings settings;

    public UpstreamConnector(MainEventLoop mainLoop, Settings settings) {
        this.mainLoop = mainLoop;
        this.settings = settings;
    }

    @Override
    public UpstreamConnection connect(String host, int port, UpstreamConnection.Listener listener) {
        UpstreamChannel channel = new UpstreamChannel(mainLoop, settings, listener);
        channel.open(timeout -> mainLoop.spareUpstream().connect(channel, host, port, timeout));
        return channel;
    }
}
