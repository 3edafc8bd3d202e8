package io.redisreplicaset.datanode.engine.upstream;

import java.util.ArrayList;
import java.util.List;

/// The way to upstreams without a network: a test plays the other end of each connection.
public final class FakeUpstreams implements UpstreamConnection.Connector {
    private final List<FakeUpstream> attempts = new ArrayList<>();
    private final Runnable settle;

    /// @param settle gives the node its turns, behind all that an upstream does
    public FakeUpstreams(Runnable settle) {
        this.settle = settle;
    }

    @Override
    public UpstreamConnection connect(String host, int port, UpstreamConnection.Listener listener) {
        attempts.add(new FakeUpstream(host + ":" + port, listener, settle));
        return last();
    }

    /// Every attempt to connect so far, in their order.
    public List<FakeUpstream> attempts() {
        return List.copyOf(attempts);
    }

    public FakeUpstream last() {
        return attempts.getLast();
    }

    /// A connection that the node has closed is noticed behind what closed it, as in the event loop.
    public void noticeClosed() {
        attempts().forEach(FakeUpstream::noticeClosed);
    }
}
