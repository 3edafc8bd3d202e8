package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.plan.SwitchoverTargets;
import io.redisreplicaset.operator.topology.plan.TopologyPlanner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The three steps of a switchover before fencing: route new connections to the target, pause writes on the master, and
/// wait for the target to reach its offset. On timeout the old master resumes, with no write lost or rejected. The
/// steps and their timeout start only once the target's replication lag is small.
final class PausingState {
    /// The maximum replication lag at which writes are paused. A replica applies this much within milliseconds.
    private static final long CLOSE_BYTES = 1 << 20;

    private final ClusterView view;
    private final Attempt attempt;

    PausingState(ClusterView view, Attempt attempt) {
        this.view = view;
        this.attempt = attempt;
    }

    FailoverStep step(OpenAttempt open) {
        Voter target = attempt.target().orElseThrow();
        String name = attempt.from().orElseThrow().name();
        Instant closeSince = open.memory()
                .attempt()
                .flatMap(CoordinatorState.SeenAttempt::targetFarAt)
                .orElse(attempt.startedAt());
        Optional<NodeStatus> master = view.servingMaster();
        boolean isFar = master.filter(status -> isWaitedFor(target, status)).isPresent();
        Instant deadline = deadline(isFar && !endpointRoutesTo(target) ? attempt.startedAt() : closeSince);
        if (isLost(open)) {
            return open.abort("the master is no longer serving", open.memory());
        }
        boolean isOccupied = view.busyNodes().masterIsOccupied();
        if (!deadline.isAfter(view.now())) {
            FailoverStep end = isOccupied
                    ? open.abort(name + " is in a long command", open.memory().afterFailure(view.now()))
                    : open.abort(
                            target.name() + " did not catch up in time",
                            open.memory().afterMiss(target, view.now()));
            List<Action> actions = new ArrayList<>(end.actions());
            actions.add(new Action.Pause(name, 0));
            return new FailoverStep(actions, end.memory(), end.phase(), end.phaseReason());
        }
        if (master.isEmpty()) {
            // Do not abort for one late reply: the master may already have paused writes.
            return open.waitingShortly(List.of(new Action.PollStatus(name)), "waiting for " + name + " to answer");
        }
        if (isOccupied) {
            return open.waitingShortly(
                    List.of(new Action.PollStatus(name)), "waiting for the command on " + name + " to end");
        }
        if (isFar) {
            return new OpenAttempt(view, attempt, open.memory().withTargetFarAt(view.now()))
                    .waitingShortly(
                            List.of(new Action.PollStatus(target.name())),
                            "waiting for " + target.name() + " to reduce its replication lag");
        }
        Optional<Instant> routedAt = clientsRoutedAt(target, closeSince);
        if (!master.get().writes().paused()
                && routedAt.filter(view.now()::isBefore).isPresent()) {
            return route(open, target, routedAt.get());
        }
        if (!master.get().writes().paused()) {
            // Round up to whole seconds, so that a repeated PAUSE equals the one in flight and is deduplicated.
            long seconds = Math.ceilDiv(Duration.between(view.now(), deadline).toMillis(), 1000);
            return open.waitingShortly(List.of(new Action.Pause(name, seconds * 1000)), "pausing writes on " + name);
        }
        return hasCaughtUp(target, master.get())
                ? open.fence()
                : open.waitingShortly(
                        List.of(new Action.PollStatus(name), new Action.PollStatus(target.name())),
                        "waiting for " + target.name() + " to catch up");
    }

    private Instant deadline(Instant begin) {
        Instant latest = attempt.startedAt().plus(Deadlines.LATE_SWITCHOVER);
        Instant end = begin.plus(Deadlines.SWITCHOVER);
        return end.isBefore(latest) ? end : latest;
    }

    /// Whether the master's Service already routes to the switchover target. If so, the target had nearly caught up
    /// once, and the timeout counts from then even if it lags again.
    private boolean endpointRoutesTo(Voter target) {
        return view.observed()
                .endpoint()
                .filter(endpoint -> endpoint.node().equals(target.name()))
                .isPresent();
    }

    private boolean hasCaughtUp(Voter target, NodeStatus master) {
        // Wait for the master's pending fsync, so that its clients get their replies before it steps down. Do not wait
        // if its disk is failing.
        boolean awaitsOwnDisk = master.disk().isAwaited() && master.hasHealthyDisk();
        return !awaitsOwnDisk
                && view.fresh(target)
                        .filter(status -> status.position().equals(master.position()))
                        .filter(status ->
                                !status.disk().isAwaited() && !status.activity().isOccupied())
                        .isPresent();
    }

    private boolean isWaitedFor(Voter target, NodeStatus master) {
        return !master.writes().paused() && !SwitchoverTargets.isUrgent(view) && !isClose(target, master);
    }

    /// Whether the target's lag is small enough for a short write pause. Only the target is polled rapidly; the master
    /// is polled a few times per detection timeout. A target that reaches the master's last reported offset lags by
    /// at most the age of that report, at any write rate.
    private boolean isClose(Voter target, NodeStatus master) {
        return view.fresh(target)
                .filter(status -> master.history().offset() - status.history().offset() <= CLOSE_BYTES)
                .isPresent();
    }

    /// Returns when kube-proxy should be routing to the target, or when the wait for it times out. Empty if clients are
    /// routed by label.
    private Optional<Instant> clientsRoutedAt(Voter target, Instant closeSince) {
        Instant latest = closeSince.plus(Deadlines.ENDPOINT_PROPAGATION.multipliedBy(2));
        return view.observed().endpoint().map(endpoint -> {
            Instant followed = endpoint.since().plus(Deadlines.ENDPOINT_PROPAGATION);
            return endpoint.node().equals(target.name()) && followed.isBefore(latest) ? followed : latest;
        });
    }

    /// Routes new connections to the target, which proxies them to the master until it is promoted. Clients that the
    /// switchover disconnects thus find the new master immediately, however slow kube-proxy is.
    private FailoverStep route(OpenAttempt open, Voter target, Instant until) {
        String doing = "routing new connections to " + target.name();
        List<Action> actions = new ArrayList<>(TopologyPlanner.routeTo(view, target.name()));
        if (!actions.isEmpty()) {
            actions.addAll(expecting(target));
        }
        actions.add(new Action.WaitUntil(until, doing));
        return new FailoverStep(actions, open.memory(), OpenAttempt.phase(attempt), doing);
    }

    /// Asks the other nodes to connect to the future master in advance, while kube-proxy applies the new endpoint.
    private List<Action> expecting(Voter target) {
        return view.observed().node(target.name()).flatMap(ObservedNode::address).stream()
                .flatMap(address -> view.observed().nodes().stream()
                        .filter(node -> !node.name().equals(target.name())
                                && view.fresh(node).isPresent())
                        .<Action>map(node -> new Action.Expect(node.name(), address)))
                .toList();
    }

    /// Whether the failure detector considers the master dead or demoted. A normal failover must then take over.
    private boolean isLost(OpenAttempt open) {
        return switch (MasterHealth.judge(view, open.memory())) {
            case MasterHealth.Verdict.Dead _, MasterHealth.Verdict.Vacant _ -> true;
            case MasterHealth.Verdict.Suspected _, MasterHealth.Verdict.Healthy _ -> false;
        };
    }
}
