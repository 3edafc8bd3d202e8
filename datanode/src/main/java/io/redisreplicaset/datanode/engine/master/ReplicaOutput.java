package io.redisreplicaset.datanode.engine.master;

import io.netty.buffer.ByteBuf;
import io.redisreplicaset.datanode.command.client.Connection;

/// The output channel to one replica. Main thread only.
public interface ReplicaOutput {
    /// Whether more may be queued: false while [#pendingBytes] exceeds a limit. The event loop wakes when it becomes
    /// true again.
    boolean canTakeMore();

    /// Queues the buffer without copying it, and takes ownership of it.
    void write(ByteBuf bytes);

    void flush();

    /// Bytes queued in memory and not yet taken by the kernel.
    long pendingBytes();

    /// Bytes that the kernel has taken so far.
    long sentBytes();

    /// Enables or disables Nagle's algorithm, for `repl-disable-tcp-nodelay`.
    void delaysSmallPackets(boolean enabled);

    /// Returns the replica output channel for a client connection.
    interface Source {
        ReplicaOutput of(Connection connection);
    }
}
