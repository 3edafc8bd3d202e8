package io.redisreplicaset.datanode.server.admin;

import io.redisreplicaset.datanode.engine.port.Certificates;
import io.redisreplicaset.datanode.engine.replica.LinkReport;

/// An immutable copy of the node's status, which the main thread publishes on each tick for other threads.
///
/// [Admin] builds it and uses it for probes, and [NodeMetrics] reads the rest. INFO, ROLE and REPLICASET need no copy,
/// because they run on the main thread.
record NodeView(
        Service service,
        Member member,
        Keys keys,
        Memory memory,
        Traffic traffic,
        Replication replication,
        Source source,
        Delays delays,
        Certificates certificates) {
    /// The node's role and readiness.
    ///
    /// @param role `master`, `replica`, or the membership state of a node that is neither
    /// @param notReadyReason why the node is not ready; empty if it is ready
    record Service(String role, String notReadyReason, boolean isLoading, boolean writesAreOpen) {
        boolean isReady() {
            return notReadyReason.isEmpty();
        }

        boolean isMaster() {
            return role.equals("master");
        }
    }

    /// The node's election state: its current epoch, the lowest epoch that it has promised to accept, and whether
    /// it provably holds all writes that it acknowledged. A standalone node reports 0, 0 and true.
    record Member(long epoch, long promisedEpoch, boolean isIntact) {}

    /// The key count of all databases, and the expirations, hits and misses since startup.
    record Keys(long present, long expired, long hits, long misses) {}

    /// Memory usage, and the evictions and OOM errors since startup.
    ///
    /// @param evicts whether any key may be evicted at `maxBytes`, so that being full is normal
    /// @param refusals the number of -OOM replies
    record Memory(long usedBytes, long maxBytes, boolean evicts, long evictedKeys, long refusals) {}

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
            long offset, long backlogBytes, long linkDownMillis, long replicas, long fullSyncs, long partialSyncs) {}

    /// A master's status of replication from an external source.
    ///
    /// @param isReadOnly the replica set replicates from a source, or has handed its writes over to another replica
    ///     set
    /// @param isFailing the master should replicate from a source but does not
    record Source(boolean isReadOnly, boolean hasYielded, boolean isFailing, long lagBytes, long lagMillis) {
        static final Source NONE = new Source(false, false, false, 0, 0);
    }

    /// Causes of delay in serving or replicating: the upstream link, long commands and scripts.
    ///
    /// @param busyMillis the total duration of all finished long event-loop iterations
    record Delays(LinkReport link, long busyMillis, long scriptsKilled) {}

    /// The status reported before the first tick.
    static NodeView starting() {
        return new NodeView(
                new Service("starting", "the node is starting", true, false),
                new Member(0, 0, false),
                new Keys(0, 0, 0, 0),
                new Memory(0, 0, false, 0, 0),
                new Traffic(0, 0, 0, 0, 0, 0),
                new Replication(0, 0, -1, 0, 0, 0),
                Source.NONE,
                new Delays(new LinkReport("none", -1, ""), 0, 0),
                Certificates.NONE);
    }
}
