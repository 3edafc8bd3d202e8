package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Reachability;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Builds the informational status fields, such as the phase and the node list. [StatusRecordCodec] writes the fields
/// that failover depends on. No field changes while the replica set is idle, which avoids needless status writes.
public final class StatusReport {
    private StatusReport() {}

    /// Returns the status updated with the observed state.
    ///
    /// @param status the stored status
    /// @param generation the `metadata.generation` of the spec that was reconciled
    /// @param selector the label selector of the pods, as text
    public static RedisReplicaSetStatus of(
            RedisReplicaSetStatus status, ClusterView view, FailoverStep step, long generation, String selector) {
        List<ObservedNode> nodes = view.observed().nodes();
        String revision = view.intent().revision();
        StatusBuilder builder = status.toBuilder()
                .observedGeneration(generation)
                .phase(step.phase())
                .phaseReason(step.phaseReason()
                        + activities(view, step.phaseReason())
                        + nodeFailures(view)
                        + progress(view)
                        + MemoryReport.phaseNote(view)
                        + fencing(view)
                        + (step.phase() == Phase.RUNNING ? "" : new Reachability(view).timeoutNote()))
                .replicas(nodes.size())
                .readyReplicas((int) view.wantedNodes().stream()
                        .filter(new Reachability(view)::isReady)
                        .count())
                .selector(selector)
                .revision(revision)
                .updatedReplicas((int) nodes.stream().filter(view::isUpToDate).count())
                .durability(durability(status, view))
                .nodes(nodes.stream().map(node -> node(view, node, status)).toList());
        for (SetCondition condition : ConditionReport.of(view, step, generation)) {
            builder.condition(condition);
        }
        return CpuReport.describe(MemoryReport.describe(builder, view, generation), view, generation)
                .build();
    }

    public static RedisReplicaSetStatus paused(
            RedisReplicaSetStatus status, Optional<String> warning, Instant now, long generation) {
        return unmonitored(
                        status,
                        Phase.PAUSED,
                        "spec.paused is true" + warning.map("; "::concat).orElse(""),
                        now,
                        generation)
                .build();
    }

    /// Begins the status of a set that has a valid spec, but whose failover logic does not run.
    public static StatusBuilder unmonitored(
            RedisReplicaSetStatus status, Phase phase, String why, Instant now, long generation) {
        return status.toBuilder()
                .observedGeneration(generation)
                .phase(phase)
                .phaseReason(why)
                .condition(ConditionReport.accepted(now, generation))
                .condition(ConditionReport.paused(phase == Phase.PAUSED, now, generation));
    }

    /// Returns the value for `status.durability`. It is copied from the spec until the first master is chosen.
    /// After that only the failover logic changes it.
    private static @Nullable Durability durability(RedisReplicaSetStatus status, ClusterView view) {
        return status.targetedEpoch() == 0 ? view.intent().durability() : status.durability();
    }

    /// Returns a suffix for the message `text` that lists the data nodes which are blocked in a long command or
    /// have stopped replicating. Leaves out anything that `text` already says.
    static String activities(ClusterView view, String text) {
        return view.wantedNodes().stream()
                .flatMap(node ->
                        view
                                .fresh(node)
                                .flatMap(view.busyNodes()::describe)
                                .map(what -> node.name() + " " + what)
                                .stream())
                .filter(sentence -> !text.contains(sentence))
                .map("; "::concat)
                .collect(Collectors.joining());
    }

    /// Joins the data nodes' own error messages, so that users need not inspect each pod. Empty if there are none.
    static String nodeFailures(ClusterView view) {
        return view.wantedNodes().stream()
                .flatMap(node -> node.failure().map(NodeFailure::sentence).or(() -> syncFailure(view, node)).stream())
                .map("; "::concat)
                .collect(Collectors.joining());
    }

    /// Why a running replica does not get in sync, for example because the full sync does not fit its memory.
    private static Optional<String> syncFailure(ClusterView view, ObservedNode node) {
        return view.tooOld(node)
                .or(() -> view.fresh(node)
                        .filter(status ->
                                status.hasFailedToApply() && !status.link().synced())
                        .map(status -> status.link().error()))
                .map(why -> node.name() + " " + why);
    }

    /// Describes the progress of data loads and long saves, which take a while with large data sets.
    private static String progress(ClusterView view) {
        return view.wantedNodes().stream()
                .map(node -> progress(node.status()).map(progress -> "; " + node.name() + ": " + progress))
                .flatMap(Optional::stream)
                .collect(Collectors.joining());
    }

    private static Optional<String> progress(Observation<NodeStatus> status) {
        return switch (status) {
            case Observation.Known<NodeStatus>(NodeStatus known, Instant _) ->
                Optional.of(known.history().loadedPercent() + " % of the data is loaded")
                        .filter(_ -> known.history().loadedPercent() < 100)
                        .or(() -> saving(known.disk()));
            case Observation.Unknown<NodeStatus> unknown ->
                Optional.of(unknown.progress()).filter(text -> !text.isEmpty());
        };
    }

    private static Optional<String> saving(NodeStatus.Disk disk) {
        String cause = disk.error().isEmpty() ? "" : " (" + disk.error() + ")";
        return Optional.of(disk.savedPercent() + " % of the data is saved")
                .filter(_ -> disk.savedPercent() < 100)
                .or(() ->
                        Optional.of("its full sync is not on disk yet" + cause).filter(_ -> disk.awaitsSave()));
    }

    private static DataNodeStatus node(ClusterView view, ObservedNode node, RedisReplicaSetStatus before) {
        Optional<DataNodeStatus> stored = before.nodes().stream()
                .filter(entry -> entry.name().equals(node.name()))
                .findFirst();
        Optional<NodeStatus> status = view.fresh(node);
        return new DataNodeStatus(
                node.name(),
                status.map(NodeStatus::role).orElse(null),
                status.flatMap(known -> known.link().upstream())
                        .map(address -> view.observed().nameAt(address))
                        .orElse(null),
                new Reachability(view).isReady(node),
                status.map(known -> known.link().status()).orElse(null),
                status.filter(NodeStatus::intact).isPresent(),
                node.revision(),
                status.map(NodeStatus::nodeId).orElse(null),
                status.map(NodeStatus::runId).orElse(null),
                status.filter(view.busyNodes()::isBusy).isPresent(),
                status.filter(view.busyNodes()::isStalled).isPresent(),
                NodeReplication.lastFullSync(view, status, stored).orElse(null),
                status.flatMap(known -> NodeReplication.backlog(known, stored)).orElse(null));
    }

    /// Describes, for each data node named in the `fenced-nodes` annotation, whether it has been taken out of service.
    private static String fencing(ClusterView view) {
        return view.intent().maintenance().fencedNodes().stream()
                .sorted()
                .map(name -> "; " + fencing(view, name))
                .collect(Collectors.joining());
    }

    private static String fencing(ClusterView view, String name) {
        if (!view.intent().wants(name)) {
            return "fenced-nodes: expected a node of this set, got " + name;
        }
        return name + (view.record().isMaster(name) ? " is not fenced until another node takes over" : " is fenced");
    }
}
