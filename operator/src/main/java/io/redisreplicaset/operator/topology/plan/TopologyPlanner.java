package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Plans the routine actions that bring a replica set to its desired state without an election, such as creating nodes
/// and setting labels. Planning is deterministic and handles every input. Once a plan is executed, the next one is
/// empty.
///
/// During an election, or while there is no master, only [#alwaysSafeActions] run.
public final class TopologyPlanner {
    private TopologyPlanner() {}

    /// Returns the actions that are safe at any time: creating missing data nodes, replacing [BrokenNodes] and
    /// updating peer lists.
    public static List<Action> alwaysSafeActions(ClusterView view) {
        List<Action> actions = creations(view, CanaryStart.missing(view));
        actions.addAll(BrokenNodes.replacements(view));
        actions.addAll(PeerLists.updates(view));
        return actions;
    }

    /// Starts the voters again that were scaled away and stopped before their removal was committed. An election that
    /// lacks votes may need theirs, and their volumes may hold the only data.
    public static List<Action> recallVoters(ClusterView view) {
        return recall(view, view.record().voters());
    }

    public static List<Action> recall(ClusterView view, List<Voter> voters) {
        return creations(
                view,
                voters.stream()
                        .filter(Voter::isNamed)
                        .map(Voter::name)
                        .distinct()
                        .filter(name -> !view.intent().wants(name)
                                && view.observed().node(name).isEmpty())
                        .toList());
    }

    private static List<Action> creations(ClusterView view, List<String> names) {
        List<Action> actions = new ArrayList<>();
        for (String name : names) {
            actions.add(new Action.CreateNode(name, view.intent().revision()));
            actions.add(Action.emit(Reason.NODE_CREATED, "Creating node " + name, name));
        }
        return actions;
    }

    /// Returns a reduced plan for when the master is still serving but may be failing. It deletes no replica, but
    /// may request a switchover. A master without a majority also gets new voters, since nothing else can help it.
    public static Plan carefulPlan(ClusterView view, ObservedNode master) {
        boolean lacksMajority =
                view.fresh(master).filter(NodeStatus::lacksMajority).isPresent();
        Optional<EpochChangeRequest> repair =
                lacksMajority ? renewal(view).or(() -> VoterPlan.nextChange(view)) : Optional.empty();
        return new Plan(routing(view, master), neededSwitchover(view, master).or(() -> repair));
    }

    /// Returns the [#alwaysSafeActions], and those that lead replicas and clients to the master.
    private static List<Action> routing(ClusterView view, ObservedNode master) {
        List<Action> actions = new ArrayList<>(alwaysSafeActions(view));
        Upstreams upstreams = new Upstreams(view, master);
        actions.addAll(follows(view, upstreams));
        upstreams.nextCheck().ifPresent(actions::add);
        actions.addAll(upstreams.reattachChecks());
        actions.addAll(labels(view, master));
        actions.addAll(routeTo(view, master.name()));
        return actions;
    }

    /// Returns all actions needed to reach the desired state. Call only while the master is serving and no election
    /// is in progress.
    public static Plan plan(ClusterView view, ObservedNode master) {
        List<Action> actions = new ArrayList<>(routing(view, master));
        actions.addAll(departures(view));
        // Re-electing the current master requires it to write its vote to disk. If it cannot, try a switchover to
        // another node first.
        boolean canPromise = view.fresh(master).filter(NodeStatus::canPromise).isPresent();
        Optional<EpochChangeRequest> request = (canPromise ? renewal(view) : Optional.<EpochChangeRequest>empty())
                .or(() -> neededSwitchover(view, master))
                .or(() -> renewal(view))
                .or(() -> VoterPlan.nextChange(view))
                .or(() -> scaledAwayMaster(view, master))
                .or(() -> PreferredMaster.inPlaceOfLastResort(view));
        if (request.isPresent()) {
            return new Plan(actions, request);
        }
        Plan update = update(view, master);
        actions.addAll(update.actions());
        return new Plan(actions, update.request().or(() -> SpreadTargets.requested(view)));
    }

    /// Plans the next step of the rolling update. It has the lowest priority, so any other possible change of
    /// master or voting nodes goes first.
    public static Plan update(ClusterView view, ObservedNode master) {
        return RollingUpdate.plan(view, master);
    }

    /// Returns a FOLLOW command (like REPLICAOF) for each data node that should be a replica but has the wrong role,
    /// upstream or epoch.
    public static List<Action> follows(ClusterView view, ObservedNode master) {
        return follows(view, new Upstreams(view, master));
    }

    private static List<Action> follows(ClusterView view, Upstreams upstreams) {
        List<Action> actions = new ArrayList<>();
        long epoch = view.record().masterEpoch();
        for (Map.Entry<String, ObservedNode> entry : upstreams.byName().entrySet()) {
            ObservedNode node = view.observed().node(entry.getKey()).orElseThrow();
            Optional<NodeStatus> status = view.fresh(node);
            Optional<Address> address = entry.getValue().address();
            if (status.isPresent()
                    && address.isPresent()
                    && !hasStopped(node, status.get())
                    && !view.wasRefusedLately(node, "FOLLOW")) {
                actions.addAll(
                        follow(view, node, status.get(), epoch, entry.getValue().name(), address.get()));
            }
        }
        return actions;
    }

    /// Whether the data node is terminating and has disconnected from its upstream, to save its data and exit.
    private static boolean hasStopped(ObservedNode node, NodeStatus status) {
        return node.deleting() && status.role() == NodeRole.FENCED;
    }

    private static List<Action> follow(
            ClusterView view, ObservedNode node, NodeStatus status, long epoch, String upstream, Address address) {
        boolean isStaleMaster = status.role() == NodeRole.MASTER && status.epoch() < epoch;
        // A handshake raises only `epoch`, even if a relay then refuses the full sync.
        boolean isInEpoch = status.epoch() >= epoch && status.promisedEpoch() >= epoch;
        boolean hasDesiredUpstream = status.link().upstream().equals(Optional.of(address.toString()))
                && (isInEpoch || learnsEpochFromLink(view, status));
        boolean mayFollow = status.promisedEpoch() <= epoch && (status.role() != NodeRole.MASTER || isStaleMaster);
        if (!mayFollow || (status.role() == NodeRole.REPLICA && hasDesiredUpstream)) {
            return List.of();
        }
        List<Action> actions = new ArrayList<>();
        actions.add(new Action.Follow(node.name(), epoch, upstream, address));
        if (isStaleMaster) {
            actions.add(Action.emit(
                    Reason.STALE_MASTER_DEMOTED,
                    node.name() + " was a stale master of epoch " + status.epoch() + "; demoting it to a replica of "
                            + upstream,
                    node.name()));
        } else if (!status.link().upstream().equals(Optional.of(address.toString()))) {
            actions.add(Action.emit(
                    Reason.REPLICA_REPOINTED,
                    node.name() + " is configured to replicate from " + upstream,
                    node.name()));
        }
        return List.copyOf(actions);
    }

    /// Whether the replica's link will deliver the master's marker. `FOLLOW` would reopen that link, and so abort a
    /// full sync.
    private static boolean learnsEpochFromLink(ClusterView view, NodeStatus status) {
        LinkStatus link = status.link().status();
        return (link == LinkStatus.UP || link == LinkStatus.SYNC)
                && status.promisedEpoch() <= status.epoch()
                && !view.busyNodes().isStalled(status);
    }

    /// Points the master Service at `node`, the current or next master. The action carries the latest epoch, so it wins
    /// over an operator process with an outdated view.
    public static List<Action> routeTo(ClusterView view, String node) {
        return view
                .observed()
                .endpoint()
                .filter(endpoint -> !endpoint.node().equals(node))
                .<Action>map(_ -> new Action.RouteClients(node, view.record().epoch()))
                .stream()
                .toList();
    }

    private static List<Action> labels(ClusterView view, ObservedNode master) {
        List<Action> actions = new ArrayList<>();
        for (ObservedNode node : view.observed().nodes()) {
            Optional<NodeRole> wanted = view.fresh(node)
                    .map(status -> node.name().equals(master.name()) ? NodeRole.MASTER : label(view, node, status));
            if (wanted.isPresent() && !wanted.equals(node.label())) {
                actions.add(new Action.Label(node.name(), wanted.get()));
            }
        }
        return actions;
    }

    /// Returns the role label for a node other than the elected master. A node that wrongly claims to be master
    /// gets no traffic. A replica that is blocked or has stopped replicating leaves the read-only Service until it
    /// catches up.
    private static NodeRole label(ClusterView view, ObservedNode node, NodeStatus status) {
        if (status.role() == NodeRole.MASTER || view.intent().fences(node.name())) {
            return NodeRole.FENCED;
        }
        boolean isOutOfService =
                status.role() == NodeRole.REPLICA && view.busyNodes().isBusyOrStalled(status);
        return isOutOfService ? NodeRole.JOINING : status.role();
    }

    /// Deletes scaled-down data nodes once they are neither master nor voters, and the data is on another disk.
    private static List<Action> departures(ClusterView view) {
        if (view.wantedNodes().size() == view.observed().nodes().size()) {
            return List.of();
        }
        Optional<StopCheck.Objection> objection = new StopCheck(view).ofSurplus();
        if (objection.isPresent()) {
            return objection.get().defer("the scale-down");
        }
        List<Action> actions = new ArrayList<>();
        for (ObservedNode node : view.observed().nodes()) {
            boolean mayGo = !view.intent().wants(node.name())
                    && !view.awaitsSavedCopy()
                    && !node.deleting()
                    && !view.record().isMaster(node.name())
                    && view.record().groups().stream()
                            .allMatch(group -> group.named(node.name()).isEmpty());
            if (mayGo) {
                actions.add(new Action.DeleteNode(node.name(), "scaled away"));
                actions.add(Action.emit(
                        Reason.NODE_DELETED, "Deleting node " + node.name() + ": scaled away", node.name()));
            }
        }
        return List.copyOf(actions);
    }

    /// Requests a re-election of the current master if a data node voted in a later election that was then aborted.
    /// Having voted, that node refuses to replicate from any master elected earlier.
    /// Likewise if such an election chose a target, which may have become master unnoticed, and to revoke a permit.
    private static Optional<EpochChangeRequest> renewal(ClusterView view) {
        SetRecord record = view.record();
        long epoch = record.masterEpoch();
        return view.observed().nodes().stream()
                .filter(node -> view.fresh(node)
                        .filter(status -> status.promisedEpoch() > epoch)
                        .isPresent())
                .findFirst()
                .map(node -> node.name() + " promised a later epoch than the master's")
                .or(() -> Optional.of("a later election may have promoted another node")
                        .filter(_ -> (record.targetedEpoch() > epoch && !record.hasOpenPermit())
                                || view.hasUnrecordedPermit()))
                .or(() -> Optional.of("self-election ends")
                        .filter(_ -> record.hasOpenPermit() && !view.intent().wantsPermit()))
                .map(reason ->
                        new EpochChangeRequest.ChangeVoters(record.unfinished().orElse(record.config()), reason));
    }

    /// Requests a switchover if the master is shutting down, its Kubernetes node is draining, its disk is failing, or
    /// the user asked for one.
    private static Optional<EpochChangeRequest> neededSwitchover(ClusterView view, ObservedNode master) {
        boolean isLeaving = master.deleting()
                || view.fresh(master).filter(NodeStatus::shuttingDown).isPresent();
        if (isLeaving) {
            return SwitchoverTargets.best(view)
                    .map(target ->
                            new EpochChangeRequest.Switchover(Optional.empty(), master.name() + " is shutting down"));
        }
        if (view.intent().fences(master.name()) && hasSuccessorWithHealthyDisk(view)) {
            return Optional.of(
                    new EpochChangeRequest.Switchover(Optional.empty(), master.name() + " is named in fenced-nodes"));
        }
        return switchoverFromBadDisk(view, master)
                .or(() -> switchoverFromLeavingHost(view, master))
                .or(() -> RequestedSwitchover.plan(view));
    }

    private static boolean hasSuccessorWithHealthyDisk(ClusterView view) {
        return SwitchoverTargets.best(view)
                .flatMap(view::fresh)
                .filter(NodeStatus::hasHealthyDisk)
                .isPresent();
    }

    /// Requests a switchover from a master that cannot save and so rejects writes, if a target has a healthy disk. This
    /// cannot loop: a node reports its disk error until a save succeeds, so each becomes master at most once.
    private static Optional<EpochChangeRequest> switchoverFromBadDisk(ClusterView view, ObservedNode master) {
        return view.fresh(master)
                .filter(status -> !status.hasHealthyDisk() && hasSuccessorWithHealthyDisk(view))
                .map(status -> new EpochChangeRequest.Switchover(
                        Optional.empty(),
                        "the disk of " + master.name() + " fails: "
                                + status.disk().error()));
    }

    /// Requests a switchover as soon as the master's Kubernetes node is cordoned or tainted, because the machine
    /// may disappear without a graceful shutdown. An up-to-date master is never replaced by an outdated pod, since
    /// the rolling update would reverse that.
    private static Optional<EpochChangeRequest> switchoverFromLeavingHost(ClusterView view, ObservedNode master) {
        KubernetesNodes hosts = view.observed().hosts();
        if (!hosts.isLeaving(master.name())) {
            return Optional.empty();
        }
        return SwitchoverTargets.best(view)
                .filter(target -> !hosts.isLeaving(target.name()))
                .filter(target ->
                        view.fresh(target).filter(NodeStatus::hasHealthyDisk).isPresent())
                .flatMap(view.observed()::disk)
                .filter(target -> view.isUpToDate(target) || !view.isUpToDate(master))
                .map(_ -> new EpochChangeRequest.Switchover(
                        Optional.empty(),
                        master.name() + " must leave its Kubernetes node: "
                                + hosts.leaving().get(master.name())));
    }

    private static Optional<EpochChangeRequest> scaledAwayMaster(ClusterView view, ObservedNode master) {
        boolean isScaledAway = !view.intent().wants(master.name());
        return isScaledAway
                        && new StopCheck(view).ofSurplus().isEmpty()
                        && SwitchoverTargets.best(view).isPresent()
                ? Optional.of(new EpochChangeRequest.Switchover(Optional.empty(), "scale-down of the master's node"))
                : Optional.empty();
    }

    /// Returns the next change to the list of voting nodes, even if the full plan would first do something else,
    /// such as a switchover.
    public static Optional<EpochChangeRequest> voterChange(ClusterView view) {
        return VoterPlan.nextChange(view);
    }

    /// Proposes another list of voting nodes when a membership change is stuck. That happens if too few nodes of
    /// the new list, `pending`, are left to acknowledge the change.
    public static Optional<EpochChangeRequest> fallbackVotersFor(VoterGroup pending, ClusterView view) {
        return VoterPlan.fallback(view, pending);
    }

    /// The order in which nodes leave or are replaced: the highest ordinal first.
    static Comparator<ObservedNode> highestOrdinalFirst() {
        return Comparator.comparingInt((ObservedNode node) -> SetIntent.ordinalOf(node.name()))
                .reversed();
    }
}
