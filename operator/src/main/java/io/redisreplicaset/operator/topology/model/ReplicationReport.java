package io.redisreplicaset.operator.topology.model;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A data node's report of its full syncs, its backlog and the data types that it can replicate. No failover decision
/// depends on it.
///
/// @param fullSyncs the last full sync that this process served to each replica
/// @param backlog empty for a release without a disk backlog
/// @param displaced the files that it kept aside when it received a full sync
public record ReplicationReport(
        List<FullSync> fullSyncs, Optional<Backlog> backlog, List<DisplacedCopy> displaced, DataTypes types) {
    public static final ReplicationReport NONE =
            new ReplicationReport(List.of(), Optional.empty(), List.of(), DataTypes.NONE);

    /// One full sync.
    ///
    /// @param replica a member's node id, or the address of a replica outside the set
    /// @param at when the last attempt began, by the data node's clock
    public record FullSync(String replica, String reason, int attempts, Instant at) {}

    /// The state of the replication backlog.
    ///
    /// @param reachSeconds the age of its oldest write
    /// @param diskError why it is limited to memory; empty if its disk works
    /// @param throttledBy the name or address of the replica for which writes were slowed recently, or empty
    /// @param dirMaxBytes `dir-max-size`; 0 for no limit
    public record Backlog(long reachSeconds, String diskError, String throttledBy, long dirMaxBytes) {}

    /// A snapshot or AOF whose writes the set may lack.
    ///
    /// @param name its name in the data directory
    /// @param epoch the epoch of its last write
    public record DisplacedCopy(String name, long epoch) {}

    public ReplicationReport {
        displaced = List.copyOf(displaced);
        fullSyncs = List.copyOf(fullSyncs);
    }

    public String diskError() {
        return backlog.map(Backlog::diskError).orElse("");
    }

    public String throttledBy() {
        return backlog.map(Backlog::throttledBy).orElse("");
    }

    /// Returns the report without the one figure that changes constantly.
    public ReplicationReport withoutReach() {
        return new ReplicationReport(
                fullSyncs,
                backlog.map(known -> new Backlog(0, known.diskError(), known.throttledBy(), known.dirMaxBytes())),
                displaced,
                types);
    }
}
