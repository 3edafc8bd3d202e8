package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import java.util.Optional;

/// Decides on the switchover that a user requests with the annotation `switchover-to`.
public final class RequestedSwitchover {
    /// The reason of such a switchover. It is read back from `status.lastFailover`.
    static final String REASON = "asked for by switchover-to";

    private RequestedSwitchover() {}

    static Optional<EpochChangeRequest> plan(ClusterView view) {
        return view.intent()
                .switchoverTo()
                .filter(name ->
                        !view.record().isMaster(name) && obstacle(view, name).isEmpty())
                .map(name -> new EpochChangeRequest.Switchover(Optional.of(name), REASON));
    }

    /// Why the replica cannot become master now, or would cause another switchover at once; empty if it can.
    public static Optional<String> obstacle(ClusterView view, String name) {
        NodeStatus status = view.fresh(name).orElse(null);
        if (status == null) {
            return Optional.of("it does not answer");
        }
        if (!view.intent().isInService(name)) {
            return Optional.of("it is fenced or scaled away");
        }
        if (SwitchoverTargets.all(view).stream()
                .noneMatch(target -> target.name().equals(name))) {
            return Optional.of(
                    view.intent().isMismatched(name)
                            ? "it has mismatched data"
                            : "it is not a synced voter that reaches a quorum, or is shutting down");
        }
        if (!status.hasHealthyDisk()) {
            return Optional.of("its disk fails: " + status.disk().error());
        }
        if (isOnlyOneLeaving(view, name)) {
            return Optional.of("its Kubernetes node is cordoned or tainted");
        }
        if (status.isLastResort() && !allAreLastResorts(view)) {
            return Optional.of("it has replica-priority 0");
        }
        // An update that goes on would move the master again. A halted one may need this switchover to go on.
        return view.isUpToDate(name) || RollingUpdate.isHalted(view)
                ? Optional.empty()
                : Optional.of("the rolling update has yet to replace its pod");
    }

    private static boolean isOnlyOneLeaving(ClusterView view, String name) {
        KubernetesNodes hosts = view.observed().hosts();
        return hosts.isLeaving(name)
                && view.record()
                        .master()
                        .filter(master -> hosts.isLeaving(master.node().name()))
                        .isEmpty();
    }

    private static boolean allAreLastResorts(ClusterView view) {
        return view.wantedNodes().stream()
                .flatMap(node -> view.fresh(node).stream())
                .allMatch(NodeStatus::isLastResort);
    }
}
