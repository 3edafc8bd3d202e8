package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.RuntimeChanges;
import io.redisreplicaset.operator.topology.model.SetIntent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Compares two observations of a replica set, and returns Events for what changed, such as a node that restarted or
/// stopped accepting writes. Pure.
public final class ObservedChanges {
    private ObservedChanges() {}

    /// The previous observation of one data node.
    ///
    /// @param status the data node's last reported status
    /// @param wasLeaving whether its deletion had been requested
    /// @param wasRemoved whether its pod or process has been removed since
    public record LastSeen(NodeStatus status, boolean wasLeaving, boolean wasRemoved) {
        /// A node may stop answering before the request to delete it is observed, but its removal is always observed.
        /// A removal can also follow a crash, so a possible loss of writes is still reported.
        private boolean explainsRestart(NodeStatus now) {
            return wasLeaving || (wasRemoved && now.intact());
        }
    }

    /// Returns the observations to compare the next view with. It forgets only the nodes that were scaled away: any
    /// other missing node will be re-created.
    public static Map<String, LastSeen> remember(Map<String, LastSeen> lastSeen, ClusterView view) {
        Map<String, LastSeen> next = new HashMap<>();
        lastSeen.forEach((name, seen) -> {
            if (view.observed().node(name).isPresent()) {
                next.put(name, seen);
            } else if (view.intent().wants(name)) {
                next.put(name, new LastSeen(seen.status(), seen.wasLeaving(), true));
            }
        });
        for (ObservedNode node : view.observed().nodes()) {
            node.status().known().ifPresent(now -> next.put(node.name(), new LastSeen(now, node.deleting(), false)));
        }
        return next;
    }

    /// Returns Events for what changed on each data node since the previous observation.
    ///
    /// @param lastSeen the previous observations, by data node name
    public static List<Action.Emit> ofNodes(Map<String, LastSeen> lastSeen, ClusterView view) {
        List<Action.Emit> events = new ArrayList<>();
        for (ObservedNode node : view.observed().nodes()) {
            Optional<NodeStatus> now = node.status().known();
            Optional<LastSeen> then = Optional.ofNullable(lastSeen.get(node.name()));
            if (now.isPresent() && then.isPresent()) {
                events.addAll(ofNode(view, node.name(), then.get(), now.get()));
            }
            now.filter(status -> status.role() == NodeRole.MASTER)
                    .flatMap(status -> status.runtimeChanges().warning(node.name(), reportedChanges(then, status)))
                    .ifPresent(events::add);
        }
        return events;
    }

    /// Returns this node's CONFIG SET and ACL changes that the user was already warned about. Only masters cause
    /// warnings, so the result is empty for a newly promoted replica. A master that briefly stopped writes for a
    /// membership change still counts as a master.
    private static RuntimeChanges reportedChanges(Optional<LastSeen> seen, NodeStatus now) {
        return seen.map(LastSeen::status)
                .filter(then -> then.runId().equals(now.runId()) && then.isUnbrokenMasterOf(then.epoch()))
                .map(NodeStatus::runtimeChanges)
                .orElse(RuntimeChanges.NONE);
    }

    private static List<Action.Emit> ofNode(ClusterView view, String name, LastSeen seen, NodeStatus now) {
        NodeStatus then = seen.status();
        List<Action.Emit> events = new ArrayList<>();
        if (!then.nodeId().equals(now.nodeId())) {
            events.add(Action.emit(Reason.NODE_REPLACED, name + " has a new disk and needs a full sync", name));
        } else if (!then.runId().equals(now.runId()) && !seen.explainsRestart(now)) {
            events.add(Action.emit(
                    Reason.NODE_RESTARTED,
                    name + " has restarted" + (now.intact() ? "" : ", and may have lost writes"),
                    name));
        }
        if (now.hasFailedToApply() && !now.link().error().equals(then.link().error())) {
            events.add(Action.emit(
                    Reason.REPLICATION_FAILED, name + " " + now.link().error() + "; it needs a full sync", name));
        }
        // Changing the list of voting nodes stops the master's writes only briefly, so emit no NodeFenced Event for
        // that.
        boolean staysMaster = view.record()
                .attempt()
                .filter(open -> open.kind() == FailoverKind.VOTERS)
                .isPresent();
        if (now.role() == NodeRole.FENCED && then.role() == NodeRole.MASTER && !staysMaster) {
            boolean hasPromised = now.promisedEpoch() > then.epoch();
            events.add(Action.emit(
                    Reason.NODE_FENCED,
                    name + " no longer accepts writes: it "
                            + (hasPromised ? "promised epoch " + now.promisedEpoch() : "learned of a later epoch"),
                    name));
        }
        return events;
    }

    /// Returns Events for ongoing data node states: busy, stalled, failing disk or full sync.
    public static List<Action.Emit> statesOfNodes(ClusterView view) {
        List<Action.Emit> events = new ArrayList<>(view.busyNodes().events());
        for (ObservedNode node : view.observed().nodes()) {
            view.tooOld(node)
                    .ifPresent(
                            why -> events.add(Action.emit(Reason.NODE_TOO_OLD, node.name() + " " + why, node.name())));
            node.status()
                    .known()
                    .filter(status -> !status.hasHealthyDisk())
                    .ifPresent(status -> events.add(Action.emit(
                            Reason.DISK_FAILING,
                            "The disk of " + node.name() + " fails: "
                                    + status.disk().error(),
                            node.name())));
            node.status()
                    .known()
                    .filter(status -> status.link().status() == LinkStatus.SYNC)
                    .ifPresent(status -> events.add(Action.emit(
                            Reason.NODE_RESYNCING,
                            node.name() + " is doing a full sync from "
                                    + status.link()
                                            .upstream()
                                            .map(view.observed()::nameAt)
                                            .orElse("its upstream"),
                            node.name())));
        }
        return events;
    }

    public static List<Action.Emit> ofScale(SetIntent then, SetIntent now) {
        if (now.replicas() == then.replicas()) {
            return List.of();
        }
        Reason reason = now.replicas() > then.replicas() ? Reason.SCALED_UP : Reason.SCALED_DOWN;
        return List.of(Action.emit(reason, "Scaling from " + then.replicas() + " to " + now.replicas() + " nodes"));
    }
}
