package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.api.AcceptedSpecStatus;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.archive.LossAdvice;
import io.redisreplicaset.operator.coordinator.SourceSync;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodeImage;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.reconcile.backup.RestoreTestReconciler.Member;
import io.redisreplicaset.operator.reconcile.kube.Obstacles;
import io.redisreplicaset.operator.resource.SizeEvents;
import io.redisreplicaset.operator.resource.StatusReport;
import io.redisreplicaset.operator.shardcoordinator.RuntimeShard.Monitor;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The steps of a reconcile that need the coordinator's view of the data nodes, and the status that results. Confined
/// to the reconcile thread.
final class StatusSteps {
    private final ReconcileContext cluster;
    private final SetComponents parts;
    private final Consumer<Action.Emit> events;

    // The results of `advanceChanges`, for the next status.
    private @Nullable SetCondition configured;
    private SourceSync.Result sourced = SourceSync.Result.NOTHING;

    StatusSteps(ReconcileContext cluster, SetComponents parts, Consumer<Action.Emit> events) {
        this.cluster = cluster;
        this.parts = parts;
        this.events = events;
    }

    void advanceChanges(RedisReplicaSet set, ClusterView view) {
        Obstacles obstacles = parts.obstacles;
        parts.tls.reconcile(set, view);
        obstacles.source("updating certificates").recordWithoutEvent(parts.tls.obstacles());
        parts.secrets.offerTls(parts.tls.authoritiesForClients(set));
        configured = parts.profiles.reconcile(view, set.getMetadata().getGeneration());
        obstacles.source("storing the configuration").recordWithoutEvent(parts.profiles.obstacles());
        Map<String, Long> limits = parts.volumes.directoryLimits(set);
        obstacles.source("limiting the data directories").record(parts.storageLimits.reconcile(view, limits));
        sourced = parts.source.reconcile(set, parts.status.stored(), view, parts.status.isRejected());
    }

    /// Whether [#advanceChanges] has found all its obstacles. It changes nothing during an election.
    static boolean areConclusive(SetComponents parts) {
        return parts.status.stored().getStatus().failover() == null && !parts.storageLimits.hasUnreportedFailures();
    }

    void report(RedisReplicaSet set, ClusterView view, FailoverStep step) {
        RedisReplicaSet before = parts.status.stored();
        parts.reachability.reconcile(set, view, step.phase());
        parts.placement.reconcile(set, view, step.maintenancePhase(view));
        parts.archive.reconcile(
                set, before.getStatus(), before.getStatus().rootEpoch() > 0 ? List.of(before) : List.of());
        Member self = new Member(set, Optional.of(new Monitor(view, parts.runtime)));
        parts.restoreTests.reconcile(set, before.getStatus(), parts.backups.backupsOf(set), Map.of(0, self));
        parts.obstacles.source("testing restores").record(parts.restoreTests.obstacles());
        parts.obstacles.source("verifying the replicas").record(parts.verify.reconcile(set, before.getStatus(), view));
        parts.status.report(set, step.phase(), stored -> describe(set, view, step, stored));
        RedisReplicaSetStatus after = parts.status.stored().getStatus();
        parts.verify.finishIfStored(set, after);
        parts.requests.warn(set, before.getStatus(), after);
        SizeEvents.between(before.getStatus(), after).forEach(events);
        sourced.usedUp().ifPresent(annotation -> parts.commands.remove(before, annotation));
    }

    private RedisReplicaSetStatus describe(
            RedisReplicaSet set, ClusterView view, FailoverStep step, RedisReplicaSetStatus stored) {
        long generation = set.getMetadata().getGeneration();
        String selector = Labels.selectorText(set.getMetadata().getName());
        RedisReplicaSetStatus status =
                StatusReport.of(stored, asClientsSee(set, view), step, generation, selector).toBuilder()
                        .condition(Objects.requireNonNull(configured, "advanceChanges must run before report"))
                        .acceptedSpec(AcceptedSpecStatus.of(set).orElse(null))
                        .image(NodeImage.next(set, stored, cluster.dataNodeImage(), step.maintenancePhase(view)))
                        .build();
        status = parts.volumes.observe(set, view, status);
        status = parts.tls.describe(set, status);
        status = parts.restore.describe(set, view, status);
        status = parts.backups.describe(set, status);
        status = LossAdvice.inStatus(parts.archive.describe(set, status));
        status = parts.restoreTests.describe(status);
        status = parts.requests.describe(set, status);
        status = parts.placement.describe(status);
        status = parts.verify.describe(status, view);
        return sourced.describe().apply(status);
    }

    /// Returns the view without a master endpoint if the master's Service is missing. An EndpointSlice alone routes
    /// no traffic, so clients cannot reach the master then.
    private ClusterView asClientsSee(RedisReplicaSet set, ClusterView view) {
        return cluster.hasMasterService().test(set)
                ? view
                : new ClusterView(view.record(), view.observed().unrouted(view.now()), view.intent(), view.now());
    }
}
