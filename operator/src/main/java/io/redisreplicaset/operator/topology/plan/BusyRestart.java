package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;

/// Restarts a data node that is stuck in one command for longer than the busy timeout. Only one node is restarted at a
/// time.
///
/// The process will probably have to be killed, so it may lack acknowledged writes until it has resynced. A restart
/// therefore requires:
///
/// - a master that holds every committed write and is not stuck itself;
/// - other voting nodes that form a majority and have lost no writes.
public final class BusyRestart {
    /// The extra wait before restarting a stuck data node, as a multiple of the failure detection timeout. It gives
    /// the node time to kill a long script by itself.
    private static final int GRACE_TIMEOUTS = 2;

    private BusyRestart() {}

    /// Plans the restart of at most one stuck data node. Call only while no epoch change is in progress.
    public static List<Action> plan(ClusterView view) {
        List<ObservedNode> stuck =
                view.wantedNodes().stream().filter(node -> isStuck(view, node)).toList();
        if (stuck.isEmpty() || stuck.stream().anyMatch(ObservedNode::deleting) || !masterCanSyncIt(view)) {
            return List.of();
        }
        return stuck.stream()
                .filter(node -> view.record().groups().stream().allMatch(group -> canSpare(view, group, node)))
                .findFirst()
                .map(node -> restart(view, node))
                .orElse(List.of());
    }

    /// Whether a replica has been in one command for so long that it should be restarted. A replica that is loading
    /// or saving is exempt, since that may take any time. So is one that the user has set aside for inspection with
    /// the `fenced-nodes` annotation.
    private static boolean isStuck(ClusterView view, ObservedNode node) {
        SetIntent intent = view.intent();
        long limitMillis = intent.busyTimeout()
                .plus(intent.detectionTimeout().multipliedBy(GRACE_TIMEOUTS))
                .toMillis();
        return view.fresh(node)
                        .filter(status -> status.activity().busyMillis() >= limitMillis)
                        .filter(status -> status.history().loadedPercent() == 100
                                && status.link().status() != LinkStatus.SYNC
                                && status.disk().savedPercent() == 100)
                        .isPresent()
                && !view.record().isMaster(node.name())
                && !intent.fences(node.name());
    }

    private static boolean masterCanSyncIt(ClusterView view) {
        return !view.recordIsBehind()
                && view.latestMaster()
                        .filter(master -> !view.busyNodes().isBusy(master))
                        .isPresent();
    }

    /// Whether enough other nodes remain to elect a master while `node` restarts. Only nodes that are certain to
    /// have lost no acknowledged write count. In a group of two, the one other node is enough.
    private static boolean canSpare(ClusterView view, VoterGroup group, ObservedNode node) {
        if (group.voters().stream().noneMatch(voter -> node.isDisk(voter.nodeId()))) {
            return true;
        }
        long intactOthers = group.voters().stream()
                .flatMap(voter -> view.observed().disk(voter).stream())
                .filter(other -> !other.name().equals(node.name()) && !other.deleting())
                .flatMap(other -> view.fresh(other).stream())
                .filter(status -> status.intact() && !status.shuttingDown())
                .count();
        int majority = group.size() == 2 ? 1 : group.majority();
        return intactOthers >= Math.max(majority, group.electionQuorum());
    }

    private static List<Action> restart(ClusterView view, ObservedNode node) {
        String what = view.fresh(node).flatMap(view.busyNodes()::describe).orElseThrow();
        return List.of(
                new Action.DeleteNode(node.name(), "it " + what),
                Action.emit(Reason.BUSY_NODE_RESTARTED, "Restarting " + node.name() + ": it " + what, node.name()));
    }
}
