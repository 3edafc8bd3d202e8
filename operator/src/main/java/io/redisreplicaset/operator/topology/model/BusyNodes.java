package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import java.util.List;
import java.util.Optional;

/// Classifies data nodes that respond but are blocked by a long command or have stopped replicating.
///
/// | state | condition | effect |
/// |---|---|---|
/// | occupied | in one command for 100 ms | no planned change fences it |
/// | busy | in one command for the detection timeout | not promoted, not a relay, not ready; a master keeps its role |
/// | overdue | in one command for the busy timeout | a master is replaced; see also `BusyRestart` |
/// | stalled | applied nothing for the detection timeout | like busy, but promoted if it alone is most up to date |
public record BusyNodes(ClusterView view) {

    public boolean isBusy(NodeStatus status) {
        return status.activity().busyMillis() >= detectionMillis();
    }

    /// Whether the busy timeout has passed. A killable script gets an extra detection timeout, so the data node kills
    /// it first.
    public boolean isOverdue(NodeStatus status) {
        long grace = status.activity().work() == Activity.Work.KILLABLE_SCRIPT ? detectionMillis() : 0;
        return status.activity().busyMillis() >= limitMillis() + grace;
    }

    /// Whether a replica has applied nothing for the detection timeout although its upstream is ahead. Time that
    /// the master spends in a long command is not counted, because it may report offsets that it has not sent yet.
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

    /// Whether the data node is too busy to vote in an election. It answers the vote request (`FENCE`) during a
    /// script, but not during any other long command.
    public boolean cannotPromise(NodeStatus status) {
        return status.activity().work() == Activity.Work.COMMAND && isBusy(status);
    }

    public boolean masterIsBusy() {
        return view.servingMaster().filter(this::isBusy).isPresent();
    }

    /// Whether the master is in a long command. Fencing it would kill its script, or wait behind the command.
    public boolean masterIsOccupied() {
        return view.servingMaster()
                .filter(master -> master.activity().isOccupied())
                .isPresent();
    }

    /// Describes why a data node is busy or stalled, as text to follow its name. Omits the elapsed time, which
    /// would cause constant status updates.
    public Optional<String> describe(NodeStatus status) {
        Activity activity = status.activity();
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

    /// Schedules a poll, because data nodes push no status when elapsed time makes them busy, stalled or overdue.
    public Optional<Action> nextCheck() {
        boolean isAnyDelayed = view.observed().nodes().stream()
                .flatMap(node -> view.fresh(node).stream())
                .map(NodeStatus::activity)
                .anyMatch(activity -> activity.isOccupied() || activity.isLagging());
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
