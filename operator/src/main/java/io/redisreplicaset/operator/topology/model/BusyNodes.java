package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import java.util.List;
import java.util.Optional;

/// Classifies data nodes that respond but are blocked by a long command or have stopped replicating.
///
/// - Occupied: in one command for 100 ms. Planned changes, such as a switchover, wait for it.
/// - Busy: in one command for the failure detection timeout. It is not ready, is not promoted, and feeds no other
///   replicas. A master keeps its role.
/// - Overdue: in one command for the busy timeout. A master is replaced; see also `BusyRestart`.
/// - Stalled: has applied no replicated writes for the failure detection timeout. Treated as busy, but may be promoted
///   if no other node is as up to date.
public record BusyNodes(ClusterView view) {

    public boolean isBusy(NodeStatus status) {
        return status.activity().busyMillis() >= detectionMillis();
    }

    /// Whether the data node has been in one command for longer than the configured busy timeout. A killable script
    /// gets extra time, so that the node can kill it before the operator intervenes.
    public boolean isOverdue(NodeStatus status) {
        long grace = status.activity().work() == Activity.Work.KILLABLE_SCRIPT ? detectionMillis() : 0;
        return status.activity().busyMillis() >= limitMillis() + grace;
    }

    /// How long the data node has really been busy. One that asks for a rollback has added the busy timeout.
    public long elapsedMillis(NodeStatus status) {
        Activity activity = status.activity();
        return Math.max(0, activity.busyMillis() - (activity.work() == Activity.Work.ROLLBACK ? limitMillis() : 0));
    }

    /// Whether a replica is behind and has made no progress for the failure detection timeout. Time that the master
    /// spends in a long command does not count, because the master may not have sent the missing writes yet.
    public boolean isStalled(NodeStatus status) {
        long stalledMillis = status.activity().stalledMillis();
        if (stalledMillis < detectionMillis() || status.role() != NodeRole.REPLICA || isBusy(status)) {
            return false;
        }
        long excusedMillis = view.servingMaster()
                .map(master -> master.activity().busyMillis())
                .orElse(0L);
        return stalledMillis - excusedMillis >= detectionMillis();
    }

    public boolean isBusyOrStalled(NodeStatus status) {
        return isBusy(status) || isStalled(status);
    }

    /// Whether a long command keeps the data node from voting in an election. A long script does not, because the
    /// node still answers vote requests (`FENCE`) while a script runs.
    public boolean cannotPromise(NodeStatus status) {
        return status.activity().work() == Activity.Work.COMMAND && isBusy(status);
    }

    /// Whether neither its disk nor a long command keeps the data node from voting.
    public boolean canVote(NodeStatus status) {
        return status.canPromise() && !cannotPromise(status);
    }

    public boolean masterIsBusy() {
        return view.servingMaster().filter(this::isBusy).isPresent();
    }

    /// Whether the master is running a long command or script. An election started now would have to wait for the
    /// command, or would kill the script.
    public boolean masterIsOccupied() {
        return view.servingMaster()
                .filter(master -> master.activity().isOccupied())
                .isPresent();
    }

    /// Describes why a data node is busy or stalled, as text to follow its name. Omits the elapsed time, which
    /// would cause constant status updates.
    public Optional<String> describe(NodeStatus status) {
        Activity activity = status.activity();
        if (activity.work() == Activity.Work.ROLLBACK) {
            return Optional.of("needs a failover to discard " + activity.work().words());
        }
        if (isBusy(status)) {
            String overdue = isOverdue(status) ? ", for longer than the busy timeout of " + limitMillis() + " ms" : "";
            return Optional.of("is busy with " + activity.work().words() + overdue);
        }
        String reason = activity.stallReason().isEmpty() ? "" : " (" + activity.stallReason() + ")";
        return isStalled(status)
                ? Optional.of("is stalled: it does not apply the replication stream" + reason)
                : Optional.empty();
    }

    /// One Event for each data node that is busy or stalled.
    public List<Action.Emit> events() {
        return view.observed().nodes().stream()
                .flatMap(node -> view.fresh(node).flatMap(status -> event(node.name(), status)).stream())
                .toList();
    }

    private Optional<Action.Emit> event(String name, NodeStatus status) {
        boolean keepsRole = view.record().isMaster(name) && status.role() == NodeRole.MASTER && !isOverdue(status);
        String outlook = keepsRole
                ? "; it stays master for up to " + limitMillis() + " ms (spec.failover.busyTimeoutMillis)"
                : "";
        Reason reason = isBusy(status) ? Reason.NODE_BUSY : Reason.REPLICA_STALLED;
        return describe(status).map(what -> Action.emit(reason, name + " " + what + outlook, name));
    }

    /// Schedules another status check while any data node is in a long command or lagging. Data nodes do not notify
    /// the operator when such a delay crosses a timeout.
    public Optional<Action> nextCheck() {
        boolean isAnyDelayed = false;
        for (ObservedNode node : view.observed().nodes()) {
            isAnyDelayed |= view.fresh(node)
                    .map(NodeStatus::activity)
                    .filter(activity -> activity.isOccupied() || activity.isLagging())
                    .isPresent();
        }
        return isAnyDelayed
                ? Optional.of(new Action.WaitUntil(
                        view.now().plus(view.intent().detectionTimeout().dividedBy(4)), "watching a busy data node"))
                : Optional.empty();
    }

    private long detectionMillis() {
        return view.intent().detectionTimeout().toMillis();
    }

    private long limitMillis() {
        return view.intent().busyTimeout().toMillis();
    }
}
