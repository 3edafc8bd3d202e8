package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.plan.BrokenNodes;
import io.redisreplicaset.operator.topology.plan.StopCheck;
import java.util.List;
import java.util.Optional;

/// Invariants checked on every failover step, in production too, since they cost only a few comparisons. A step that
/// violates one is a bug and is not executed.
final class SafetyRules {
    private SafetyRules() {}

    /// Checks a failover step against the invariants, and returns the step unchanged.
    ///
    /// @throws IllegalStateException if a rule is violated; the message names it
    static FailoverStep checked(ClusterView view, FailoverStep step) {
        SetRecord record = view.record();
        String coordinator = step.memory().coordinator();
        require(count(step, Action.SaveRecord.class) <= 1, "one step saves the record at most once", step);
        require(count(step, Action.Promote.class) <= 1, "one step promotes at most one node", step);
        long masters = step.actions().stream()
                .filter(action -> action instanceof Action.Label label && label.role() == NodeRole.MASTER)
                .count();
        require(masters <= 1, "one step labels at most one node as master", step);
        for (Action action : step.actions()) {
            switch (action) {
                case Action.SaveRecord save -> checkRecord(record, save, step);
                case Action.Fence fence ->
                    require(
                            isOwnAttempt(record.attempt(), coordinator, fence.epoch()),
                            "only the coordinator that reserved an epoch asks for promises in it",
                            step);
                case Action.Promote promote ->
                    require(
                            isWritten(record.attempt(), coordinator, promote),
                            "only the recorded target is promoted, by the coordinator that recorded it, with "
                                    + "the recorded voters",
                            step);
                case Action.DeleteNode delete -> checkDeparture(view, delete, step);
                case Action.Follow _,
                        Action.Pause _,
                        Action.Expect _,
                        Action.Peers _,
                        Action.Permit _,
                        Action.SuspendPermit _,
                        Action.PollStatus _,
                        Action.TrySave _,
                        Action.DeferStop _,
                        Action.Label _,
                        Action.RouteClients _,
                        Action.CreateNode _,
                        Action.Emit _,
                        Action.WaitUntil _ -> {}
            }
        }
        return step;
    }

    private static void checkRecord(SetRecord before, Action.SaveRecord save, FailoverStep step) {
        SetRecord after = save.record();
        require(save.expectedVersion().equals(before.version()), "a record replaces the one that was read", step);
        require(after.epoch() >= before.epoch(), "the reserved epoch never goes down", step);
        require(after.targetedEpoch() >= before.targetedEpoch(), "the targeted epoch never goes down", step);
        require(after.targetedEpoch() <= after.epoch(), "no epoch has a target that was not reserved", step);
        require(!after.hasOpenPermit() || after.unfinished().isEmpty(), "voters do not change under a permit", step);
        boolean isNewAttempt = after.attempt().isPresent()
                && !before.attempt().map(Attempt::epoch).equals(after.attempt().map(Attempt::epoch));
        require(
                !isNewAttempt || after.attempt().orElseThrow().epoch() > before.epoch(),
                "every attempt has an epoch of its own, above all before it",
                step);
        boolean wasInitialized = before.isInitialized();
        require(!wasInitialized || after.isInitialized(), "an initialized set stays initialized", step);
    }

    private static void checkDeparture(ClusterView view, Action.DeleteNode delete, FailoverStep step) {
        boolean isHibernating =
                view.intent().maintenance().hibernated() && view.intent().persistent();
        boolean isOnlyNode = view.intent().replicas() == 1 && view.intent().persistent();
        boolean isDown = view.observed()
                .node(delete.node())
                .filter(node -> BrokenNodes.isDown(view, node))
                .isPresent();
        require(
                !view.record().isMaster(delete.node()) || isDown || isOnlyNode || isHibernating,
                "the current master is not deleted",
                step);
        require(
                !view.record().isMaster(delete.node())
                        || view.servingMaster().isEmpty()
                        || view.observed()
                                .node(delete.node())
                                .flatMap(new StopCheck(view)::ofAll)
                                .isEmpty(),
                "a serving master is deleted only if its data survives",
                step);
        require(
                !delete.replacesVolume()
                        || (!view.record().isMaster(delete.node())
                                && view.latestMaster().isPresent()),
                "a volume is given up only while another node is the latest master",
                step);
        require(view.record().attempt().isEmpty(), "nothing is deleted while an attempt is open", step);
        boolean hasVote = view.record().groups().stream()
                .anyMatch(group -> group.named(delete.node()).isPresent());
        require(
                !hasVote || view.intent().wants(delete.node()),
                "a permanently removed node is no longer a voter",
                step);
    }

    private static boolean isOwnAttempt(Optional<Attempt> attempt, String coordinator, long epoch) {
        return attempt.filter(open -> open.coordinator().equals(coordinator) && open.epoch() == epoch)
                .isPresent();
    }

    private static boolean isWritten(Optional<Attempt> attempt, String coordinator, Action.Promote promote) {
        return isOwnAttempt(attempt, coordinator, promote.epoch())
                && attempt.filter(open -> open.stage() == FailoverStage.PROMOTING
                                && open.target()
                                        .filter(target -> target.name().equals(promote.node()))
                                        .isPresent()
                                && open.votersToBe()
                                        .filter(group -> group.writeQuorum() == promote.writeQuorum()
                                                && group.nodeIds().equals(java.util.Set.copyOf(promote.voters())))
                                        .isPresent())
                        .isPresent();
    }

    private static long count(FailoverStep step, Class<? extends Action> kind) {
        return step.actions().stream().filter(kind::isInstance).count();
    }

    private static void require(boolean holds, String rule, FailoverStep step) {
        if (!holds) {
            List<Action> actions = step.actions();
            throw new IllegalStateException("safety rule broken: " + rule + "; step: " + actions);
        }
    }
}
