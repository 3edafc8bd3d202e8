package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.replication.SnapshotFraming;

/// Loads the RDB of a full sync, in one of three modes:
///
/// ```
///   IN_PLACE    bytes -> live keyspace, emptied first       if there is no data to lose
///   ASIDE       bytes -> temporary keyspace -> swapped in   if the old data is served meanwhile
///   BY_FILE     bytes -> validated file -> live keyspace    the default; memory never holds both data sets
/// ```
/// A replica set member chooses by [FullSyncLoadMode]; other nodes by `repl-diskless-load`.
public interface UpstreamLoad {
    /// The state of the load after a call.
    enum Progress {
        /// The load needs more input.
        NEEDS_INPUT,
        /// The load cannot accept input now; call [#runSlice] to advance it.
        BUSY,
        /// The RDB has replaced this node's data.
        IN_PLACE,
        /// The RDB is valid but must not replace the current data. A retry may soon succeed.
        REFUSED,
        /// This node cannot load the RDB, and a retry will probably fail too.
        FAILED
    }

    /// Returns a load into a temporary keyspace, regardless of `repl-diskless-load`.
    static UpstreamLoad beside(SnapshotLoads loads, FullSyncListener target, SnapshotFraming framing) {
        return new UpstreamMemoryLoad(loads, target, true, UpstreamLoads.expectedBytes(framing));
    }

    /// Whether the load is ready for more input.
    boolean canTakeMore();

    /// Accepts the next RDB bytes, even if `canTakeMore` is false.
    ///
    /// @return NEEDS_INPUT, BUSY or FAILED
    Progress take(byte[] bytes, int offset, int length);

    /// Signals the end of the RDB transfer.
    ///
    /// @return BUSY, IN_PLACE, REFUSED or FAILED
    Progress arrived();

    /// Runs one time slice of the load on the input received so far.
    Progress runSlice();

    /// Whether cancelling would lose both data sets: the old data is dropped and the new RDB is loading from local
    /// disk.
    default boolean isIrreversible() {
        return false;
    }

    /// Cancels the load. If the old data was already dropped, the node is left empty and without a replication
    /// position.
    void cancel();

    /// Why the load failed or was rejected.
    String failure();

    long nanosUntilNextRun(long nowNanos);
}
