package io.redisreplicaset.operator.clusterimport;

import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.topology.model.SourceReport;

/// What the master of one shard reports about its import.
///
/// @param holdsData whether the shard has refused to follow because it has data of its own
/// @param populated the slots in which it has keys
/// @param awaitsSave whether the imported data has yet to reach the master's disk
public record ImportShard(SourceReport report, boolean holdsData, SlotRanges populated, boolean awaitsSave) {
    boolean isCutOver() {
        return report.stage() == SourceReport.Stage.CUT_OVER;
    }

    boolean isImporting() {
        return report.stage().isReadOnly();
    }

    boolean isConnecting() {
        return isImporting() && (report.link() == SourceReport.Link.NONE || report.link() == SourceReport.Link.DOWN);
    }

    /// Whether the shard may need the user's approval to drop its data before it can follow again.
    boolean isStuck() {
        return holdsData
                || report.link() == SourceReport.Link.DIVERGED
                || !report.error().isEmpty();
    }
}
