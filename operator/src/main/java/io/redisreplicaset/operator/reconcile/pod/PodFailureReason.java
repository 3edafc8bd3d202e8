package io.redisreplicaset.operator.reconcile.pod;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeContainer;
import io.redisreplicaset.operator.desired.PodFields;
import io.redisreplicaset.operator.desired.RestoreContainer;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Explains why a pod is not running, in a message that is stable while the cause is. Pure.
///
/// The message is reported on the replica set, so that users need not inspect each pod.
public final class PodFailureReason {
    /// The kubelet's waiting reasons for a container that is starting normally.
    private static final Set<String> STARTING_REASONS = Set.of("ContainerCreating", "PodInitializing");

    /// A process killed by a signal exits with 128 plus the signal number.
    private static final int SIGNAL_EXIT_BASE = 128;

    private static final String CRASHES = "CrashLoopBackOff";

    private static final String SCHEDULING_REMEDY =
            "Uncordon or add Kubernetes nodes, or change the set's resources, placement or StorageClass";

    private static final Pattern MISSING_PVC = Pattern.compile("persistentvolumeclaim \"([^\"]+)\" not found");

    /// The scheduler's messages for a PVC that Kubernetes has yet to bind, or to create for an ephemeral volume.
    private static final List<String> PVC_WAITS =
            List.of("unbound immediate PersistentVolumeClaims", "waiting for ephemeral volume controller");

    /// How long a new pod may wait for its volume or a sidecar's readiness without a Warning.
    static final Duration START_GRACE = Duration.ofMinutes(1);

    private PodFailureReason() {}

    /// Whether the container is still being created, with no error from the kubelet.
    static boolean isBeingCreated(ContainerStatus container) {
        return Optional.ofNullable(container.getState())
                .map(ContainerState::getWaiting)
                .map(ContainerStateWaiting::getReason)
                .filter(STARTING_REASONS::contains)
                .isPresent();
    }

    public static Optional<NodeFailure> of(Pod pod) {
        PodStatus status = pod.getStatus();
        if (status == null || pod.getMetadata().getDeletionTimestamp() != null) {
            return Optional.empty();
        }
        String name = pod.getMetadata().getName();
        return PodFields.condition(pod, "PodScheduled", "False")
                .map(unscheduled -> new NodeFailure(whyUnscheduled(name, sentence(unscheduled.getMessage())), false))
                .or(() -> restoreFailure(status))
                .or(() -> node(status).flatMap(PodFailureReason::notRunning))
                .or(() -> node(status)
                        .filter(node -> Boolean.FALSE.equals(node.getStarted()))
                        .flatMap(PodFailureReason::lastRefusal))
                .or(() -> ofOthers(status))
                .or(() -> unreadySidecar(status))
                .map(why -> new NodeFailure(
                        name + " " + why.sentence(), why.isRefusal(), why.isRefusal() || waitsToStart(status)));
    }

    /// Like [#of], but without the waits that are part of an ordinary start.
    public static Optional<NodeFailure> worthWarning(Pod pod, Instant now) {
        return of(pod).filter(failure -> !isOrdinaryWait(pod, failure)
                || !now.isBefore(
                        Instant.parse(pod.getMetadata().getCreationTimestamp()).plus(START_GRACE)));
    }

    private static boolean isOrdinaryWait(Pod pod, NodeFailure failure) {
        String name = pod.getMetadata().getName();
        return PodFields.condition(pod, "PodScheduled", "False")
                .map(unscheduled -> sentence(unscheduled.getMessage()))
                .map(message -> PVC_WAITS.stream().anyMatch(message::contains)
                        || missingPvc(message).equals(Optional.of(Names.pvcOfPod(name))))
                .orElseGet(() -> unreadySidecar(pod.getStatus())
                        .filter(unready -> failure.sentence().endsWith(unready.sentence()))
                        .isPresent());
    }

    private static Optional<String> missingPvc(String schedulerMessage) {
        return MISSING_PVC.matcher(schedulerMessage).results().findFirst().map(match -> match.group(1));
    }

    /// Whether the data node's container waits for scheduling, an image, an init container or a restart backoff.
    private static boolean waitsToStart(PodStatus status) {
        return node(status)
                .map(ContainerStatus::getState)
                .map(state -> state.getWaiting() != null)
                .orElse(true);
    }

    private static String whyUnscheduled(String pod, String message) {
        return missingPvc(message)
                .map(pvc -> "waits for PVC " + pvc
                        + (pvc.equals(Names.pvcOfPod(pod))
                                ? ", which the operator creates"
                                : ". Create the PVC, or correct spec.podTemplate"))
                .orElse("cannot be scheduled: " + message + " " + SCHEDULING_REMEDY);
    }

    /// Reports a failure of the restore init container, which counts like a failure of the data node itself.
    private static Optional<NodeFailure> restoreFailure(PodStatus status) {
        return status.getInitContainerStatuses().stream()
                .filter(container -> RestoreContainer.isRestore(container) && !isDone(container))
                .flatMap(container -> notRunning(container).or(() -> lastRefusal(container)).stream())
                .map(why -> new NodeFailure("cannot restore the backup: it " + why.sentence(), why.isRefusal()))
                .findFirst();
    }

    static Optional<ContainerStatus> node(PodStatus status) {
        return status.getContainerStatuses().stream()
                .filter(container -> NodeContainer.NAME.equals(container.getName()))
                .findFirst();
    }

    /// Reports a failing sidecar or init container from `spec.podTemplate`. Such a failure is never blamed on the
    /// Redis configuration.
    private static Optional<NodeFailure> ofOthers(PodStatus status) {
        return others(status)
                .flatMap(container -> notRunning(container)
                        .map(why -> new NodeFailure(
                                "has a container " + container.getName() + " that " + why.sentence(), false))
                        .stream())
                .findFirst();
    }

    /// Reports a running sidecar that alone keeps the pod from being ready.
    private static Optional<NodeFailure> unreadySidecar(PodStatus status) {
        boolean isNodeReady = node(status).map(ContainerStatus::getReady).orElse(false);
        return others(status)
                .filter(container -> isNodeReady && Boolean.FALSE.equals(container.getReady()))
                .map(container ->
                        new NodeFailure("has a container " + container.getName() + " that is not ready", false))
                .findFirst();
    }

    private static Stream<ContainerStatus> others(PodStatus status) {
        return Stream.concat(status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                .filter(container -> !NodeContainer.NAME.equals(container.getName()) && !isDone(container));
    }

    private static boolean isDone(ContainerStatus container) {
        return Optional.ofNullable(container.getState())
                .map(ContainerState::getTerminated)
                .filter(ended -> ended.getExitCode() == 0)
                .isPresent();
    }

    private static Optional<NodeFailure> notRunning(ContainerStatus container) {
        ContainerState state = container.getState();
        ContainerStateTerminated ended = state == null ? null : state.getTerminated();
        if (ended != null) {
            return Optional.of(ended(ended));
        }
        ContainerStateWaiting waiting = state == null ? null : state.getWaiting();
        if (waiting == null || waiting.getReason() == null || STARTING_REASONS.contains(waiting.getReason())) {
            return Optional.empty();
        }
        ContainerState last = container.getLastState();
        ContainerStateTerminated before = last == null ? null : last.getTerminated();
        return Optional.of(
                waiting.getReason().equals(CRASHES) && before != null
                        ? ended(before)
                        : new NodeFailure(
                                "cannot be started: " + waiting.getReason() + lastLine(waiting.getMessage())
                                        + remedy(waiting.getReason()),
                                false));
    }

    /// Returns the error with which the container's previous run exited. This keeps the error visible during the
    /// short time that a crash-looping container is running.
    private static Optional<NodeFailure> lastRefusal(ContainerStatus container) {
        return Optional.ofNullable(container.getLastState())
                .map(ContainerState::getTerminated)
                .map(PodFailureReason::ended)
                .filter(NodeFailure::isRefusal);
    }

    private static String remedy(String waitingReason) {
        return switch (waitingReason) {
            case "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName" ->
                ". Check the image's name and spec.podTemplate.imagePullSecrets";
            case "CreateContainerConfigError" -> ". Create what is missing, or correct spec.podTemplate";
            default -> "";
        };
    }

    private static String sentence(@Nullable String message) {
        String text = Objects.toString(message, "no reason given");
        return text.endsWith(".") ? text : text + ".";
    }

    /// Describes why a container terminated. Includes its last log line if it exited by itself, but not if a signal
    /// killed it, since the log does not explain a kill.
    private static NodeFailure ended(ContainerStateTerminated ended) {
        String reason = ended.getReason() == null || ended.getReason().equals("Error") ? "" : ", " + ended.getReason();
        int code = ended.getExitCode();
        String remedy = "OOMKilled".equals(ended.getReason()) ? ". Raise its memory limit" : "";
        return code > SIGNAL_EXIT_BASE
                ? new NodeFailure("was killed by signal " + (code - SIGNAL_EXIT_BASE) + reason + remedy, false)
                : new NodeFailure("exited with code " + code + reason + lastLine(ended.getMessage()), code != 0);
    }

    /// Returns the last line of the message, which the kubelet fills with the tail of the log.
    private static String lastLine(@Nullable String message) {
        return message == null || message.isBlank()
                ? ""
                : ": " + message.strip().lines().toList().getLast();
    }
}
