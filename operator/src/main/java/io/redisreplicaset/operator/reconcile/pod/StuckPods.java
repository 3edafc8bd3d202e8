package io.redisreplicaset.operator.reconcile.pod;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.Warnings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds out why a pod stays in `Pending`, `ContainerCreating` or `Terminating`. A volume that cannot be provisioned,
/// attached or mounted leaves no trace in the pod's status, only in Events, which are read for such pods alone.
///
/// Runs in a `BackgroundApiWrite`, so one thread at a time.
public final class StuckPods {
    /// How old a Pending pod must be before its warning Events are read, and how often they are reread.
    static final Duration INTERVAL = Duration.ofSeconds(5);

    /// How long a pod may stay Pending without a warning Event before it is reported as stuck. Allows for image
    /// pulls and volume attachment.
    static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final Warnings warnings;
    private final InstantSource wallClock;
    private volatile Set<String> suspects = Set.of();
    private List<Obstacle> found = List.of();
    private Instant rereadAt = Instant.MIN;

    public StuckPods(Warnings warnings, InstantSource wallClock) {
        this.warnings = warnings;
        this.wallClock = wallClock;
    }

    /// Returns one obstacle for each pod that is stuck.
    public List<Obstacle> find(List<Pod> pods) {
        Instant now = wallClock.instant();
        List<Pod> waiting =
                pods.stream().filter(pod -> isStarting(pod) || isHeld(pod)).toList();
        Set<String> uids =
                waiting.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
        if (!uids.equals(suspects) || !now.isBefore(rereadAt)) {
            suspects = uids;
            found = waiting.stream()
                    .flatMap(pod -> (isHeld(pod) ? whyHeld(pod, now) : whyNotStarted(pod, now)).stream())
                    .sorted(Comparator.comparing(Obstacle::failure))
                    .toList();
            rereadAt = now.plus(INTERVAL);
        }
        return found;
    }

    /// Returns when the Events of stuck pods are next read, capped at `latest`. Thread-safe.
    public Instant nextReconcileAt(Instant now, Instant latest) {
        return !suspects.isEmpty() && now.plus(INTERVAL).isBefore(latest) ? now.plus(INTERVAL) : latest;
    }

    /// Whether the pod is Pending and none of its containers has run or failed yet.
    private static boolean isStarting(Pod pod) {
        PodStatus status = pod.getStatus();
        return PodNodes.isPending(pod)
                && Stream.concat(status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                        .allMatch(PodFailureReason::isBeingCreated);
    }

    private static boolean isHeld(Pod pod) {
        return pod.isMarkedForDeletion() && !pod.getFinalizers().isEmpty();
    }

    private static Optional<Obstacle> whyHeld(Pod pod, Instant now) {
        Instant due = Instant.parse(pod.getMetadata().getDeletionTimestamp()).plus(INTERVAL);
        return Optional.of("Pod " + pod.getMetadata().getName() + " is not deleted: it waits for the finalizers "
                        + String.join(", ", pod.getFinalizers()))
                .filter(_ -> !now.isBefore(due))
                .map(why -> new Obstacle(Obstacle.Cause.POD_STUCK, why));
    }

    private Optional<Obstacle> whyNotStarted(Pod pod, Instant now) {
        Instant created = Instant.parse(pod.getMetadata().getCreationTimestamp());
        if (now.isBefore(created.plus(INTERVAL))) {
            return Optional.empty();
        }
        String name = pod.getMetadata().getName();
        // Read the PVC's Events while the pod is unscheduled, and the pod's own afterwards: provisioning has finished
        // by then, so the PVC's warnings are out of date.
        Stream<Event> events = pod.getSpec().getNodeName() == null
                ? NodeVolumes.mountedBy(pod).stream()
                        .flatMap(pvc -> warnings.about("PersistentVolumeClaim", pvc).stream())
                        .filter(event -> !Warnings.lastSeen(event).isBefore(created))
                : warnings.about(pod).filter(event -> !isNoObstacle(event));
        boolean isOverdue = !now.isBefore(created.plus(START_TIMEOUT))
                && PodFailureReason.of(pod).isEmpty();
        return Warnings.latest(events)
                .map(event -> event.getReason() + ": " + event.getMessage())
                .or(() -> Optional.of("no container has started after " + START_TIMEOUT.toMinutes() + " minutes")
                        .filter(_ -> isOverdue))
                .map(why -> Obstacle.of("Pod " + name + " does not start: " + why, Obstacle.Cause.POD_STUCK));
    }

    /// A scheduled pod is past its scheduling. A probe shows that a container runs, which its status reports later.
    private static boolean isNoObstacle(Event event) {
        return "FailedScheduling".equals(event.getReason()) || "Unhealthy".equals(event.getReason());
    }
}
