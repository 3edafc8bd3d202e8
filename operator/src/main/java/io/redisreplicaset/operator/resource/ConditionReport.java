package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.desired.SteadyState;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.MasterFault;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Reachability;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Builds a replica set's status conditions, as shown by `kubectl describe`.
public final class ConditionReport {
    private static final String NO_MASTER = "NoMaster";

    private final ClusterView view;
    private final FailoverStep step;
    private final long generation;

    private ConditionReport(ClusterView view, FailoverStep step, long generation) {
        this.view = view;
        this.step = step;
        this.generation = generation;
    }

    /// Returns the status conditions of a replica set that has a valid spec and is not paused.
    static List<SetCondition> of(ClusterView view, FailoverStep step, long generation) {
        ConditionReport report = new ConditionReport(view, step, generation);
        return List.of(
                accepted(view.now(), generation),
                report.ready(),
                report.masterAvailable(),
                report.replicationHealthy(),
                report.quorumMet(),
                report.progressing(),
                report.dataLossRisk(),
                paused(false, view.now(), generation));
    }

    public static SetCondition accepted(Instant now, long generation) {
        return SetCondition.of(ConditionType.ACCEPTED, true, "Valid", "The spec is valid", now, generation);
    }

    /// Returns `Accepted` false for an invalid spec, no part of which is applied.
    public static SetCondition refused(List<Problem> problems, Instant now, long generation) {
        String message = Problem.sentences(problems);
        return SetCondition.of(ConditionType.ACCEPTED, false, Reason.SPEC_REJECTED.word(), message, now, generation);
    }

    /// Returns the status with `Ready` and `MasterAvailable` set to false. Used during a failover, because the
    /// conditions are otherwise not recomputed until it ends.
    public static RedisReplicaSetStatus withoutMaster(RedisReplicaSetStatus status, String why, Instant now) {
        StatusBuilder builder = status.toBuilder();
        for (ConditionType type : List.of(ConditionType.READY, ConditionType.MASTER_AVAILABLE)) {
            builder.condition(SetCondition.of(type, false, NO_MASTER, why, now, status.observedGeneration()));
        }
        return builder.build();
    }

    public static SetCondition paused(boolean isPaused, Instant now, long generation) {
        return SetCondition.of(
                ConditionType.PAUSED,
                isPaused,
                isPaused ? Reason.PAUSED.word() : "NotPaused",
                isPaused
                        ? "spec.paused is true: no failover, no repair, no change of any kind"
                        : "Reconciliation is active",
                now,
                generation);
    }

    private SetCondition condition(ConditionType type, boolean holds, String reason, String message) {
        return SetCondition.of(type, holds, reason, message, view.now(), generation);
    }

    private SetCondition ready() {
        int wanted = view.intent().replicas();
        long ready = view.wantedNodes().stream()
                .filter(new Reachability(view)::isReady)
                .count();
        String count = ready + " of " + wanted + " nodes are ready";
        if (ready < wanted) {
            return condition(
                    ConditionType.READY,
                    false,
                    "NodesNotReady",
                    count + StatusReport.activities(view, "") + StatusReport.nodeFailures(view));
        }
        if (MasterFault.of(view).equals(Optional.of(MasterFault.UNROUTED))) {
            return unrouted(ConditionType.READY);
        }
        boolean holds = view.servingMaster().isPresent();
        return condition(
                ConditionType.READY,
                holds,
                holds ? "AllNodesReady" : NO_MASTER,
                holds ? count : count + ", and none of them serves as master");
    }

    private SetCondition masterAvailable() {
        Optional<NodeStatus> master = view.servingMaster();
        String name = view.record().master().map(known -> known.node().name()).orElse("");
        if (master.isEmpty()) {
            String message = name.isEmpty() ? "The set has no master yet" : name + " does not serve as master";
            return condition(ConditionType.MASTER_AVAILABLE, false, NO_MASTER, message + ": " + step.phaseReason());
        }
        String subject = name + " is master of epoch " + master.get().epoch();
        return MasterFault.of(view)
                .map(fault -> ofFault(fault, master.get(), subject))
                .orElseGet(() -> available(master.get(), subject));
    }

    private SetCondition ofFault(MasterFault fault, NodeStatus master, String subject) {
        return switch (fault) {
            case UNROUTED -> unrouted(ConditionType.MASTER_AVAILABLE);
            case BUSY ->
                unavailable(
                        "MasterBusy",
                        subject + ", and " + view.busyNodes().describe(master).orElseThrow());
            // A master that cannot store its vote may block its own replacement, which the phase reason explains.
            case DISK_FAILING ->
                unavailable(
                        Reason.DISK_FAILING.word(),
                        subject + " and may refuse writes, because its disk is failing: "
                                + master.disk().error() + (master.canPromise() ? "" : ". " + step.phaseReason()));
            case NO_MAJORITY ->
                unavailable("WritesClosed", subject + " but rejects writes: it cannot reach a majority of the set");
            case TOO_FEW_REPLICAS -> unavailable("TooFewReplicas", fault.describe(subject + " but"));
            // These have their own conditions, and must not raise the alert for a missing master.
            case UNLINKED, SOURCE_CLOSED, MEMORY_FULL -> available(master, subject);
        };
    }

    private SetCondition available(NodeStatus master, String subject) {
        return master.source().stage().isReadOnly()
                ? condition(
                        ConditionType.MASTER_AVAILABLE, true, "ReadOnly", subject + ", and read-only: see SourceLinked")
                : condition(ConditionType.MASTER_AVAILABLE, true, "MasterServes", subject);
    }

    private SetCondition unavailable(String reason, String message) {
        return condition(ConditionType.MASTER_AVAILABLE, false, reason, message);
    }

    private SetCondition unrouted(ConditionType type) {
        String master = view.record().master().orElseThrow().node().name();
        String message = master + " is master, but the Service does not route to it: see the condition Obstructed";
        return condition(type, false, "ServiceNotRouted", message);
    }

    private SetCondition replicationHealthy() {
        List<String> lacking = new ArrayList<>();
        for (String name : view.intent().names()) {
            if (!view.record().isMaster(name)) {
                replicaFault(name).ifPresent(fault -> lacking.add(name + " " + fault));
            }
        }
        return condition(
                ConditionType.REPLICATION_HEALTHY,
                lacking.isEmpty(),
                lacking.isEmpty() ? "AllReplicasSynced" : "ReplicasBehind",
                lacking.isEmpty()
                        ? (view.intent().replicas() - 1) + " replicas are in sync with the master"
                        : String.join("; ", lacking));
    }

    private Optional<String> replicaFault(String name) {
        Optional<ObservedNode> node = view.observed().node(name);
        if (node.isEmpty()) {
            return Optional.of("does not exist");
        }
        Optional<NodeStatus> status = view.fresh(node.get());
        if (status.isEmpty()) {
            return Optional.of("does not answer");
        }
        if (!status.get().hasHealthyDisk()) {
            return Optional.of("has a failing disk: " + status.get().disk().error());
        }
        Optional<String> tooOld = view.tooOld(node.get());
        if (tooOld.isPresent()) {
            return tooOld;
        }
        if (status.get().hasFailedToApply()) {
            return Optional.of(status.get().link().error());
        }
        if (view.busyNodes().isBusyOrStalled(status.get())) {
            return view.busyNodes().describe(status.get());
        }
        if (view.isSynced(status.get())) {
            return Optional.empty();
        }
        return Optional.of(
                switch (status.get().link().status()) {
                    case SYNC -> "is doing a full sync from " + upstream(status.get());
                    case UP -> "is catching up with the master";
                    case DOWN -> "has no link to " + upstream(status.get());
                    case NONE -> "is " + status.get().role().word() + " and has no upstream yet";
                });
    }

    private String upstream(NodeStatus replica) {
        return replica.link().upstream().map(view.observed()::nameAt).orElse("its upstream");
    }

    private SetCondition quorumMet() {
        List<VoterGroup> groups = view.record().groups();
        if (groups.isEmpty()) {
            return condition(ConditionType.QUORUM_MET, false, "NoVoters", "The set has no voters yet");
        }
        List<String> counts = new ArrayList<>();
        boolean holds = true;
        for (VoterGroup group : groups) {
            long answering = group.voters().stream()
                    .filter(voter -> view.fresh(voter).isPresent())
                    .count();
            int needed = Math.max(group.writeQuorum(), group.electionQuorum());
            long intact = group.voters().stream()
                    .filter(voter ->
                            view.fresh(voter).filter(NodeStatus::intact).isPresent())
                    .count();
            // A serving master needs only answers. An election counts only intact voters.
            boolean lacksIntact = view.servingMaster().isEmpty() && intact < Math.min(answering, needed);
            holds &= answering >= needed && !lacksIntact;
            counts.add(answering + " of " + group.size() + " voters answer, "
                    + (lacksIntact ? intact + " of them intact, " : "") + needed + " are needed");
        }
        return condition(
                ConditionType.QUORUM_MET, holds, holds ? "VotersAnswer" : "VotersMissing", String.join("; ", counts));
    }

    private SetCondition progressing() {
        Phase phase = step.phase();
        boolean holds = view.record().attempt().isPresent()
                || switch (phase) {
                    case CREATING, FAILING_OVER, SWITCHING_OVER, UPDATING, SCALING, HIBERNATING -> true;
                    case RUNNING, DEGRADED, BLOCKED, PAUSED, HIBERNATED, INVALID -> false;
                };
        String atRest = step.maintenancePhase(view) == phase ? "AtRest" : SteadyState.FULL_OR_UNLINKED;
        return condition(ConditionType.PROGRESSING, holds, holds ? phase.word() : atRest, step.phaseReason());
    }

    private SetCondition dataLossRisk() {
        Optional<String> risk = step.actions().stream()
                .filter(action -> action instanceof Action.Emit emit && emit.reason() == Reason.DATA_LOSS_RISK)
                .map(action -> ((Action.Emit) action).message())
                .findFirst();
        return condition(
                ConditionType.DATA_LOSS_RISK,
                risk.isPresent(),
                risk.isPresent() ? Reason.DATA_LOSS_RISK.word() : "NoRisk",
                risk.orElse("No data loss is awaiting approval"));
    }
}
