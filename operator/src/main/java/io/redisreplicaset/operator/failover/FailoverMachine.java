package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.BusyNodes;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.plan.TopologyPlanner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The entry point of the failover state machine, which runs the topology planner when idle. `package-info` has the
/// state diagram.
///
/// A pure function. The coordinator calls it after each new observation, executes the actions in parallel, and feeds
/// each reply back immediately, so a failover is limited only by its slowest reply.
public final class FailoverMachine {
    private FailoverMachine() {}

    /// Computes the next step. Deterministic: the same input gives the same step.
    ///
    /// @throws IllegalStateException if the step would violate a safety rule; this is a bug, and no action is
    ///     executed
    public static FailoverStep step(ClusterView seen, CoordinatorState before) {
        ClusterView view = seen.withVoterNames();
        CoordinatorState memory = before.observing(view.record(), view.now())
                .observingActivity(view)
                .withLostDisks(LostDisks.of(view, before.lostDisks()));
        FailoverStep step = view.record()
                .attempt()
                .map(open -> duringAttempt(view, open, memory))
                .orElseGet(() -> view.intent().maintenance().hibernated()
                        ? Hibernation.step(view, memory)
                        : new IdleState(view, memory).step());
        return SafetyRules.checked(view, watchingBusyNodes(view, step));
    }

    /// Downgrades `Running` to `Degraded` if the master is busy, and schedules the next check of busy nodes.
    private static FailoverStep watchingBusyNodes(ClusterView view, FailoverStep step) {
        BusyNodes busy = view.busyNodes();
        Phase phase = step.phase() == Phase.RUNNING && busy.masterIsBusy() ? Phase.DEGRADED : step.phase();
        return new FailoverStep(step.actions(), step.memory(), phase, step.phaseReason())
                .with(busy.nextCheck().stream().toList());
    }

    private static FailoverStep duringAttempt(ClusterView view, Attempt open, CoordinatorState memory) {
        FailoverStep step =
                memory.owns(open) ? new OpenAttempt(view, open, memory).step() : foreignAttempt(view, open, memory);
        List<Action> actions = new ArrayList<>(step.actions());
        actions.addAll(TopologyPlanner.alwaysSafeActions(view));
        return new FailoverStep(actions, step.memory(), step.phase(), step.phaseReason());
    }

    /// Handles an election started by another operator process, whose votes this process may not use. Finishes it
    /// if the winner is already master. Otherwise waits, then aborts it so that a new election can start.
    private static FailoverStep foreignAttempt(ClusterView view, Attempt open, CoordinatorState memory) {
        boolean isPromoted = open.stage() == FailoverStage.PROMOTING
                && open.target()
                        .flatMap(target -> view.observed().statusOf(target))
                        .filter((NodeStatus status) -> status.isMasterOf(open.epoch()))
                        .isPresent();
        if (isPromoted) {
            return new Completion(view, open, memory).step();
        }
        Instant waitEnds = memory.attempt().orElseThrow().since().plus(IdleState.foreignAttemptTimeout(view));
        String doing = "an election started by " + open.coordinator() + " is unfinished in epoch " + open.epoch();
        if (waitEnds.isAfter(view.now())) {
            return new FailoverStep(
                    List.of(new Action.WaitUntil(waitEnds, doing)), memory, OpenAttempt.phase(open), doing);
        }
        SetRecord record = view.record();
        List<Action> actions = new ArrayList<>();
        actions.add(new Action.SaveRecord(
                record.version(),
                record.withAttempt(Optional.empty()),
                List.of(OpenAttempt.abortEvent(open, open.coordinator() + " did not finish it"))));
        // Unpause a master that is still paused for the abandoned switchover.
        view.servingMaster()
                .filter(status -> status.writes().paused())
                .flatMap(_ -> record.master())
                .ifPresent(master -> actions.add(new Action.Pause(master.node().name(), 0)));
        return new FailoverStep(actions, memory, Phase.DEGRADED, doing + " and is aborted");
    }
}
