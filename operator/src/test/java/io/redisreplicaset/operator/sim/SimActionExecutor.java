package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.TrialSave;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// Executes the actions of one coordinator incarnation. An action equal to one still in flight is skipped.
final class SimActionExecutor {
    private static final long API_TIMEOUT = 2 * VirtualTime.SECOND;

    private final Sim sim;
    private final Coordinator owner;
    private final String identity;
    private final int incarnation;
    private final Set<Action> inFlight = new LinkedHashSet<>();
    private final Set<String> asking = new LinkedHashSet<>();

    SimActionExecutor(Sim sim, Coordinator owner, String identity) {
        this.sim = sim;
        this.owner = owner;
        this.identity = identity;
        this.incarnation = owner.incarnation();
    }

    /// Starts an action after a short delay.
    void take(Action action) {
        // Expect is skipped: simulated links have no handshake to perform in advance.
        if (!(action instanceof Action.Expect) && inFlight.add(action)) {
            sim.time().after(sim.actionDelayNanos(), () -> owner.runAs(incarnation, () -> begin(action)));
        }
    }

    private void begin(Action action) {
        switch (action) {
            case Action.SaveRecord save -> save(save);
            case Action.Fence fence -> command(action, NodeCommand.fence(fence, identity));
            case Action.Promote promote -> command(action, NodeCommand.promote(promote, identity));
            case Action.Follow follow -> command(action, NodeCommand.follow(follow));
            case Action.Pause pause -> command(action, NodeCommand.pause(pause));
            case Action.Permit permit -> command(action, NodeCommand.permit(permit));
            case Action.SuspendPermit(String node) -> command(action, NodeCommand.suspendPermit(node));
            case Action.Peers peers -> command(action, NodeCommand.peers(peers));
            case Action.TrySave trial -> trySave(trial);
            case Action.PollStatus(String node) -> {
                inFlight.remove(action);
                ask(node);
            }
            case Action.Label(String node, var role) ->
                api(action, () -> sim.cluster().label(node, role));
            case Action.RouteClients(String node, long _) ->
                api(action, () -> sim.cluster().routeClients(node));
            case Action.CreateNode(String node, String revision) ->
                api(action, () -> sim.cluster().create(node, revision));
            case Action.DeleteNode(String node, String _, boolean replacesVolume) ->
                api(
                        action,
                        replacesVolume
                                ? () -> sim.cluster().deleteWithVolume(node)
                                : () -> sim.cluster().delete(node));
            case Action.Emit(var reason, String message, var _) -> {
                inFlight.remove(action);
                sim.emitted(owner, reason, message);
            }
            case Action.WaitUntil _, Action.DeferStop _, Action.Expect _ ->
                throw new IllegalStateException("nobody carries out " + action);
        }
    }

    // ------------------------------------------------------------------ the API server

    private void api(Action action, Runnable effect) {
        owner.acted();
        scheduleTimeout(action);
        owner.toApi().send(() -> {
            effect.run();
            owner.fromApi().send(() -> inFlight.remove(action));
        });
    }

    private void save(Action.SaveRecord save) {
        owner.acted();
        scheduleTimeout(save);
        owner.toApi().send(() -> {
            boolean isTaken = sim.store().save(save.expectedVersion(), save.record());
            sim.saved(owner, save, isTaken);
            owner.fromApi().send(() -> owner.runAs(incarnation, () -> answered(save, isTaken)));
        });
    }

    private void answered(Action.SaveRecord save, boolean isTaken) {
        inFlight.remove(save);
        if (isTaken) {
            save.events().forEach(event -> sim.emitted(owner, event.reason(), event.message()));
        }
        owner.learn(sim.store().record());
    }

    /// Times out an unanswered action, so that it can be retried.
    private void scheduleTimeout(Action action) {
        sim.time()
                .after(
                        API_TIMEOUT,
                        () -> owner.runAs(incarnation, () -> {
                            if (inFlight.remove(action)) {
                                owner.scheduleStep();
                            }
                        }));
    }

    // ------------------------------------------------------------------ nodes

    private void trySave(Action.TrySave trial) {
        scheduleTimeout(trial);
        sim.cluster().processes().stream()
                .filter(node -> node.runId().equals(trial.runId()))
                .forEach(node -> node.runIteration(() -> {
                    String error = node.disk().trySave();
                    owner.runAs(
                            incarnation,
                            () -> owner.learn(
                                    trial.node(), new TrialSave(trial.runId(), owner.now(), Duration.ZERO, 0, error)));
                }));
    }

    void ask(String node) {
        if (asking.add(node)) {
            call(node, Optional.empty(), () -> asking.remove(node));
        }
    }

    private void command(Action action, NodeCommand command) {
        owner.acted();
        sim.trace()
                .add(
                        owner.name(),
                        command.word(),
                        command.node(),
                        command.epoch() > 0 ? "epoch " + command.epoch() : "");
        call(command.node(), Optional.of(command), () -> inFlight.remove(action));
    }

    private void call(String node, Optional<NodeCommand> command, Runnable afterwards) {
        owner.pod(node).ifPresentOrElse(pod -> new NodeCall(sim, owner, pod, command, afterwards).begin(), afterwards);
    }
}
