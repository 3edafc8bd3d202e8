package io.redisreplicaset.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.TimeSyntax;
import io.redisreplicaset.operator.archive.ArchiveHealth.Poll;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.desired.ArchiverPod;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.SetNetworkPolicy;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.pod.PodFailureReason;
import io.redisreplicaset.operator.reconcile.pod.PodSecurityIds;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// Creates, replaces and polls the archiver's pod of one set. It blocks, so call it off the reconcile thread.
///
/// The pod is read without a cache, since few sets have one. The operator manages it directly, as it does data nodes.
record ArchiverPods(OperatorEnvironment env, HasMetadata set) {
    /// How long a new pod may take to answer before that counts as a fault.
    private static final Duration START_TIME = Duration.ofMinutes(1);

    /// How long the kubelet gets beyond a pod's grace period. After that its Kubernetes node counts as lost.
    private static final Duration DELETION_SLACK = Duration.ofSeconds(5);

    /// The time at which the kubelet was last made to refresh the pod's Secrets.
    private static final String REFRESHED = RedisReplicaSet.GROUP + "/secrets-refreshed";

    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(30);

    private PodResource resource() {
        return env.client()
                .pods()
                .inNamespace(set.getMetadata().getNamespace())
                .withName(Names.archiver(set.getMetadata().getName()));
    }

    /// Takes one step towards the desired pod, and polls it if it runs.
    ///
    /// @param shownFrom the beginning of the windows in the stored status
    Poll reconcile(Pod desired, boolean needsPolicy, Optional<Instant> shownFrom) {
        Pod pod = resource().get();
        if (pod == null) {
            pod = env.client()
                    .resource(PodSecurityIds.fitted(env.client(), desired))
                    .create();
            env.metrics().wrote("pod");
        } else if (!isArchiver(pod)) {
            return new Poll.Unavailable(Obstacle.nameConflict(pod).message(), false);
        } else if (pod.isMarkedForDeletion()
                || !pod.hasOwnerReferenceFor(set)
                || hasEnded(pod)
                || ArchiverPod.isOutdated(pod, desired)) {
            delete(pod);
            return new Poll.Unavailable("the archiver's pod is being replaced", true);
        }
        Poll poll = poll(pod, shownFrom);
        if (needsPolicy && poll instanceof Poll.Unavailable) {
            NetworkPolicy policy = SetNetworkPolicy.ofArchiver(
                    pod, Optional.ofNullable(env.client().getNamespace()));
            if (env.client().resource(policy).get() == null) {
                env.writeUnlessConflict("networkpolicy", env.client().resource(policy)::create);
            }
        }
        if (poll instanceof Poll.Reported(ArchiveReport report)
                && !report.error().isEmpty()) {
            refreshSecrets(pod);
        }
        return poll;
    }

    /// A rotated password, key or certificate may be what a failing archiver lacks. The kubelet delivers it at once
    /// if the pod changes, and otherwise within a minute or two.
    private void refreshSecrets(Pod pod) {
        boolean isDue = Annotations.get(pod, REFRESHED)
                .flatMap(TimeSyntax::tryParse)
                .filter(last -> env.wallClock().instant().isBefore(last.plus(REFRESH_INTERVAL)))
                .isEmpty();
        if (isDue) {
            Map<String, String> annotations =
                    Map.of(REFRESHED, env.wallClock().instant().toString());
            env.patch(pod, Map.of("metadata", Map.of("annotations", annotations)));
            env.metrics().wrote("pod");
        }
    }

    /// Polls the pod, and changes nothing.
    Poll observe(Optional<Instant> shownFrom) {
        Pod pod = resource().get();
        return pod == null || !isArchiver(pod)
                ? new Poll.Unavailable(
                        "the archiver has no pod, and gets none while the set is paused or invalid", false)
                : poll(pod, shownFrom);
    }

    /// Deletes the pod, and returns whether it is gone.
    boolean remove() {
        Pod pod = resource().get();
        if (pod == null || !isArchiver(pod)) {
            return true;
        }
        delete(pod);
        return false;
    }

    private boolean isArchiver(Pod pod) {
        return ArchiverPod.isOf(set.getMetadata().getName(), pod);
    }

    /// An evicted pod is not restarted.
    private static boolean hasEnded(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return "Failed".equals(phase) || "Succeeded".equals(phase);
    }

    /// Forces the deletion once it is overdue. If the old archiver still runs, it only uploads duplicates.
    private void delete(Pod pod) {
        if (!pod.isMarkedForDeletion()) {
            resource().delete();
            env.metrics().wrote("pod");
        } else if (hasPassed(pod.getMetadata().getDeletionTimestamp(), DELETION_SLACK)) {
            resource().withGracePeriod(0).delete();
            env.metrics().wrote("pod");
        }
    }

    private boolean hasPassed(String timestamp, Duration time) {
        return env.wallClock().instant().isAfter(Instant.parse(timestamp).plus(time));
    }

    private Poll poll(Pod pod, Optional<Instant> shownFrom) {
        String name = pod.getMetadata().getName();
        boolean isNew = !hasPassed(pod.getMetadata().getCreationTimestamp(), START_TIME);
        String why = name + " has not started; see kubectl describe pod " + name;
        Optional<String> address = PodPolls.address(pod);
        if (address.isPresent()) {
            String query = shownFrom
                    .map(from -> "?" + ArchiveReport.SHOWN_FROM + from.toEpochMilli())
                    .orElse("");
            try {
                return new Poll.Reported(
                        ArchiveReport.parse(PodPolls.get(address.get(), ArchiveReport.URL_PATH + query)));
            } catch (IOException failed) {
                why = "the operator cannot reach port " + NodePorts.ADMIN + " of " + name + ": "
                        + PlainReason.of(failed);
            }
        }
        return PodFailureReason.worthWarning(pod, env.wallClock().instant())
                .map(failure -> new Poll.Unavailable(failure.sentence(), false))
                .orElse(new Poll.Unavailable(isNew ? name + " is starting" : why, isNew));
    }
}
