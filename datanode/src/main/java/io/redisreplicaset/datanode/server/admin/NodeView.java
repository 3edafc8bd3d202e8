package io.redisreplicaset.datanode.server.admin;

import io.redisreplicaset.datanode.cpu.CpuReport;
import io.redisreplicaset.datanode.engine.member.ShardControl;
import io.redisreplicaset.datanode.engine.port.Certificates;
import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.replication.BacklogReport;
import io.redisreplicaset.datanode.replication.FullSyncLog;

/// An immutable copy of the node's status, for the threads that serve probes and metrics. The main thread publishes a
/// new one periodically.
///
/// [Admin] builds it and answers probes from it, and [NodeMetrics] exports it. Commands such as INFO do not need it,
/// because they run on the main thread.
record NodeView(
        Service service,
        Member member,
        Keys keys,
        Memory memory,
        Traffic traffic,
        Replication replication,
        Source source,
        ShardControl.Stats shard,
        Delays delays,
        CpuReport cpu,
        Certificates certificates) {
    /// The node's role and readiness.
    ///
    /// @param role `master`, `replica`, or another state such as `starting`
    /// @param notReadyReason why the node is not ready; empty if it is ready
    record Service(String role, String notReadyReason, boolean isLoading, boolean writesAreOpen) {
        boolean isReady() {
            return notReadyReason.isEmpty();
        }

        boolean isMaster() {
            return role.equals("master");
        }
    }

    /// The node's election state. A standalone node reports 0, 0 and true.
    ///
    /// - `epoch` is the current election number.
    /// - The node rejects masters with an epoch below `promisedEpoch`.
    /// - `isIntact` means that the node provably still has every write that it acknowledged.
    record Member(long epoch, long promisedEpoch, boolean isIntact) {}

    /// The key count of all databases, and the expirations, hits and misses since startup.
    record Keys(long present, long expired, long hits, long misses) {}

    /// Memory usage, and the evictions and OOM errors since startup.
    ///
    /// @param evicts whether `maxmemory-policy` is an `allkeys-*` policy, under which full memory is normal
    /// @param refusals the number of -OOM replies
    /// @param limitRefusals the requests that did not fit in the memory limit
    record Memory(
            long usedBytes,
            long maxBytes,
            long socketBytes,
            boolean evicts,
            long evictedKeys,
            long evictedClients,
            long refusals,
            long limitRefusals,
            long partialRequests,
            long rolledBackRequests,
            long abandonedWrites,
            long bufferLimitDisconnections,
            long spilledBytes) {}

    /// Client traffic since startup.
    ///
    /// @param clients currently connected clients, excluding replicas
    /// @param heldReplies replies currently waiting for a write quorum
    record Traffic(
            long clients, long heldReplies, long connections, long commands, long inputBytes, long outputBytes) {}

    /// Replication statistics, for both the master and the replica side.
    ///
    /// @param offset the replication offset
    /// @param linkDownMillis how long the link to the upstream has been down; -1 if it is up or there is none
    record Replication(
            long offset,
            long backlogBytes,
            long linkDownMillis,
            long replicas,
            long fullSyncs,
            long partialSyncs,
            FullSyncLog.Totals syncTotals,
            BacklogReport backlog) {}

    /// A master's status while it imports data from an external Redis server.
    ///
    /// @param isReadOnly writes are rejected, because the import is still running or another replica set has taken
    ///     over the writes
    /// @param isFailing replication from the external server should be running but is not
    record Source(boolean isReadOnly, boolean hasYielded, boolean isFailing, long lagBytes, long lagMillis) {
        static final Source NONE = new Source(false, false, false, 0, 0);
    }

    /// Statistics that explain a slow node: the state of its replication link, time spent in long commands, and
    /// killed scripts.
    ///
    /// @param busyMillis the total time spent in long event-loop iterations that have finished
    record Delays(LinkReport link, long busyMillis, long scriptsKilled) {}

    /// The status that probes and metrics report at startup, until the main thread publishes a real one.
    static NodeView starting() {
        return new NodeView(
                new Service("starting", "the node is starting", true, false),
                new Member(0, 0, false),
                new Keys(0, 0, 0, 0),
                new Memory(0, 0, 0, false, 0, 0, 0, 0, 0, 0, 0, 0, 0),
                new Traffic(0, 0, 0, 0, 0, 0),
                new Replication(0, 0, -1, 0, 0, 0, FullSyncLog.Totals.NONE, BacklogReport.NONE),
                Source.NONE,
                ShardControl.Stats.NONE,
                new Delays(new LinkReport("none", -1, ""), 0, 0),
                CpuReport.NONE,
                Certificates.NONE);
    }
}
