package io.redisreplicaset.operator.reconcile.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.backup.SetRestore;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.LeftoverIsolation;
import io.redisreplicaset.operator.desired.LimitRangeDefaults;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodePods;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PodDifference;
import io.redisreplicaset.operator.desired.PodResize;
import io.redisreplicaset.operator.desired.RestartRequest;
import io.redisreplicaset.operator.desired.TlsSetup;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.ApiErrors;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Pod changes that bypass the failover state machine because they change no role and lose no data: user labels,
/// in-place resizes, and removal of dead pods.
public final class PodReconciler {
    /// How long after its grace period a terminating pod on an unresponsive Kubernetes node is force-deleted.
    static final Duration LOST_AFTER = Duration.ofSeconds(30);

    /// The revision label of a pod that must be replaced because it cannot be resized in place.
    private static final String NOT_RESIZED = "not-resized";

    /// The revision label given to a pod for a [RestartRequest]. It makes the pod look outdated, so the rolling
    /// update replaces it.
    private static final String RESTARTING = "restarting";

    private final SetPods pods;
    private final OperatorEnvironment env;

    public PodReconciler(OperatorEnvironment env, SetPods pods) {
        this.pods = pods;
        this.env = env;
    }

    /// Reports new pod failures, and reconciles each of the set's pods, the master last.
    ///
    /// @param image the data node image
    /// @param tls the TLS setup for new pods
    /// @param reportedFailures the pod failures already reported, by pod UID; updated in place
    /// @return an obstacle for each pod update that the API server rejected
    public List<Obstacle> reconcile(
            RedisReplicaSet set, String image, TlsSetup tls, Map<String, String> reportedFailures) {
        // Process the master last. Pods may be marked outdated here, and if the master were briefly the only such pod,
        // the rolling update would restart it first.
        List<Pod> present = pods.of(set).stream()
                .sorted(Comparator.comparing(pod ->
                        pod.getMetadata().getName().equals(set.getStatus().master())))
                .toList();
        reportFailures(set, present, reportedFailures);
        List<Obstacle> refusals = new ArrayList<>();
        for (Pod pod : present) {
            try {
                reconcile(set, image, tls, pod);
            } catch (KubernetesClientException refused) {
                refusals.add(ApiErrors.obstacle(pod, refused));
            }
        }
        return refusals.stream().sorted(Comparator.comparing(Obstacle::failure)).toList();
    }

    private void reconcile(RedisReplicaSet set, String image, TlsSetup tls, Pod pod) {
        if (isLost(pod)) {
            reportRemoval(
                    set, pod, "it is stuck terminating, and has no volume that the old process could still write to");
            pods.forceDelete(pod);
        } else if (PodNodes.hasEnded(pod) && pod.getMetadata().getDeletionTimestamp() == null) {
            reportRemoval(set, pod, "it has terminated: " + why(pod));
            pods.forceDelete(pod);
        } else if (pod.getMetadata().getDeletionTimestamp() == null) {
            adjust(set, image, tls, pod);
        }
    }

    private void reportFailures(RedisReplicaSet set, List<Pod> present, Map<String, String> reportedFailures) {
        Map<String, String> now = new HashMap<>();
        for (Pod pod : present) {
            // RestoreBlocked reports this pod's failure.
            if (SetRestore.waitsFor(set, pod)) {
                continue;
            }
            PodFailureReason.worthWarning(pod, env.wallClock().instant())
                    .map(NodeFailure::sentence)
                    .ifPresent(failureMessage -> {
                        String uid = pod.getMetadata().getUid();
                        now.put(uid, failureMessage);
                        if (!failureMessage.equals(reportedFailures.get(uid))) {
                            String node = pod.getMetadata().getName();
                            env.emit(set, Reason.NODE_FAILED, failureMessage, node);
                        }
                    });
        }
        reportedFailures.clear();
        reportedFailures.putAll(now);
    }

    private void adjust(RedisReplicaSet set, String image, TlsSetup tls, Pod pod) {
        String name = set.getMetadata().getName();
        int ordinal = Names.ordinal(name, pod.getMetadata().getName()).orElseThrow();
        Pod wanted = NodePods.pod(set, ordinal, NodeRole.JOINING, image, tls);
        // Leave the role and reachable labels alone. Other code sets and removes them as the data node's state changes.
        wanted.getMetadata().getLabels().keySet().removeAll(Set.of(Labels.ROLE, Labels.REACHABLE));
        Optional<String> revision = LeftoverIsolation.revisionFor(pod, set.getSpec(), image, tls);
        if (revision.isPresent()) {
            pods.setRevision(pod, revision.get());
            return;
        }
        if (RestartRequest.isDue(set, pod)) {
            markForRestart(wanted, pod);
            return;
        }
        switch (PodResize.between(
                wanted,
                pod,
                next -> PodDryRun.admittedIfAvailable(env.client(), next),
                env.wallClock().instant())) {
            case PodResize.None _ -> relabel(wanted, pod);
            case PodResize.Impossible(String why) -> deferToRollingUpdate(set, pod, why, wanted);
            case PodResize.InPlace resize ->
                pods.resize(pod, resize.resources())
                        .ifPresentOrElse(
                                why -> deferToRollingUpdate(set, pod, why, wanted),
                                () -> noteResized(set, pod, resize));
        }
    }

    /// Changes the pod's revision label, so that the rolling update replaces it even if the user removes the
    /// restart annotation meanwhile.
    private void markForRestart(Pod wanted, Pod pod) {
        boolean isReplacedAnyway = PodDifference.between(wanted, pod) instanceof PodDifference.Replace
                && !pod.getMetadata().getAnnotations().containsKey(PodResize.BASE_REVISION);
        if (!isReplacedAnyway) {
            pods.setRevision(pod, RESTARTING);
        }
    }

    private void noteResized(RedisReplicaSet set, Pod pod, PodResize.InPlace resize) {
        Map<String, @Nullable String> annotations = new HashMap<>();
        if (!resize.keepsDefaults()) {
            // Every value now comes from the spec, so a later removal must not be taken for a LimitRange's default.
            annotations.put(LimitRangeDefaults.ANNOTATION, null);
        }
        pods.relabel(pod, Map.of(Labels.REVISION, resize.revision()), annotations);
        String node = pod.getMetadata().getName();
        env.emit(set, Reason.NODE_RESIZED, node + " is resized in place", node);
    }

    private void deferToRollingUpdate(RedisReplicaSet set, Pod pod, String why, Pod wanted) {
        // Make the pod look outdated, so that the rolling update replaces it. If it already does, keep its revision
        // label: the user can then revert the spec without causing a restart.
        boolean isOutdated = PodDifference.between(wanted, pod) instanceof PodDifference.Replace;
        Map<String, @Nullable String> labels = new HashMap<>();
        if (!isOutdated) {
            labels.put(Labels.REVISION, NOT_RESIZED);
        }
        Map<String, @Nullable String> annotations = new HashMap<>();
        annotations.put(PodResize.BASE_REVISION, null);
        pods.relabel(pod, labels, annotations);
        String node = pod.getMetadata().getName();
        env.emit(set, Reason.RESTART_REQUIRED, "spec.resources: " + node + " cannot be resized in place: " + why, node);
    }

    private void relabel(Pod wanted, Pod pod) {
        switch (PodDifference.between(wanted, pod)) {
            case PodDifference.None _, PodDifference.Replace _ -> {}
            case PodDifference.Relabel(var labels, var annotations) -> pods.relabel(pod, labels, annotations);
        }
    }

    /// Whether a pod is stuck in Terminating and should be force-deleted. Always false for a pod with a volume,
    /// because its process may still be writing to that volume.
    private boolean isLost(Pod pod) {
        String deadline = pod.getMetadata().getDeletionTimestamp();
        return deadline != null
                && NodeVolumes.mountedBy(pod).isEmpty()
                && Instant.parse(deadline)
                        .plus(LOST_AFTER)
                        .isBefore(env.wallClock().instant());
    }

    private static String why(Pod pod) {
        String reason = pod.getStatus().getReason();
        String message = pod.getStatus().getMessage();
        return (reason == null ? pod.getStatus().getPhase() : reason) + (message == null ? "" : ", " + message);
    }

    private void reportRemoval(RedisReplicaSet set, Pod pod, String why) {
        String node = pod.getMetadata().getName();
        env.emit(set, Reason.NODE_DELETED, "Removing the pod of " + node + ": " + why, node);
    }
}
