package io.redisreplicaset.datanode.engine.slots;

import java.util.Optional;

/// An outgoing connection to a data node of the same sharded set, logged in as `replicaset:shard`. An error reply
/// closes it, and it never reconnects. Main thread only.
public interface ShardLink {
    /// Opens links.
    interface Connector {
        ShardLink open(String host, int port);
    }

    /// Sends a request, or queues it until the login is complete. The caller must bound [#unansweredBytes].
    void send(byte[]... arguments);

    /// The size of the requests that have no reply yet.
    long unansweredBytes();

    /// Closes the link if replies are overdue. Call it at least once a second.
    void checkDeadline(long nowNanos);

    /// Why the link is closed; empty while it is connecting or open.
    Optional<String> failure();

    void close(String why);
}
