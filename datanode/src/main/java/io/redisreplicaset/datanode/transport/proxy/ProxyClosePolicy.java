package io.redisreplicaset.datanode.transport.proxy;

import io.netty.buffer.ByteBuf;

/// Decides when to close a connection that is proxied to the master.
sealed interface ProxyClosePolicy permits MaxAgeClosePolicy, DrainClosePolicy {
    enum Stage {
        FORWARDING,
        /// This node forwards no more of the client's requests. The master answers those that it has already
        /// received, then closes the connection.
        DRAINING,
        CLOSING
    }

    /// Whether to start closing the client's connection instead of forwarding this request to the master.
    default boolean stopsBefore(ByteBuf request) {
        return false;
    }

    /// Called whenever client input is forwarded to the master, even if it is only part of a request.
    void onRequest();

    /// Records output from the master.
    void onReply();

    /// Whether the client's new requests are still forwarded to the master.
    boolean isForwarding();

    /// Decides whether to keep forwarding a client to the master, stop taking its requests, or close its connection
    /// now.
    ///
    /// @param nodeEnds whether this node is shutting down and is waiting for this connection to end
    /// @param anotherIsMaster whether the node that receives the forwarded requests is no longer the master
    Stage at(long nowNanos, boolean nodeEnds, boolean anotherIsMaster);
}
