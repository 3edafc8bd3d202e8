package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.command.client.Client;

/// An engine component with periodic work, or work at the end of each event-loop iteration. Main thread only.
public interface EventLoopTask {
    /// Called about `hz` times per second.
    default void tick(long nowNanos) {}

    /// Called at the end of each event-loop iteration, after all received requests have run.
    default void endOfIteration(long nowNanos) {}

    /// Called about once per millisecond during a long script on a replica set member. Must not access the keyspace.
    default void duringScript(long nowNanos) {}

    /// Nanoseconds until this task needs [#endOfIteration] again even without I/O; 0 for immediately.
    default long nanosUntilNextRun(long nowNanos) {
        return Long.MAX_VALUE;
    }

    /// Called when a connection is accepted, before anything is read from it.
    default void onClientConnected(Client client) {}

    /// Called when a client's connection has closed.
    default void onClientDisconnected(Client client) {}
}
