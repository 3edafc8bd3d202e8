package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.MasterFault;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.List;
import java.util.Optional;

/// Computes `status.phase` for a replica set whose master is serving. The most urgent phase wins.
///
/// This is the only source of `Running`: the master takes writes or follows its source, and every desired data node is
/// a synced, intact voter.
final class SetPhase {
    private SetPhase() {}

    static FailoverStep of(ClusterView view, List<Action> actions, CoordinatorState memory) {
        int wanted = view.intent().replicas();
        long serving = serving(view);
        Optional<MasterFault> fault = MasterFault.of(view);
        String count = serving + " of " + wanted + " nodes serve";
        String reason = view.record()
                .updatingTo()
                .map(revision -> count + ", updating to " + revision + warmUpClause(actions))
                .orElse(isShrinking(view) ? "nodes are being removed" : count);
        return new FailoverStep(
                actions,
                memory,
                fault.isEmpty() && isWhole(view, serving) ? Phase.RUNNING : whileChanging(view),
                reason + fault.map(found -> clause(view, found)).orElse(""));
    }

    private static String warmUpClause(List<Action> actions) {
        for (Action action : actions) {
            if (action instanceof Action.Emit event && event.reason() == Reason.WARM_UP_AWAITED) {
                return "; " + event.message();
            }
        }
        return "";
    }

    /// Whether only an [external][MasterFault#isExternal] fault keeps the set from `Running`.
    static boolean hasOnlyExternalFault(ClusterView view) {
        return MasterFault.of(view).filter(MasterFault::isExternal).isPresent()
                && view.record().attempt().isEmpty()
                && isWhole(view, serving(view));
    }

    private static boolean isWhole(ClusterView view, long serving) {
        return serving == view.intent().replicas() && view.record().updatingTo().isEmpty() && !isShrinking(view);
    }

    private static long serving(ClusterView view) {
        return view.intent().names().stream()
                .filter(name ->
                        view.fresh(name).filter(status -> serves(view, status)).isPresent())
                .count();
    }

    /// Returns the phase of a set that has a master but is not `Running`.
    static Phase whileChanging(ClusterView view) {
        SetRecord record = view.record();
        if (record.updatingTo().isPresent()) {
            return Phase.UPDATING;
        }
        if (record.config().isEmpty()) {
            return record.lastDataLoss().isEmpty() ? Phase.CREATING : Phase.DEGRADED;
        }
        return isShrinking(view) || record.config().size() < view.intent().replicas() ? Phase.SCALING : Phase.DEGRADED;
    }

    private static boolean isShrinking(ClusterView view) {
        return view.wantedNodes().size() < view.observed().nodes().size();
    }

    /// A busy or full master gets no clause, because the status says so in every phase.
    private static String clause(ClusterView view, MasterFault fault) {
        String master = view.record().master().orElseThrow().node().name();
        return fault == MasterFault.BUSY || fault == MasterFault.MEMORY_FULL ? "" : "; " + fault.describe(master);
    }

    /// Whether the node is a voter, has saved its last full sync, and is a working master or a synced replica. Its
    /// reported role alone is not trusted, because the cached status of a just-replaced master still says "master".
    private static boolean serves(ClusterView view, NodeStatus status) {
        boolean isMaster = view.servingMaster().filter(status::equals).isPresent();
        return view.record().config().contains(status.nodeId())
                && !status.awaitsSave()
                && (isMaster ? !view.busyNodes().isBusy(status) : view.isSynced(status) && countsForWrites(status));
    }

    /// A replica acknowledges the writes of an epoch only once its disk has stored that epoch.
    private static boolean countsForWrites(NodeStatus replica) {
        return replica.intact() && (replica.canPromise() || replica.promisedEpoch() >= replica.historyEpoch());
    }
}
