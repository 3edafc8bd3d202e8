package io.redisreplicaset.operator.reconcile.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.redisreplicaset.operator.reconcile.TestPods;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class PodFailureReasonTest {
    @Test
    void a_failed_backup_restore_stays_reported_while_its_init_container_retries() {
        ContainerStatus failed = crashed("CrashLoopBackOff", 1, "Error", "a.rdb: No such file or directory")
                .getStatus()
                .getContainerStatuses()
                .getFirst()
                .edit()
                .withName("transfer")
                .build();

        for (ContainerStatus restore : List.of(failed, runningAgain(failed).build())) {
            Pod pod = waiting("PodInitializing", null);
            pod.getStatus().setInitContainerStatuses(List.of(restore));

            assertThat(PodFailureReason.of(pod))
                    .contains(new NodeFailure(
                            "cache-1 cannot restore the backup: it exited with code 1: a.rdb: No such file or"
                                    + " directory",
                            true));
        }
    }

    /// Otherwise a new set would create its other pods during a restart of the first.
    @Test
    void a_startup_error_is_reported_during_restarts_until_the_startup_probe_passes() {
        Pod crashed = crashed("CrashLoopBackOff", 1, "Error", "no");
        ContainerStatus node = crashed.getStatus().getContainerStatuses().getFirst();

        assertThat(PodFailureReason.of(with(runningAgain(node).withStarted(false))))
                .isEqualTo(PodFailureReason.of(crashed));
        assertThat(PodFailureReason.of(with(runningAgain(node).withStarted(true))))
                .isEmpty();
    }

    @Test
    void exit_code_1_counts_as_a_startup_error_but_a_kill_or_image_pull_failure_does_not() {
        assertThat(PodFailureReason.of(crashed("CrashLoopBackOff", 1, "Error", "no")))
                .hasValueSatisfying(failure -> assertThat(failure.isRefusal()).isTrue());
        assertThat(PodFailureReason.of(crashed("CrashLoopBackOff", 137, "Error", "")))
                .hasValueSatisfying(failure -> assertThat(failure.isRefusal()).isFalse());
        assertThat(PodFailureReason.of(waiting("ImagePullBackOff", null)))
                .hasValueSatisfying(failure -> assertThat(failure.isRefusal()).isFalse());
    }

    @Test
    void a_running_pod_has_no_failure_reason() {
        assertThat(failure(TestPods.running("cache-1"))).isEmpty();
    }

    @Test
    void a_starting_pod_has_no_failure_reason() {
        assertThat(failure(TestPods.created("cache-1"))).isEmpty();
        assertThat(failure(waiting("ContainerCreating", null))).isEmpty();
    }

    @Test
    void the_config_error_of_a_node_is_included_in_the_reason() {
        assertThat(failure(crashed("CrashLoopBackOff", 1, "Error", "starting\nrrs-node: maxmemory: no such unit\n")))
                .contains("cache-1 exited with code 1: rrs-node: maxmemory: no such unit");
    }

    @Test
    void a_failed_init_container_is_reported_and_a_completed_one_is_not() {
        Pod pod = waiting("PodInitializing", null);
        var failed = crashed("CrashLoopBackOff", 2, "Error", "no route")
                .getStatus()
                .getContainerStatuses()
                .getFirst();
        pod.getStatus()
                .getInitContainerStatuses()
                .add(failed.edit()
                        .withName("done")
                        .withNewState()
                        .withNewTerminated()
                        .withExitCode(0)
                        .endTerminated()
                        .endState()
                        .build());
        assertThat(failure(pod)).isEmpty();

        pod.getStatus()
                .getInitContainerStatuses()
                .add(failed.edit().withName("warm").build());
        assertThat(failure(pod)).contains("cache-1 has a container warm that exited with code 2: no route");
    }

    @Test
    void an_oom_killed_container_is_reported() {
        assertThat(failure(crashed("CrashLoopBackOff", 137, "OOMKilled", "saved a snapshot")))
                .contains("cache-1 was killed by signal 9, OOMKilled. Raise its memory limit");
    }

    @Test
    void the_message_does_not_change_with_the_crash_loop_backoff() {
        Pod first = crashed("CrashLoopBackOff", 1, "Error", "no");
        Pod later = new PodBuilder(first)
                .editStatus()
                .editFirstContainerStatus()
                .withRestartCount(9)
                .endContainerStatus()
                .endStatus()
                .build();

        assertThat(failure(later)).isEqualTo(failure(first));
    }

    @Test
    void an_image_pull_failure_is_reported() {
        assertThat(failure(waiting("ImagePullBackOff", "Back-off pulling image \"node:9\"")))
                .contains("cache-1 cannot be started: ImagePullBackOff: Back-off pulling image \"node:9\"."
                        + " Check the image's name and spec.podTemplate.imagePullSecrets");
    }

    @Test
    void an_unschedulable_pod_reports_why() {
        Pod pod = new PodBuilder(TestPods.created("cache-1"))
                .editStatus()
                .addNewCondition()
                .withType("PodScheduled")
                .withStatus("False")
                .withMessage("0/3 nodes are available: 3 Insufficient memory.")
                .endCondition()
                .endStatus()
                .build();

        assertThat(failure(pod))
                .contains(
                        "cache-1 cannot be scheduled: 0/3 nodes are available: 3 Insufficient memory."
                                + " Uncordon or add Kubernetes nodes, or change the set's resources, placement or StorageClass");
    }

    @Test
    void a_pod_that_is_unschedulable_for_a_missing_pvc_reports_the_pvc_name() {
        assertThat(failure(withoutPvc("data-cache-1")))
                .contains("cache-1 waits for PVC data-cache-1, which the operator creates");
        assertThat(failure(withoutPvc("logs")).orElseThrow()).endsWith("Create the PVC, or correct spec.podTemplate");
    }

    @Test
    void a_new_pod_may_wait_for_its_volume_without_a_warning_but_not_for_capacity_or_a_foreign_pvc() {
        assertWarnsOnlyAfterGrace(unschedulable("pod has unbound immediate PersistentVolumeClaims."));
        assertWarnsOnlyAfterGrace(unschedulable(
                "waiting for ephemeral volume controller to create the persistentvolumeclaim \"cache-1-spool\"."));
        assertWarnsOnlyAfterGrace(withoutPvc("data-cache-1"));
        assertThat(warningAtAge(unschedulable("3 Insufficient memory."), Duration.ZERO))
                .isPresent();
        assertThat(warningAtAge(withoutPvc("logs"), Duration.ZERO)).isPresent();
        assertThat(warningAtAge(crashed("CrashLoopBackOff", 1, "Error", "no"), Duration.ZERO))
                .isPresent();
    }

    private static void assertWarnsOnlyAfterGrace(Pod pod) {
        assertThat(warningAtAge(pod, PodFailureReason.START_GRACE.minusSeconds(1)))
                .isEmpty();
        assertThat(warningAtAge(pod, PodFailureReason.START_GRACE)).isPresent();
    }

    private static Optional<NodeFailure> warningAtAge(Pod pod, Duration age) {
        pod.getMetadata().setCreationTimestamp(Instant.EPOCH.toString());
        return PodFailureReason.worthWarning(pod, Instant.EPOCH.plus(age));
    }

    private static Pod withoutPvc(String name) {
        return unschedulable("persistentvolumeclaim \"" + name + "\" not found. not found");
    }

    private static Pod unschedulable(String why) {
        return new PodBuilder(TestPods.created("cache-1"))
                .editStatus()
                .addNewCondition()
                .withType("PodScheduled")
                .withStatus("False")
                .withMessage("0/3 nodes are available: " + why)
                .endCondition()
                .endStatus()
                .build();
    }

    @Test
    void a_terminating_pod_has_no_failure_reason() {
        assertThat(failure(TestPods.deleting(crashed("CrashLoopBackOff", 1, "Error", "no"), "2026-11-25T12:00:00Z")))
                .isEmpty();
    }

    private static ContainerStatusBuilder runningAgain(ContainerStatus container) {
        return container.edit().withNewState().withNewRunning().endRunning().endState();
    }

    private static Optional<String> failure(Pod pod) {
        return PodFailureReason.of(pod).map(NodeFailure::sentence);
    }

    private static Pod waiting(String reason, @Nullable String message) {
        return with(new ContainerStatusBuilder()
                .withName("node")
                .withNewState()
                .withNewWaiting(message, reason)
                .endState());
    }

    private static Pod crashed(String reason, int exitCode, String why, @Nullable String message) {
        return with(new ContainerStatusBuilder()
                .withName("node")
                .withNewState()
                .withNewWaiting("back-off 40s restarting failed container", reason)
                .endState()
                .withNewLastState()
                .withNewTerminated()
                .withExitCode(exitCode)
                .withReason(why)
                .withMessage(message)
                .endTerminated()
                .endLastState());
    }

    private static Pod with(ContainerStatusBuilder container) {
        return new PodBuilder(TestPods.created("cache-1"))
                .editStatus()
                .withContainerStatuses(container.build())
                .endStatus()
                .build();
    }

    @Test
    void a_sidecar_that_alone_keeps_the_pod_unready_is_named() {
        Pod pod = waiting("PodInitializing", null);
        ContainerStatus node = new ContainerStatusBuilder(
                        pod.getStatus().getContainerStatuses().getFirst())
                .withNewState()
                .withNewRunning()
                .endRunning()
                .endState()
                .withReady(true)
                .build();
        pod.getStatus()
                .setContainerStatuses(List.of(
                        node,
                        new ContainerStatusBuilder(node)
                                .withName("exporter")
                                .withReady(false)
                                .build()));

        assertThat(PodFailureReason.of(pod))
                .contains(new NodeFailure("cache-1 has a container exporter that is not ready", false, false));
        assertWarnsOnlyAfterGrace(pod);
    }
}
