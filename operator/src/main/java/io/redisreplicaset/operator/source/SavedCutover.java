package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.VoterGroup;

/// Decides when a cut-over is final. The user may then shut the source down, so it must survive a kill of all data
/// nodes as well as a failover. Pure.
public final class SavedCutover {
    private SavedCutover() {}

    /// Returns the master's report, in which a cut-over is settled only once it is saved.
    ///
    /// @param before the stored status. A reported cut-over stays settled while voters are down
    public static SourceReport report(ClusterView view, NodeStatus master, SourceMemory before) {
        SourceReport report = before.withoutEarlierCutover(master.source());
        if (report.stage() != SourceReport.Stage.CUT_OVER) {
            return report;
        }
        return report.withSettled(before.wasInUse() || (report.isSettled() && isSaved(view, master)));
    }

    /// Whether a write quorum that includes the master has the cut-over on disk.
    static boolean isSaved(ClusterView view, NodeStatus master) {
        VoterGroup config = view.record().config();
        long saved = config.voters().stream()
                .flatMap(voter -> view.fresh(voter).stream())
                .filter(status -> status.equals(master) || view.isSynced(status))
                .filter(SavedCutover::hasSaved)
                .count();
        return hasSaved(master) && saved >= config.writeQuorum();
    }

    private static boolean hasSaved(NodeStatus status) {
        return !status.awaitsSave() && !status.disk().awaitsCutover();
    }
}
