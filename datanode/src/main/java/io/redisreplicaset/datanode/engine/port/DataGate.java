package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.membership.WriteVerdict;
import io.redisreplicaset.datanode.value.ExtendedType;
import java.util.Optional;

/// Decides from the replica set's state whether clients may read and write here. Always open on a standalone node.
public interface DataGate {
    /// The monotonic time until which writes are allowed without further checks. This keeps the usual check to one
    /// comparison.
    long writesOpenUntilNanos();

    /// Decides whether a write runs, waits or is rejected. Needed only once the deadline `writesOpenUntilNanos` has
    /// passed.
    WriteVerdict verdict(long nowNanos);

    /// Whether no write may run now.
    default boolean isClosed(long nowNanos) {
        return nowNanos >= writesOpenUntilNanos() && !(verdict(nowNanos) instanceof WriteVerdict.Execute);
    }

    /// Decides whether a read runs, waits or is rejected while this node is not accepting writes.
    WriteVerdict readVerdict(long nowNanos);

    /// The error reply for a read under `linearizable-reads`; empty if the read may run.
    ///
    /// @param asksForMaster whether the client connected to an address that leads to the master
    default Optional<String> refusalOfLinearizableRead(boolean asksForMaster) {
        return Optional.empty();
    }

    /// Why this master may not store keys of this type: it has none yet, and not every member can hold them.
    ///
    /// @param isImport whether the write comes from a source or a slot migration, rather than from a client
    default Optional<String> refusalOf(ExtendedType type, boolean isImport) {
        return Optional.empty();
    }

    /// Whether this member has the role of a replica. It keeps that role while an election has closed its upstream.
    default boolean hasReplicaRole() {
        return false;
    }

    /// Whether this member has yet to receive its set's data, so that a read would report existing keys as missing.
    default boolean awaitsData() {
        return false;
    }

    /// Whether this node's set copies the replication stream of an external server, and may add nothing to it.
    default boolean relaysSource() {
        return false;
    }

    /// Gives access to the failover state that decides whether a long script is killed; empty on a standalone node.
    default Optional<ScriptMember> scriptMember() {
        return Optional.empty();
    }

    /// Always allows reads and writes. Used by standalone nodes.
    DataGate OPEN = new DataGate() {
        @Override
        public long writesOpenUntilNanos() {
            return Long.MAX_VALUE;
        }

        @Override
        public WriteVerdict verdict(long nowNanos) {
            return new WriteVerdict.Execute();
        }

        @Override
        public WriteVerdict readVerdict(long nowNanos) {
            return new WriteVerdict.Execute();
        }
    };
}
