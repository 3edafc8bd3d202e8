package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.profile.ConfigChange;
import io.redisreplicaset.operator.profile.ProfileNode;
import io.redisreplicaset.operator.profile.ProfilePlanner;
import io.redisreplicaset.operator.profile.ProfileStep;
import io.redisreplicaset.operator.profile.ProfileStep.Idle;
import io.redisreplicaset.operator.profile.ProfileText;
import io.redisreplicaset.operator.profile.RuntimeConfig;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// Sends settings, users and passwords to the running data nodes, as [ProfilePlanner] decides.
///
/// It shares the reconcile thread with failovers and must not delay them. So it runs only after a change, skips
/// unresponsive nodes, and stops at a time limit.
public final class RuntimeConfigSync {
    private static final Duration TIME_BUDGET = Duration.ofMillis(200);
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final String REFUSED = "BADPROFILE ";

    private final SetRuntime runtime;
    private final ProfileStore store;
    private final InstantSource clock;
    private final Map<String, Confirmed> confirmed = new HashMap<>();
    private final Map<ConfigChange, String> refusals = new HashMap<>();

    /// The last error of each node whose configuration request failed, by node name. These nodes are not contacted
    /// again until [#retryAt].
    private final Map<String, String> failures = new TreeMap<>();

    private Instant retryAt = Instant.MIN;
    private String lastEmitted = "";
    private List<Obstacle> obstacles = List.of();
    private Idle idleState = new Idle(Idle.PENDING, "The data nodes have not been polled yet", Optional.empty());

    private record Confirmed(String runId, long serial) {}

    public RuntimeConfigSync(SetRuntime runtime, ProfileStore store, InstantSource clock) {
        this.runtime = runtime;
        this.store = store;
        this.clock = clock;
    }

    /// Applies pending configuration changes. A failure to persist them is reported and retried later.
    ///
    /// @return the `ConfigApplied` condition
    public SetCondition reconcile(ClusterView view, long generation) {
        if (view.record().attempt().isEmpty()) {
            try {
                idleState = applyChanges(view);
                obstacles = List.of();
            } catch (RuntimeException failed) {
                obstacles = List.of(Obstacle.of(failed));
                idleState = new Idle(
                        Reason.RECONCILE_FAILED.word(),
                        PlainReason.of(failed),
                        Optional.of(clock.instant().plus(RETRY)));
            }
            emitOnce();
        }
        return idleState.condition(view.now(), generation);
    }

    /// Returns when the nodes' configuration next needs a reconcile, or `latest` if that is sooner.
    public Instant nextReconcile(Instant latest) {
        return idleState.until().filter(latest::isAfter).orElse(latest);
    }

    /// Returns why the last [#reconcile] could not read or store the configuration, if so.
    public List<Obstacle> obstacles() {
        return obstacles;
    }

    private void emitOnce() {
        for (Reason reason : List.of(Reason.CONFIG_REJECTED, Reason.RESTART_REQUIRED, Reason.RECONCILE_FAILED)) {
            if (reason.word().equals(idleState.reason()) && !idleState.message().equals(lastEmitted)) {
                runtime.emit(Action.emit(
                        reason,
                        obstacles.isEmpty()
                                ? idleState.message()
                                : obstacles.getFirst().message()));
            }
        }
        if (!idleState.reason().equals(Idle.PENDING)) {
            lastEmitted = idleState.message();
        }
    }

    private Idle applyChanges(ClusterView view) {
        if (!clock.instant().isBefore(retryAt)) {
            failures.clear();
        }
        askNewProcesses(view);
        Instant end = clock.instant().plus(TIME_BUDGET);
        do {
            List<ProfileNode> nodes = view.observed().nodes().stream()
                    .map(node -> describe(view, node))
                    .toList();
            ProfilePlanner planner = new ProfilePlanner(
                    store.stored(), store.desired(), nodes, refusals, store.isPublished(), clock.instant());
            switch (planner.next()) {
                case ProfileStep.Store step -> store(step);
                case ProfileStep.Try step -> tryOut(view, step);
                case ProfileStep.Send(String node) -> recordReply(view, node, call(view, node, "KEEP", store.stored()));
                case ProfileStep.Publish() -> store.publish();
                case Idle reached -> {
                    return withFailures(reached);
                }
            }
        } while (clock.instant().isBefore(end));
        return new Idle(Idle.PENDING, "A change is being applied to the data nodes", Optional.of(end));
    }

    private Idle withFailures(Idle reached) {
        if (failures.isEmpty()) {
            return reached;
        }
        String why = reached.reason().equals(Idle.PENDING) ? "; " + String.join("; ", failures.values()) : "";
        return new Idle(reached.reason(), reached.message() + why, Optional.of(retryAt));
    }

    private void askNewProcesses(ClusterView view) {
        confirmed.keySet().removeIf(name -> view.observed().node(name).isEmpty());
        for (ObservedNode node : view.observed().nodes()) {
            Confirmed last = confirmed.get(node.name());
            boolean isNew = view.fresh(node)
                    .filter(status -> last == null || !last.runId().equals(status.runId()))
                    .filter(status -> !status.activity().isOccupied())
                    .isPresent();
            if (isNew && !failures.containsKey(node.name())) {
                // This node has just started, perhaps with a newer release or more memory. Config changes that were
                // rejected may now work, so try them again.
                refusals.clear();
                recordReply(view, node.name(), call(view, node.name(), _ -> List.of("REPLICASET", "PROFILE")));
            }
        }
    }

    private ProfileNode describe(ClusterView view, ObservedNode node) {
        Confirmed last = confirmed.get(node.name());
        return new ProfileNode(
                node.name(),
                state(view, node),
                view.record().isMaster(node.name()),
                view.hasDesiredPod(node),
                last == null ? 0 : last.serial());
    }

    private ProfileNode.State state(ClusterView view, ObservedNode node) {
        Optional<NodeStatus> status = view.fresh(node);
        if (status.isPresent()) {
            // Skip a node that is running a long command, since it cannot apply configuration now. Another reconcile
            // follows when that command ends.
            boolean isOutOfReach =
                    failures.containsKey(node.name()) || status.get().activity().isOccupied();
            return isOutOfReach ? ProfileNode.State.OUT_OF_REACH : ProfileNode.State.ANSWERS;
        }
        if (node.isReady()) {
            return ProfileNode.State.OUT_OF_REACH;
        }
        return node.refusesToRun() ? ProfileNode.State.REFUSES_TO_RUN : ProfileNode.State.DOWN;
    }

    private void store(ProfileStep.Store step) {
        store.store(step.profile());
        refusals.clear();
        step.event().ifPresent(runtime::emit);
    }

    private void tryOut(ClusterView view, ProfileStep.Try step) {
        ConfigChange proposal = step.proposal();
        RespReply reply = call(view, step.node(), "TRY", proposal.profile());
        if (reply instanceof RespReply.Failure(String error) && error.startsWith(REFUSED)) {
            refusals.keySet().removeIf(earlier -> earlier.subject().equals(proposal.subject()));
            refusals.put(
                    proposal,
                    step.node() + " refuses " + proposal.subject() + ": " + error.substring(REFUSED.length()));
            return;
        }
        recordReply(view, step.node(), reply);
        if (reply instanceof RespReply.IntegerReply) {
            store(step.accepted());
        }
    }

    private void recordReply(ClusterView view, String node, RespReply reply) {
        if (reply instanceof RespReply.IntegerReply(long serial)) {
            NodeStatus status = view.observed().node(node).flatMap(view::fresh).orElseThrow();
            confirmed.put(node, new Confirmed(status.runId(), serial));
        } else {
            confirmed.remove(node);
            failures.put(
                    node,
                    node + ": "
                            + (reply instanceof RespReply.Failure(String error)
                                    ? error
                                    : "expected a serial, got another reply"));
            retryAt = clock.instant().plus(RETRY);
        }
    }

    private RespReply call(ClusterView view, String node, String verb, RuntimeConfig profile) {
        return call(view, node, open -> List.of("REPLICASET", "PROFILE", verb, open.seal(ProfileText.of(profile))));
    }

    private RespReply call(ClusterView view, String node, Function<NodeConnection, List<String>> command) {
        Address address =
                view.observed().node(node).flatMap(ObservedNode::address).orElseThrow();
        Duration timeout = runtime.intent().deadlines().command();
        try (NodeConnection open = runtime.connect(node, address, timeout)) {
            return open.call(timeout, command.apply(open));
        } catch (IOException unreachable) {
            return new RespReply.Failure(PlainReason.of(unreachable));
        }
    }
}
