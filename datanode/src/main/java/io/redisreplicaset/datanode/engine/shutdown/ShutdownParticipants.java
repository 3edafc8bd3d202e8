package io.redisreplicaset.datanode.engine.shutdown;

import java.util.List;

/// The components that a graceful shutdown coordinates with.
///
/// @param writes pauses client writes
/// @param replicas the connected replicas
/// @param member lets another node of the replica set take over; [Member#NONE] on a standalone node
/// @param proxiedClients the client connections that this node forwards to the master
public record ShutdownParticipants(Writes writes, Replicas replicas, Member member, ProxiedClients proxiedClients) {
    /// Pauses or resumes client writes.
    public interface Writes {
        void hold(boolean enabled);
    }

    /// An attached replica.
    ///
    /// @param name its announced `host:port`
    /// @param ackedOffset the last offset that it acknowledged
    /// @param lagSeconds the time since that acknowledgement
    /// @param state its state as shown by `INFO replication`
    public record Replica(String name, long ackedOffset, long lagSeconds, String state) {}

    /// Reports the progress of the attached replicas.
    public interface Replicas {
        List<Replica> attached();

        /// Asks all replicas to acknowledge their offset immediately.
        void requestAcks();

        /// Sends the writes that were deferred for batching.
        void flushStream();
    }

    /// The client connections that this node proxies to the master.
    public interface ProxiedClients {
        /// If `enabled` is true, starts closing the client connections that are forwarded to the master, each as
        /// soon as that is safe. False cancels this.
        void end(boolean enabled);

        boolean areDrained();

        /// The no-op implementation for a standalone node, which forwards no client connections to a master.
        ProxiedClients NONE = new ProxiedClients() {
            @Override
            public void end(boolean enabled) {}

            @Override
            public boolean areDrained() {
                return true;
            }
        };
    }

    /// The shutdown steps that involve the replica set, such as asking another node to take over as master.
    public interface Member {
        /// Whether this node belongs to a replica set.
        boolean isMember();

        /// Requests that another data node take over as master.
        void requestShutdown();

        /// Withdraws the shutdown request; the node keeps running.
        void cancelShutdown();

        /// Whether another data node must take over as master before this one can stop gracefully.
        boolean needsSuccessor();

        /// Whether a data node that could take over is reachable.
        boolean mayGetSuccessor();

        /// Whether the process must exit without saving, so that the next one loads the snapshot or AOF.
        default boolean mustRestart() {
            return false;
        }

        /// Saves the data, records a clean shutdown and stops participating in the replica set.
        ///
        /// @throws IllegalStateException the data could not be saved
        void stop();

        /// The no-op implementation for a standalone node.
        Member NONE = new Member() {
            @Override
            public boolean isMember() {
                return false;
            }

            @Override
            public void requestShutdown() {}

            @Override
            public void cancelShutdown() {}

            @Override
            public boolean needsSuccessor() {
                return false;
            }

            @Override
            public boolean mayGetSuccessor() {
                return false;
            }

            @Override
            public void stop() {}
        };
    }
}
