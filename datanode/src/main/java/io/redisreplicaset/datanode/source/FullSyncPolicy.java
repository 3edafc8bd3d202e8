package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import java.util.Optional;

/// Decides whether a full sync from the source may replace the replica set's data.
///
/// A plain replica accepts any full sync, so a master that restarts empty wipes its replicas. The replica set often
/// holds the last copy of the data, so it accepts a full sync automatically only if the source provably has all of that
/// data.
public final class FullSyncPolicy {
    private FullSyncPolicy() {}

    /// @param held the position replicated so far; empty before the first sync, when the user has agreed to discard any
    ///     existing data
    /// @param offered the replication id and offset of the offered full sync
    /// @param info the source's latest INFO, which may come from a different process than the full sync
    public static boolean allows(
            Optional<SourcePosition> held, boolean holdsData, SourcePosition offered, Optional<SourceInfo> info) {
        if (held.isEmpty() || !holdsData || offered.includes(held.get())) {
            return true;
        }
        return info.filter(reported -> reported.end().id().equals(offered.id()))
                .flatMap(SourceInfo::fork)
                .filter(fork -> fork.includes(held.get()))
                .isPresent();
    }
}
