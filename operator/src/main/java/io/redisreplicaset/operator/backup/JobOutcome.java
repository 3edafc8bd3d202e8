package io.redisreplicaset.operator.backup;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.redisreplicaset.operator.desired.BackupJobs;
import io.redisreplicaset.operator.desired.PodFields;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state of a backup Job or a deletion Job.
public sealed interface JobOutcome {
    record Absent() implements JobOutcome {}

    /// The Job has not finished yet.
    ///
    /// @param obstacle why its pod cannot start, if known
    record UnderWay(Optional<String> obstacle) implements JobOutcome {}

    /// The API server refuses to create the Job's pod. Kubernetes keeps retrying until the Job's deadline.
    record Refused(String why) implements JobOutcome {}

    record Succeeded(String terminationMessage) implements JobOutcome {}

    record Failed(String why) implements JobOutcome {}

    /// Derives the outcome. The pod's status takes precedence: it is more detailed than the Job's, and arrives earlier.
    ///
    /// @param pods the Job's pods
    /// @param refusal the latest rejection of one of the Job's pods, even if a later pod was admitted
    static JobOutcome of(@Nullable Job job, List<Pod> pods, Optional<String> refusal) {
        if (job == null) {
            return new Absent();
        }
        if (refusal.isPresent() && pods.isEmpty() && !hasHadPod(job)) {
            String why = "its pod was refused: " + refusal.get();
            return ofEnded(job).isPresent() ? new Failed(why) : new Refused(why);
        }
        List<PodStatus> statuses =
                pods.stream().map(Pod::getStatus).filter(Objects::nonNull).toList();
        List<ContainerState> states = statuses.stream()
                .flatMap(status -> status.getContainerStatuses().stream())
                .filter(container -> BackupJobs.CONTAINER.equals(container.getName()))
                .map(ContainerStatus::getState)
                .filter(Objects::nonNull)
                .toList();
        return states.stream()
                .map(ContainerState::getTerminated)
                .filter(Objects::nonNull)
                .findFirst()
                .map(JobOutcome::ofEnd)
                .or(() -> ofFailedInitContainer(statuses))
                .or(() -> ofEnded(job))
                .orElseGet(() -> new UnderWay(pods.isEmpty() ? missingPod(job) : obstacle(pods, states)));
    }

    private static boolean hasHadPod(Job job) {
        return Stream.ofNullable(job.getStatus())
                .flatMap(status -> Stream.of(status.getActive(), status.getSucceeded(), status.getFailed()))
                .anyMatch(count -> count != null && count > 0);
    }

    /// Finds a failed init container. Checks only failed pods, because a native sidecar is also an init container and
    /// is restarted when it exits.
    private static Optional<JobOutcome> ofFailedInitContainer(List<PodStatus> statuses) {
        return statuses.stream()
                .filter(status -> "Failed".equals(status.getPhase()))
                .flatMap(status -> status.getInitContainerStatuses().stream())
                .flatMap(container -> Optional.ofNullable(container.getState())
                        .map(ContainerState::getTerminated)
                        .filter(end -> end.getExitCode() != 0)
                        .<JobOutcome>map(end -> new Failed(
                                "its init container " + container.getName() + " exited with code " + end.getExitCode()))
                        .stream())
                .findFirst();
    }

    /// Returns a message with the likely reasons why the Job has no pod. Returns empty while the Job has no
    /// `startTime`, because Kubernetes has not tried to create a pod yet.
    private static Optional<String> missingPod(Job job) {
        return Optional.ofNullable(job.getStatus())
                .map(JobStatus::getStartTime)
                .map(_ -> "the Job has no pod. Its ServiceAccount may be missing, or a quota or policy may reject it."
                        + " Run: kubectl describe job " + job.getMetadata().getName());
    }

    private static JobOutcome ofEnd(ContainerStateTerminated end) {
        String words = Objects.toString(end.getMessage(), "").strip();
        if (end.getExitCode() == 0) {
            return new Succeeded(words);
        }
        return new Failed(
                words.isEmpty() ? "its process exited with code " + end.getExitCode() + ", " + end.getReason() : words);
    }

    /// Derives the outcome from the Job's conditions, for a Job whose pod was deleted or never created.
    private static Optional<JobOutcome> ofEnded(Job job) {
        List<JobCondition> conditions =
                job.getStatus() == null ? List.of() : job.getStatus().getConditions();
        return conditions.stream()
                .filter(condition -> "True".equals(condition.getStatus()))
                .flatMap(condition -> switch (condition.getType()) {
                    case "Complete" -> Stream.<JobOutcome>of(new Succeeded(""));
                    case "Failed", "FailureTarget" ->
                        Stream.<JobOutcome>of(new Failed(
                                "DeadlineExceeded".equals(condition.getReason())
                                        ? "it took longer than spec.backup.timeoutSeconds"
                                        : "its pod was deleted or evicted"));
                    default -> Stream.<JobOutcome>empty();
                })
                .findFirst();
    }

    private static Optional<String> obstacle(List<Pod> pods, List<ContainerState> states) {
        Stream<String> unscheduled = pods.stream()
                .flatMap(pod -> PodFields.condition(pod, "PodScheduled", "False").stream())
                .map(PodCondition::getMessage);
        Stream<String> waiting = states.stream()
                .map(ContainerState::getWaiting)
                .filter(Objects::nonNull)
                .map(ContainerStateWaiting::getMessage);
        return Stream.concat(unscheduled, waiting).filter(Objects::nonNull).findFirst();
    }
}
