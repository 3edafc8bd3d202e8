package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import java.util.Optional;

/// Decides whether a full sync from the external Redis server being imported may replace this replica set's data.
///
/// A plain Redis replica accepts any full sync, so a master that restarts empty wipes its replicas. This replica set
/// may hold the last copy of the data. It therefore accepts a full sync automatically only if the external server
/// provably has all of that data.
public final class FullSyncPolicy {
    private FullSyncPolicy() {}

    /// Whether a full sync from the external Redis server can be accepted without losing data.
    ///
    /// @param held the position replicated so far. It is empty before the first sync, for which the user has agreed
    ///     to discard existing data
    /// @param offered the replication id and offset of the full sync
    /// @param info the server's latest INFO; the server may have restarted or been replaced since
    public static boolean allows(
            Optional<SourcePosition> held, boolean holdsData, SourcePosition offered, Optional<SourceInfo> info) {
        if (held.isEmpty() || !holdsData) {
            return true;
        }
        if (offered.id().equals(held.get().id())) {
            return offered.includes(held.get());
        }
        return info.filter(reported -> reported.end().id().equals(offered.id()))
                .filter(reported -> reported.includesEarlier(held.get()))
                .isPresent();
    }
}
