package io.redisreplicaset.datanode.engine.replica;

import java.util.ArrayList;
import java.util.List;

/// An in-memory connector: the test drives the upstream side of each connection.
public final class FakeUpstreams implements UpstreamConnection.Connector {
    private final List<FakeUpstream> attempts = new ArrayList<>();
    private final Runnable runEventLoop;

    /// @param runEventLoop runs the node's event loop after each action of an upstream
    public FakeUpstreams(Runnable runEventLoop) {
        this.runEventLoop = runEventLoop;
    }

    @Override
    public UpstreamConnection connect(String host, int port, UpstreamConnection.Listener listener) {
        attempts.add(new FakeUpstream(host + ":" + port, listener, runEventLoop));
        return last();
    }

    /// All connection attempts so far, oldest first.
    public List<FakeUpstream> attempts() {
        return List.copyOf(attempts);
    }

    public FakeUpstream last() {
        return attempts.getLast();
    }

    /// Delivers close events for connections that the node has closed. As in the event loop, they arrive only after
    /// the closing code has returned.
    public void noticeClosed() {
        attempts().forEach(FakeUpstream::noticeClosed);
    }
}
