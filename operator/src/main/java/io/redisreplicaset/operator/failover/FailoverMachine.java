package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.plan.TopologyPlanner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The failover state machine. It runs elections, and maintains the replication topology between them. `package-info`
/// has the state diagram.
///
/// It only returns actions, and has no side effects. The operator executes them in parallel, and calls it again after
/// each reply or other change. A failover therefore waits only for its slowest reply.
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
        return SafetyRules.checked(
                view,
                step.withPendingStop()
                        .with(view.busyNodes().nextCheck().stream().toList()));
    }

    private static FailoverStep duringAttempt(ClusterView view, Attempt open, CoordinatorState memory) {
        FailoverStep decided =
                memory.owns(open) ? new OpenAttempt(view, open, memory).step() : foreignAttempt(view, open, memory);
        FailoverStep step = AbsentDataHolder.awaitedIn(decided, open, view);
        List<Action> actions = new ArrayList<>(step.actions());
        actions.addAll(TopologyPlanner.alwaysSafeActions(view));
        return new FailoverStep(actions, step.memory(), step.phase(), step.phaseReason());
    }

    /// Handles an election that another operator process started. If the winner is already master, this process
    /// finishes the election. Otherwise it waits a while and then aborts it, because it may not use votes granted
    /// to another process.
    private static FailoverStep foreignAttempt(ClusterView view, Attempt open, CoordinatorState memory) {
        boolean isPromoted = open.stage() == FailoverStage.PROMOTING
                && open.target()
                        .flatMap(target -> view.observed().statusOf(target))
                        .filter((NodeStatus status) -> status.isMasterOf(open.epoch()))
                        .isPresent();
        if (isPromoted) {
            return new Completion(view, open, memory).step();
        }
        Instant waitEnds =
                memory.attempt().orElseThrow().since().plus(view.intent().detectionTimeout());
        String doing = "an election started by " + open.coordinator() + " is unfinished in epoch " + open.epoch();
        if (waitEnds.isAfter(view.now())) {
            return new FailoverStep(
                    List.of(new Action.WaitUntil(waitEnds, doing)), memory, OpenAttempt.phase(view, open), doing);
        }
        SetRecord record = view.record();
        List<Action> actions = new ArrayList<>();
        actions.add(new Action.SaveRecord(
                record.version(),
                record.withAttempt(Optional.empty()),
                List.of(OpenAttempt.abortEvent(open, open.coordinator() + " did not finish it"))));
        // If the aborted election was a switchover, the master may still have writes paused. Resume them.
        view.servingMaster()
                .filter(status -> status.writes().paused())
                .flatMap(_ -> record.master())
                .ifPresent(master -> actions.add(new Action.Pause(master.node().name(), 0)));
        return new FailoverStep(actions, memory, Phase.DEGRADED, doing + " and is aborted");
    }
}
