package io.redisreplicaset.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.backup.RestorePlan;
import io.redisreplicaset.operator.backup.RestoreReport;
import io.redisreplicaset.operator.backup.SetRestore;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.RestoreContainer;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.pod.PodFailureReason;
import io.redisreplicaset.operator.reconcile.pod.SetPods;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Bootstraps a new replica set from a backup, and reports the restore's progress.
public final class RestoreReconciler {
    private static final Duration PROGRESS_POLL = Duration.ofSeconds(1);

    /// Each step of the progress costs a status write and an Event.
    private static final int PERCENT_STEP = 10;

    private final OperatorEnvironment env;
    private final SetPods setPods;
    private final Backups backupCache;
    private final BackgroundPoll<Integer> percent;

    /// The Events of the last status, which is computed again if its write fails. Confined to the reconcile thread.
    private List<Action.Emit> lastEvents = List.of();

    public RestoreReconciler(OperatorEnvironment env, SetPods setPods, Backups backupCache, Runnable wake) {
        this.env = env;
        this.percent = new BackgroundPoll<>(env.steadyClock(), wake);
        this.setPods = setPods;
        this.backupCache = backupCache;
    }

    private RestorePlan plan(RedisReplicaSet set, RedisReplicaSetStatus status) {
        return RestorePlan.of(
                set, status, name -> backupCache.named(set.getMetadata().getNamespace(), name));
    }

    /// Returns why the backup to restore is not available yet, in which case no pod may be created. Until the set has
    /// started, also deletes the first pod if it restores what the spec no longer names.
    public Optional<String> obstacle(RedisReplicaSet set) {
        if (set.getStatus().rootEpoch() > 0) {
            return Optional.empty();
        }
        RestorePlan plan = plan(set, set.getStatus());
        firstPod(set)
                .filter(pod -> !pod.isMarkedForDeletion() && plan.replaces(set, pod))
                .ifPresent(setPods::delete);
        return waiting(plan).filter(_ -> setPods.of(set).isEmpty());
    }

    private static Optional<String> waiting(RestorePlan plan) {
        return plan instanceof RestorePlan.Waiting(String why) ? Optional.of(why) : Optional.empty();
    }

    /// Adds the restore init container to the pod if it needs one. Thread-safe.
    ///
    /// @throws IllegalStateException if the pod needs a restore but the backup is unavailable
    public Pod prepare(RedisReplicaSet set, RedisReplicaSetStatus status, int ordinal, Pod pod) {
        if (ordinal != RestoreContainer.ORDINAL) {
            return pod;
        }
        return switch (plan(set, status)) {
            case RestorePlan.Nothing() -> pod;
            case RestorePlan.From(RestoreContainer.Source source) ->
                RestoreContainer.addTo(pod, source, RestorePlan.request(set), backupCache.image());
            case RestorePlan.Waiting(String why) -> throw new IllegalStateException(why);
        };
    }

    /// Returns the status with the restore's progress or result, while the set has no data nodes to observe.
    public RedisReplicaSetStatus describe(RedisReplicaSet set, RedisReplicaSetStatus status) {
        return describe(set, status, Optional.empty(), Optional.empty());
    }

    /// Returns the status with the restore's progress or result.
    public RedisReplicaSetStatus describe(RedisReplicaSet set, ClusterView view, RedisReplicaSetStatus status) {
        return describe(
                set, status, view.observed().node(firstName(set)).map(ObservedNode::status), view.servingMaster());
    }

    private RedisReplicaSetStatus describe(
            RedisReplicaSet set,
            RedisReplicaSetStatus status,
            Optional<Observation<NodeStatus>> firstNode,
            Optional<NodeStatus> master) {
        if (set.getSpec().bootstrap() == null
                && status.condition(ConditionType.RESTORED).isEmpty()) {
            return status;
        }
        Optional<Pod> pod = firstPod(set);
        Optional<String> obstacle = waiting(plan(set, status))
                .or(() -> pod.flatMap(first -> PodFailureReason.worthWarning(
                                first, env.wallClock().instant()))
                        .map(NodeFailure::sentence));
        SetRestore restore = new SetRestore(set, status, pod, obstacle, firstNode, master);
        RedisReplicaSetStatus next =
                restore.describe(percent(restore), env.wallClock().instant());
        List<Action.Emit> events = restore.abandonedDownload()
                .map(warning -> List.of(Action.emit(Reason.RESTORE_REFUSED, warning)))
                .orElseGet(() -> RestoreReport.events(status, next));
        if (!events.equals(lastEvents)) {
            events.forEach(event -> env.emit(set, event.reason(), event.message()));
        }
        lastEvents = events;
        return next;
    }

    private int percent(SetRestore restore) {
        if (!restore.hasPercent()) {
            percent.reset();
            return 0;
        }
        int known = percent.latest().orElse(0);
        Optional<String> address = restore.firstPod().flatMap(PodPolls::address);
        percent.runIfDue(() -> address.flatMap(RestoreReconciler::pollPercent).orElse(known), _ -> PROGRESS_POLL);
        return known / PERCENT_STEP * PERCENT_STEP;
    }

    private static Optional<Integer> pollPercent(String address) {
        try {
            return Optional.of(PodPolls.get(address, ArchiveReport.PROGRESS_PATH))
                    .filter(text -> text.matches("\\d{1,2}"))
                    .map(Integer::valueOf);
        } catch (IOException notServing) {
            return Optional.empty();
        }
    }

    /// Returns when the progress is next polled, but no later than `latest`.
    public Instant nextReconcileAt(Instant latest) {
        return percent.nextReconcileAt(latest);
    }

    private Optional<Pod> firstPod(RedisReplicaSet set) {
        return setPods.of(set, firstName(set));
    }

    private static String firstName(RedisReplicaSet set) {
        return Names.node(set.getMetadata().getName(), RestoreContainer.ORDINAL);
    }
}
