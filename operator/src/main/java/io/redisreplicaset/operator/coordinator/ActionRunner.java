package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Deadlines;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes each action on its own virtual thread, so that an unresponsive node delays no other action.
///
/// A duplicate of an action in flight is skipped. So is a duplicate of one that just finished, because its effect may
/// not have been observed yet.
final class ActionRunner {
    /// The minimum delay before repeating an action whose effect takes time to become visible, such as creating a pod.
    private static final Duration COOLDOWN = Duration.ofMillis(100);

    /// After this long, a running action is reported as hanging. The operator then updates the status without
    /// waiting for it.
    static final Duration SLOW = Duration.ofSeconds(5);

    /// The maximum delay between retries of a failed pod creation or deletion. Other actions, such as routing
    /// clients to the master, retry at a fixed interval.
    static final Duration MAX_BACKOFF = Duration.ofSeconds(4);

    /// The latest failure of an action.
    ///
    /// @param times how often in a row the action has failed
    private record Failure(Obstacle cause, int times) {}

    private static final Logger LOG = LoggerFactory.getLogger(ActionRunner.class);

    private final String coordinator;
    private final SetRuntime runtime;
    private final NodeLinks links;
    private final InstantSource clock;
    private final Runnable wakeup;
    private final Consumer<Action> onSuccess;
    private final Executor executor;

    private final Map<Action, Instant> inFlight = new HashMap<>();
    private final Map<Action, Failure> failures = new HashMap<>();
    private final Map<Action, Instant> cooldownUntil = new HashMap<>();

    /// @param wakeup called on an action's thread when the action ends, before [#isIdle] can return true; must not
    ///     call back into this runner
    /// @param onSuccess called for each successful action
    /// @param executor runs the actions; if it uses the calling thread, [#begin] blocks until the action ends
    ActionRunner(
            String coordinator,
            SetRuntime runtime,
            NodeLinks links,
            InstantSource clock,
            Runnable wakeup,
            Consumer<Action> onSuccess,
            Executor executor) {
        this.coordinator = coordinator;
        this.runtime = runtime;
        this.links = links;
        this.clock = clock;
        this.wakeup = wakeup;
        this.onSuccess = onSuccess;
        this.executor = executor;
    }

    /// Returns an executor that runs each action on a new virtual thread.
    static Executor ofThreads(SetRuntime runtime) {
        return action ->
                Thread.ofVirtual().name("action-" + runtime.intent().setName()).start(action);
    }

    /// Starts an action, unless an equal one is in flight or in its cooldown.
    void begin(Action action) {
        synchronized (this) {
            Instant until = cooldownUntil.get(action);
            if (inFlight.containsKey(action) || (until != null && until.isAfter(clock.instant()))) {
                return;
            }
            inFlight.put(action, clock.instant().plus(SLOW));
        }
        executor.execute(() -> run(action));
    }

    /// Whether all actions have finished. An action that has run for longer than `SLOW` is ignored.
    synchronized boolean isIdle() {
        return inFlight.values().stream().noneMatch(clock.instant()::isBefore);
    }

    /// Returns an obstacle for each action in `wanted` that has failed or is hanging. Failures of actions that
    /// are no longer wanted are forgotten.
    synchronized List<Obstacle> failuresOf(List<Action> wanted) {
        failures.keySet().retainAll(wanted);
        List<Obstacle> obstacles = new ArrayList<>();
        for (Action action : wanted) {
            Failure failure = failures.get(action);
            if (failure != null) {
                obstacles.add(failure.cause().during(describe(action)));
            } else if (!inFlight.getOrDefault(action, Instant.MAX).isAfter(clock.instant())) {
                obstacles.add(unanswered(action));
            }
        }
        return obstacles;
    }

    /// Returns when to check the actions again: the next time that one may be repeated, or has run long enough to
    /// count as hanging. Empty if neither is pending.
    synchronized Optional<Instant> nextAwake() {
        Instant now = clock.instant();
        cooldownUntil.values().removeIf(until -> !until.isAfter(now));
        return Stream.concat(
                        cooldownUntil.values().stream(),
                        inFlight.values().stream().filter(now::isBefore))
                .min(Instant::compareTo);
    }

    private void run(Action action) {
        Duration cooldown = Duration.ZERO;
        Instant begun = clock.instant();
        try {
            cooldown = perform(action);
            succeeded(action);
            onSuccess.accept(action);
            if (LOG.isDebugEnabled()) {
                long millis = Duration.between(begun, clock.instant()).toMillis();
                LOG.debug("{}: {} took {} ms", runtime.logName(), describe(action), millis);
            }
        } catch (RuntimeException failed) {
            cooldown = failed(action, Obstacle.of(failed));
        } finally {
            synchronized (this) {
                inFlight.remove(action);
                if (cooldown.isPositive()) {
                    cooldownUntil.put(action, clock.instant().plus(cooldown));
                }
                // Wake the reconcile loop while holding the lock. Otherwise it could see that all actions have
                // finished, but no signal to process their results.
                wakeup.run();
            }
        }
    }

    private synchronized void succeeded(Action action) {
        failures.remove(action);
    }

    /// Logs the failure unless it repeats the previous one.
    ///
    /// @return the backoff
    private synchronized Duration failed(Action action, Obstacle cause) {
        Failure before = failures.getOrDefault(action, new Failure(cause, 0));
        failures.put(action, new Failure(cause, before.times() + 1));
        if (before.times() == 0 || !cause.equals(before.cause())) {
            LOG.warn("{} {} failed: {}", runtime.logName(), describe(action), cause.failure());
        }
        boolean backsOff = action instanceof Action.CreateNode || action instanceof Action.DeleteNode;
        return Deadlines.doubled(Deadlines.COMMAND_RETRY, backsOff ? before.times() : 0, MAX_BACKOFF);
    }

    /// Executes one action.
    ///
    /// @return how long to wait before the same action may run again
    private Duration perform(Action action) {
        return switch (action) {
            case Action.Fence fence ->
                sendCommand(fence.node(), NodeCommand.fence(runtime.setId(), coordinator, fence));
            case Action.Promote promote ->
                sendCommand(promote.node(), NodeCommand.promote(runtime.setId(), coordinator, promote));
            case Action.Pause pause -> sendCommand(pause.node(), NodeCommand.pause(runtime.setId(), pause));
            case Action.PollStatus(String node) -> sendCommand(node, NodeCommand.STATUS);
            case Action.TrySave(String node, String runId) -> {
                links.link(node).ifPresent(link -> link.trialSaver().start(runId));
                yield Deadlines.STABLE;
            }
            case Action.Follow follow -> {
                sendCommand(follow.node(), NodeCommand.follow(runtime.setId(), follow));
                yield COOLDOWN;
            }
            case Action.Expect expect -> {
                sendCommand(expect.node(), NodeCommand.expect(runtime.setId(), expect));
                yield COOLDOWN;
            }
            case Action.Permit permit -> {
                sendCommand(permit.node(), NodeCommand.permit(runtime.setId(), permit));
                yield COOLDOWN;
            }
            case Action.SuspendPermit(String node) -> {
                sendCommand(node, NodeCommand.suspendPermit(runtime.setId()));
                yield COOLDOWN;
            }
            case Action.Peers peers -> {
                sendCommand(peers.node(), NodeCommand.peers(runtime.setId(), peers));
                yield COOLDOWN;
            }
            case Action.Label(String node, var role) -> {
                runtime.label(node, role);
                yield COOLDOWN;
            }
            case Action.RouteClients(String node, long epoch) -> {
                runtime.routeClients(node, epoch);
                yield COOLDOWN;
            }
            case Action.CreateNode(String node, String revision) -> {
                runtime.create(node, revision);
                yield COOLDOWN;
            }
            case Action.DeleteNode(String node, String why, boolean replacesVolume) -> {
                if (replacesVolume) {
                    runtime.retireVolume(node);
                }
                runtime.delete(node, why);
                yield COOLDOWN;
            }
            case Action.SaveRecord _, Action.Emit _, Action.DeferStop _, Action.WaitUntil _ ->
                throw new IllegalStateException("this action must be executed by SetCoordinator: " + action);
        };
    }

    private Duration sendCommand(String node, NodeCommand command) {
        links.link(node).ifPresent(link -> link.run(command));
        return Duration.ZERO;
    }

    private static Obstacle unanswered(Action action) {
        return action instanceof Action.PlatformRequest
                ? Obstacle.unanswered(describe(action))
                : Obstacle.other(describe(action) + ": no answer from the data node");
    }

    private static String describe(Action action) {
        return switch (action) {
            case Action.CreateNode(String node, var _) -> "creating node " + node;
            case Action.DeleteNode(String node, var _, var _) -> "deleting node " + node;
            case Action.Label(String node, var role) -> "labelling node " + node + " as " + role.word();
            case Action.RouteClients(String node, long _) -> "routing the master's Service to " + node;
            case Action.Fence fence -> "fencing " + fence.node() + " for epoch " + fence.epoch();
            case Action.Promote promote -> "promoting " + promote.node() + " in epoch " + promote.epoch();
            case Action.Follow follow -> "making " + follow.node() + " a replica of " + follow.upstream();
            case Action.Expect expect -> "announcing the next master to " + expect.node();
            case Action.Pause pause -> (pause.millis() == 0 ? "resuming" : "pausing") + " writes on " + pause.node();
            case Action.Peers peers -> "sending the peer list to " + peers.node();
            case Action.Permit permit -> "sending the election permit to " + permit.node();
            case Action.SuspendPermit suspend -> "suspending self-election on " + suspend.node();
            case Action.PollStatus(String node) -> "reading the status of " + node;
            case Action.TrySave trial -> "starting a trial save on " + trial.node();
            case Action.SaveRecord _, Action.Emit _, Action.DeferStop _, Action.WaitUntil _ -> action.toString();
        };
    }
}
