package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.command.client.Connection;

/// An open or pending connection to an upstream.
public interface UpstreamConnection extends Connection {
    /// Closes the connection or cancels the connect at once. Queued output is dropped, and the listener is not called
    /// again.
    void abandon();

    /// Opens connections to upstreams.
    interface Connector {
        /// Connects asynchronously, since DNS resolution may be slow. The listener is called on the main thread, and
        /// never before this returns.
        UpstreamConnection connect(String host, int port, Listener listener);
    }

    /// Receives the events of an upstream connection.
    interface Listener {
        void opened();

        /// Called if connecting failed.
        void failed(String why);

        /// Bytes have arrived; they are valid until this returns.
        void received(byte[] bytes, int from, int to);

        /// The connection is closed, by the other side or by [Connection#close].
        void closed();
    }
}
