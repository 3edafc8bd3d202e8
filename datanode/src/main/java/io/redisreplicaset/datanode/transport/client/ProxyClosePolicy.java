package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;

/// Decides when to close a connection that is proxied to the master.
sealed interface ProxyClosePolicy permits MaxAgeClosePolicy, DrainClosePolicy {
    enum Stage {
        PASSES,
        /// No more requests are forwarded. The master answers those it has received, then closes.
        STOPS,
        ENDS
    }

    /// Whether to stop forwarding now, so that this request never reaches the master.
    default boolean stopsBefore(ByteBuf request) {
        return false;
    }

    /// Records input from the client, which may be a partial request.
    void onRequest();

    /// Records output from the master.
    void onReply();

    /// Whether the proxy still reads from the client.
    boolean isForwarding();

    /// Returns whether to keep forwarding, stop forwarding or close the connection now.
    ///
    /// @param nodeEnds whether the node is shutting down and waits for this connection
    /// @param anotherIsMaster whether the proxy's target has been replaced as master
    Stage at(long nowNanos, boolean nodeEnds, boolean anotherIsMaster);
}
