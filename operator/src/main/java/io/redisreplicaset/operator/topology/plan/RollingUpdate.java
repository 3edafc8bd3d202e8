package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Plans a rolling update: replaces the outdated replicas from the highest ordinal down, switches over, and then
/// replaces the old master. Each step waits until all other nodes are healthy, stable and able to vote, so a failed
/// step halts the update. A node that is recovering from a failure is not replaced until it has recovered.
///
/// If a replica failed to apply a write, the update halts even if that replica has resynced since. Otherwise each
/// updated replica would fail the same way, until no node held the write. The fix is a new pod revision, which that
/// replica gets first.
///
/// A node that returns empty is removed from the voting nodes before it is deleted, except in an `Async` cache.
/// Otherwise it would count as a failed voter, and use up the fault tolerance. That is the case without volumes, and
/// when its volume is added or replaced. A set of one then gets a [StandIn].
final class RollingUpdate {
    /// How the status names a rolling update.
    static final String CHANGE = "the update";

    private RollingUpdate() {}

    static Plan plan(ClusterView view, ObservedNode master) {
        List<ObservedNode> outdated = outdated(view);
        Optional<String> updatingTo = view.record().updatingTo();
        if (outdated.isEmpty()) {
            // No pod is outdated, so complete the update in progress, if any. This includes an update that the user has
            // rolled back.
            return updatingTo.isPresent() ? completion(view) : new Plan(List.of(), Optional.empty());
        }
        boolean hasStarted = updatingTo.equals(Optional.of(view.intent().revision()));
        return hasStarted || pace(view).hold().isPresent()
                ? nextStep(view, master, outdated)
                : start(view, outdated.size());
    }

    /// Whether the update has started, and neither a dry run nor the [StopCheck] holds it.
    static boolean mayProceed(ClusterView view) {
        return view.record().updatingTo().equals(Optional.of(view.intent().revision()))
                && pace(view).hold().isEmpty()
                && new StopCheck(view).ofUpdate().isEmpty();
    }

    /// Whether the update reports that it is halted.
    static boolean isHalted(ClusterView view) {
        List<ObservedNode> outdated = outdated(view);
        return !outdated.isEmpty()
                && view.record().master().flatMap(master -> view.observed().disk(master.node())).stream()
                        .flatMap(master -> nextStep(view, master, outdated).actions().stream())
                        .anyMatch(action ->
                                action instanceof Action.Emit event && event.reason() == Reason.ROLLING_UPDATE_HALTED);
    }

    private static Plan nextStep(ClusterView view, ObservedNode master, List<ObservedNode> outdated) {
        if (pace(view).hold().isPresent()) {
            return held(pace(view));
        }
        if (outdated.stream().allMatch(node -> view.intent().fences(node.name()))) {
            String name = outdated.getFirst().name();
            return emitting(Reason.ROLLING_UPDATE_HALTED, name + " is not replaced while it is in fenced-nodes", name);
        }
        return new StopCheck(view)
                .ofUpdate()
                .map(objection -> deferred(objection, master))
                .or(() -> nextReplica(view).map(node -> replaceReplica(view, node)))
                .orElseGet(() -> replaceMaster(view, master));
    }

    private static Plan deferred(StopCheck.Objection objection, ObservedNode master) {
        List<Action> actions = new ArrayList<>(objection.defer(CHANGE));
        if (objection.needsUser()) {
            actions.add(Action.emit(Reason.ROLLING_UPDATE_HALTED, objection.why(), master.name()));
        }
        return new Plan(actions, Optional.empty());
    }

    private static Plan held(RolloutGates gates) {
        List<Action> events = gates.refusal().stream()
                .<Action>map(why -> Action.emit(Reason.ROLLING_UPDATE_HALTED, why))
                .toList();
        return new Plan(events, Optional.empty());
    }

    /// Returns the replica that the rolling update replaces next. Also used to avoid giving a vote to a node that
    /// is about to be replaced.
    static Optional<ObservedNode> nextReplica(ClusterView view) {
        return outdated(view).stream()
                .filter(_ -> pace(view).hold().isEmpty())
                .filter(_ -> new StopCheck(view).ofUpdate().isEmpty())
                .filter(node -> !view.record().isMaster(node.name()))
                .filter(node -> !view.intent().fences(node.name()))
                .findFirst();
    }

    /// Returns the outdated data nodes in the order in which to replace them. Broken nodes come first, because the
    /// update cannot proceed while they are unhealthy, and the new revision may fix them.
    private static List<ObservedNode> outdated(ClusterView view) {
        return view.wantedNodes().stream()
                .filter(node -> !view.isUpToDate(node))
                .sorted(Comparator.comparing(
                                (ObservedNode node) -> node.failure().isEmpty())
                        .thenComparing(node -> failure(view, node).isEmpty())
                        .thenComparing(node -> !replacesFailingVolume(view, node))
                        .thenComparing(TopologyPlanner.highestOrdinalFirst()))
                .toList();
    }

    private static boolean replacesFailingVolume(ClusterView view, ObservedNode node) {
        return view.changes().replacingVolume().contains(node.name())
                && view.fresh(node).filter(status -> !status.hasHealthyDisk()).isPresent();
    }

    private static Plan start(ClusterView view, int count) {
        String revision = view.intent().revision();
        return save(
                view,
                Optional.of(revision),
                Action.emit(Reason.ROLLING_UPDATE_STARTED, count + " nodes will be updated to revision " + revision));
    }

    private static Plan completion(ClusterView view) {
        boolean allServe = view.intent().names().stream().allMatch(name -> serves(view, name));
        return allServe
                ? save(
                        view,
                        Optional.empty(),
                        Action.emit(
                                Reason.ROLLING_UPDATE_COMPLETED,
                                "All nodes are at revision " + view.intent().revision()))
                : waitOrHalt(view);
    }

    private static Plan save(ClusterView view, Optional<String> updatingTo, Action.Emit event) {
        SetRecord record = view.record();
        return new Plan(
                List.of(new Action.SaveRecord(record.version(), record.withUpdatingTo(updatingTo), List.of(event))),
                Optional.empty());
    }

    private static Plan replaceReplica(ClusterView view, ObservedNode node) {
        boolean othersServe = view.intent().names().stream()
                .filter(name -> !name.equals(node.name()))
                .allMatch(name -> serves(view, name));
        if ((!othersServe && !holdsNothing(view, node))
                || node.deleting()
                || BrokenNodes.isReplaced(view, node)
                || isRecovering(view, node)) {
            return waitOrHalt(view);
        }
        if (isEndpointPropagating(view)) {
            return new Plan(List.of(), Optional.empty());
        }
        Optional<Voter> voter = view.record().config().named(node.name());
        boolean needsQuorum =
                view.intent().durability().waitsForQuorum() || view.durability().waitsForQuorum();
        boolean needsNewVolume = view.changes().needsNewVolume(node.name());
        // The volume may hold the only saved copy, or writes that a later master has acknowledged.
        if (view.changes().replacingVolume().contains(node.name())
                && (view.awaitsSavedCopy() || view.latestMaster().isEmpty())) {
            return waitOrHalt(view);
        }
        if (voter.isPresent() && (needsNewVolume || (!view.intent().persistent() && needsQuorum))) {
            EpochChangeRequest.ChangeVoters request =
                    VoterPlan.without(view, voter.get(), node.name() + " is replaced and loses its disk");
            return new Plan(
                    List.of(),
                    VoterPlan.canBeCommitted(view, request.group()) ? Optional.of(request) : Optional.empty());
        }
        return new Plan(List.of(delete(view, node)), Optional.empty());
    }

    /// Whether kube-proxy may still route clients to the previous master, which proxies them to the new one.
    private static boolean isEndpointPropagating(ClusterView view) {
        return view.observed()
                .endpoint()
                .filter(endpoint -> endpoint.propagatedAt().isAfter(view.now()))
                .isPresent();
    }

    private static Plan replaceMaster(ClusterView view, ObservedNode master) {
        boolean othersServe = view.intent().names().stream().allMatch(name -> serves(view, name));
        if (!pace(view).masterIsApproved()) {
            String how = master.name() + " waits for the annotation redisreplicaset.io/approve-master-update="
                    + view.intent().revision();
            return othersServe ? emitting(Reason.MASTER_UPDATE_WAITING, how, master.name()) : waitOrHalt(view);
        }
        if (view.intent().replicas() == 1) {
            return replaceOnlyNode(view, master);
        }
        if (!othersServe || SwitchoverTargets.best(view).isEmpty()) {
            if (othersServe && view.intent().names().stream().anyMatch(view.intent()::isMismatched)) {
                String why = "no replica can take over from " + master.name() + "; see the condition DataMismatch";
                return emitting(Reason.ROLLING_UPDATE_HALTED, why, master.name());
            }
            return waitOrHalt(view);
        }
        Optional<String> wait = WarmUpWait.ofUpdate(view);
        if (wait.isPresent()) {
            return emitting(Reason.WARM_UP_AWAITED, wait.get(), master.name());
        }
        return new Plan(
                List.of(),
                Optional.of(
                        new EpochChangeRequest.Switchover(Optional.empty(), "rolling update of the master's node")));
    }

    private static Plan replaceOnlyNode(ClusterView view, ObservedNode only) {
        return only.deleting() || view.changes().needsStandIn(only.name())
                ? new Plan(List.of(), Optional.empty())
                : new StopCheck(view)
                        .ofAll(only)
                        .map(objection -> deferred(objection, only))
                        .orElseGet(() -> new Plan(List.of(delete(view, only)), Optional.empty()));
    }

    /// Whether the data node is resyncing, for example after a crash. Replacing it now would restart the sync and
    /// prolong the time in which the set tolerates no further failure.
    private static boolean isRecovering(ClusterView view, ObservedNode node) {
        Optional<NodeStatus> status = view.fresh(node);
        boolean isBack =
                status.filter(known -> view.isSynced(known) && known.intact()).isPresent();
        if (isBack || node.failure().isPresent() || failure(view, node).isPresent()) {
            return false;
        }
        boolean isProgressing = status.filter(known ->
                        known.history().loadedPercent() < 100 || known.link().status() == LinkStatus.SYNC)
                .isPresent();
        return isProgressing || node.seenSince().plus(Deadlines.RESYNC_START).isAfter(view.now());
    }

    /// Whether the replica failed to apply a write or to load a full sync, and deleting it loses no usable copy: it may
    /// be missing data, or it does not replicate and is empty or keeps its volume.
    private static boolean holdsNothing(ClusterView view, ObservedNode node) {
        return view.fresh(node)
                .filter(_ -> failure(view, node).isPresent())
                .filter(status -> !status.intact()
                        || (!view.isStreaming(status) && (status.history().empty() || keepsVolume(view, node))))
                .isPresent();
    }

    private static boolean keepsVolume(ClusterView view, ObservedNode node) {
        return view.intent().persistent() && !view.changes().needsNewVolume(node.name());
    }

    /// Returns the replica's error if it failed to apply the replication stream, or is too old to get it.
    private static Optional<String> failure(ClusterView view, ObservedNode node) {
        return view.tooOld(node)
                .or(() -> view.fresh(node)
                        .filter(NodeStatus::hasFailedToApply)
                        .map(status -> status.link().error()));
    }

    private static Action delete(ClusterView view, ObservedNode node) {
        return view.changes().replacingVolume().contains(node.name())
                ? new Action.DeleteNode(node.name(), "it gets a new volume", true)
                : new Action.DeleteNode(
                        node.name(), "replaced by revision " + view.intent().revision());
    }

    /// Whether the data node is a healthy master or synced replica, is a voter, and has been ready for the
    /// stabilization time.
    private static boolean serves(ClusterView view, String name) {
        Optional<ObservedNode> node = view.observed().node(name);
        Optional<NodeStatus> status = node.flatMap(view::fresh);
        if (node.isEmpty() || status.isEmpty() || node.get().deleting()) {
            return false;
        }
        boolean isStable = view.hasBeenReady(node.get(), pace(view).stabilization());
        boolean isMaster = view.record().isMaster(name) && status.get().role() == NodeRole.MASTER;
        return (isStable || isUnreadyByItsSpec(view, node.get(), status.get()))
                && !pace(view).lags(view, status.get())
                && failure(view, node.get()).isEmpty()
                && !view.busyNodes().isBusy(status.get())
                && (isMaster || view.isSynced(status.get()))
                && view.record().config().contains(status.get().nodeId())
                && view.record().unfinished().isEmpty();
    }

    /// Whether an outdated pod is not ready although its data node is sound, as with a failing sidecar. Only the update
    /// can fix that, so it must not wait for the pod.
    private static boolean isUnreadyByItsSpec(ClusterView view, ObservedNode node, NodeStatus status) {
        return !node.isReady()
                && node.failure().isPresent()
                && status.intact()
                && !status.awaitsSave()
                && !view.isUpToDate(node);
    }

    private static Plan waitOrHalt(ClusterView view) {
        List<Action> actions = new ArrayList<>(pace(view).repollLagging(view));
        for (ObservedNode node : view.wantedNodes()) {
            boolean isNew = view.isUpToDate(node);
            Optional<String> failure = failure(view, node);
            if (isNew && node.refusesToRun()) {
                actions.add(Action.emit(
                        Reason.ROLLING_UPDATE_HALTED,
                        node.failure().orElseThrow().sentence() + "; the update is halted until it is healthy",
                        node.name()));
            } else if (failure.isPresent()) {
                actions.add(Action.emit(
                        Reason.ROLLING_UPDATE_HALTED,
                        node.name() + " " + failure.get() + "; the update is halted until this is fixed",
                        node.name()));
            } else if (isNew && !serves(view, node.name()) && isOverdue(view, node)) {
                actions.add(Action.emit(
                        Reason.ROLLING_UPDATE_HALTED,
                        node.name() + " is still not healthy " + Deadlines.UPDATE_STEP.toMinutes()
                                + " minutes after it was replaced; the update is halted until it recovers",
                        node.name()));
            } else if (!serves(view, node.name()) && staysUnready(view, node)) {
                actions.add(Action.emit(
                        Reason.ROLLING_UPDATE_HALTED,
                        node.name() + " has not been ready for " + Deadlines.UPDATE_STEP.toMinutes()
                                + " minutes; the update is halted until it recovers",
                        node.name()));
            }
        }
        return new Plan(actions, Optional.empty());
    }

    /// Whether the new pod has had its time to become healthy, and to follow the current master.
    private static boolean isOverdue(ClusterView view, ObservedNode node) {
        Instant deadline = node.seenSince()
                .plus(Deadlines.UPDATE_STEP)
                .plus(pace(view).stabilization())
                .minus(Deadlines.STABLE);
        return !deadline.isAfter(view.now())
                && view.servingMaster().filter(RollingUpdate::isNewMaster).isEmpty();
    }

    /// A master reports no serving time before its promotion is committed, nor in an older release.
    private static boolean isNewMaster(NodeStatus master) {
        long servingMillis = master.timing().servingMillis();
        return servingMillis < 0
                ? master.writes().committedEpoch() < master.epoch()
                : servingMillis < Deadlines.RESYNC_START.toMillis();
    }

    /// Whether one process has been unready for too long, and nothing is replacing it.
    private static boolean staysUnready(ClusterView view, ObservedNode node) {
        return !node.isReady()
                && !node.deleting()
                && !BrokenNodes.isReplaced(view, node)
                && !node.ready().since().plus(Deadlines.UPDATE_STEP).isAfter(view.now());
    }

    private static RolloutGates pace(ClusterView view) {
        return view.intent().maintenance().rolloutGates();
    }

    private static Plan emitting(Reason reason, String message, String node) {
        return new Plan(List.of(Action.emit(reason, message, node)), Optional.empty());
    }
}
