package io.redisreplicaset.operator.restoretest;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.redisreplicaset.operator.api.RestoreTestRun.Loaded;
import io.redisreplicaset.operator.desired.BackupJobs;
import io.redisreplicaset.operator.desired.NodeContainer;
import io.redisreplicaset.operator.desired.PodFields;
import io.redisreplicaset.operator.desired.RestoreTestJob;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Derives a [JobState] from a Job and its pods. The containers' exits count rather than the Job's completion, which an
/// injected sidecar can hold up for ever.
///
/// @param pods the Job's pods, read after the Job
/// @param refusal why the Job's pod could not be created, if it has none
public record JobReader(Job job, List<Pod> pods, Optional<String> refusal) {
    /// The termination message of `rrs-node --restore-test`.
    private static final Pattern REPORT =
            Pattern.compile("Loaded (\\d{1,18}) keys in (\\d{1,12}) ms, and compared \\[([\\w, ]*)]");

    private static final Pattern CHECK = Pattern.compile("\\w{1," + Loaded.MAX_CHECK_CHARS + "}");
    private static final long MILLIS_PER_SECOND = 1_000;

    public JobState state() {
        Optional<ContainerStateTerminated> load = end(pods, NodeContainer.NAME);
        Optional<JobState> passed = load.filter(end -> end.getExitCode() == 0).flatMap(this::passed);
        return passed.or(this::timedOut)
                .or(this::failed)
                .or(this::aborted)
                .orElseGet(() -> new JobState.Running(obstacle()));
    }

    private Optional<JobState> passed(ContainerStateTerminated load) {
        Matcher report = REPORT.matcher(Objects.toString(load.getMessage(), "").strip());
        if (!report.matches()) {
            return Optional.empty();
        }
        long downloadSeconds = end(pods, BackupJobs.CONTAINER)
                .filter(end -> end.getStartedAt() != null && end.getFinishedAt() != null)
                .map(end -> Duration.between(Instant.parse(end.getStartedAt()), Instant.parse(end.getFinishedAt())))
                .orElse(Duration.ZERO)
                .toSeconds();
        long loadSeconds = Math.ceilDiv(Long.parseLong(report.group(2)), MILLIS_PER_SECOND);
        List<String> checks = CHECK.matcher(report.group(3))
                .results()
                .map(found -> found.group())
                .limit(Loaded.MAX_CHECKS)
                .toList();
        return Optional.of(new JobState.Passed(
                new Loaded(Long.parseLong(report.group(1)), downloadSeconds + loadSeconds, checks)));
    }

    private Optional<JobState> timedOut() {
        return endOfJob()
                .filter(condition -> "DeadlineExceeded".equals(condition.getReason()))
                .map(_ -> new JobState.TimedOut());
    }

    /// The exit of a container that Kubernetes has stopped says nothing about the backup.
    private Optional<JobState> failed() {
        List<Pod> undisturbed = pods.stream().filter(pod -> !isDisrupted(pod)).toList();
        return end(undisturbed, BackupJobs.CONTAINER)
                .filter(end -> end.getExitCode() != 0)
                .<JobState>map(end -> new JobState.Failed(cause("the download", end)))
                .or(() -> end(undisturbed, NodeContainer.NAME).map(JobReader::ofLoad));
    }

    private static JobState ofLoad(ContainerStateTerminated end) {
        // An older data node takes the switch for an unknown directive.
        return Objects.toString(end.getMessage(), "").contains("'" + RestoreTestJob.DIRECTIVE)
                ? new JobState.Aborted("the data node's image is of release 0.4.0 or older, which cannot run the test."
                        + " Update spec.image")
                : new JobState.Failed(cause("the data node", end));
    }

    private static String cause(String process, ContainerStateTerminated end) {
        if ("OOMKilled".equals(end.getReason())) {
            return process + " was OOM-killed. Raise the memory limit in spec.backup.restoreTest.resources";
        }
        // A data node that cannot load a file writes no report. The message is then the end of its log.
        return Objects.toString(end.getMessage(), "")
                .lines()
                .filter(line -> end.getExitCode() == 1 && !line.isBlank())
                .reduce((_, later) -> later)
                .orElse(process + " exited with code " + end.getExitCode() + " and no result");
    }

    private static boolean isDisrupted(Pod pod) {
        return pod.isMarkedForDeletion()
                || PodFields.condition(pod, "DisruptionTarget", "True").isPresent()
                || (pod.getStatus() != null && "Evicted".equals(pod.getStatus().getReason()));
    }

    private Optional<JobState> aborted() {
        String detail = pods.stream()
                .flatMap(pod -> Stream.ofNullable(pod.getStatus()))
                .flatMap(status -> Stream.ofNullable(status.getMessage()))
                .map(message -> ": " + message.strip())
                .findFirst()
                .orElse("");
        return endOfJob().map(_ -> new JobState.Aborted("its pod was deleted, evicted or not started" + detail));
    }

    private Optional<JobCondition> endOfJob() {
        return Stream.ofNullable(job.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> "True".equals(condition.getStatus())
                        && List.of("Complete", "Failed", "FailureTarget").contains(condition.getType()))
                .findFirst();
    }

    private String obstacle() {
        Stream<String> unscheduled = pods.stream()
                .flatMap(pod -> PodFields.condition(pod, "PodScheduled", "False").stream())
                .map(PodCondition::getMessage);
        Stream<String> waiting = containers(pods)
                .flatMap(container -> Stream.ofNullable(container.getState()))
                .flatMap(state -> Stream.ofNullable(state.getWaiting()))
                .map(ContainerStateWaiting::getMessage);
        return Stream.of(refusal.stream(), unscheduled, waiting)
                .flatMap(messages -> messages)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
    }

    private static Optional<ContainerStateTerminated> end(List<Pod> pods, String name) {
        return containers(pods)
                .filter(container -> name.equals(container.getName()))
                .flatMap(container ->
                        Optional.ofNullable(container.getState()).map(ContainerState::getTerminated).stream())
                .findFirst();
    }

    private static Stream<ContainerStatus> containers(List<Pod> pods) {
        return pods.stream()
                .flatMap(pod -> Stream.ofNullable(pod.getStatus()))
                .flatMap(status -> Stream.concat(
                        status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream()));
    }
}
