package io.redisreplicaset.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class JobOutcomeTest {
    private static final Job JOB = new JobBuilder()
            .withNewMetadata()
            .withName("nightly-1")
            .endMetadata()
            .build();

    private static ContainerStatus ended(String name, int code, String message) {
        return new ContainerStatusBuilder()
                .withName(name)
                .withNewState()
                .withNewTerminated()
                .withExitCode(code)
                .withMessage(message)
                .endTerminated()
                .endState()
                .build();
    }

    private static JobOutcome outcome(ContainerStatus... containers) {
        return JobOutcome.of(
                JOB,
                List.of(new PodBuilder()
                        .withNewStatus()
                        .withContainerStatuses(containers)
                        .endStatus()
                        .build()),
                Optional.empty());
    }

    @Test
    void a_sidecars_success_does_not_hide_a_failed_transfer() {
        assertThat(outcome(ended("istio-proxy", 0, ""), ended("transfer", 1, "cut")))
                .isEqualTo(new JobOutcome.Failed("cut"));
    }

    @Test
    void a_sidecars_failure_does_not_fail_a_good_transfer() {
        assertThat(outcome(ended("istio-proxy", 137, ""), ended("transfer", 0, "done")))
                .isEqualTo(new JobOutcome.Succeeded("done"));
    }

    @Test
    void a_sidecars_exit_does_not_end_a_running_transfer() {
        ContainerStatus running = new ContainerStatusBuilder()
                .withName("transfer")
                .withNewState()
                .withNewRunning()
                .endRunning()
                .endState()
                .build();

        assertThat(outcome(ended("istio-proxy", 0, ""), running)).isEqualTo(new JobOutcome.UnderWay(Optional.empty()));
    }

    @Test
    void the_job_failure_reason_names_a_failed_injected_init_container() {
        Pod pod = new PodBuilder()
                .withNewStatus()
                .withPhase("Failed")
                .withInitContainerStatuses(ended("istio-init", 2, ""))
                .endStatus()
                .build();

        assertThat(JobOutcome.of(JOB, List.of(pod), Optional.empty()))
                .isEqualTo(new JobOutcome.Failed("its init container istio-init exited with code 2"));
    }

    @Test
    void the_message_for_a_started_job_without_a_pod_suggests_kubectl_describe_job() {
        Job started = JOB.edit()
                .withNewStatus()
                .withStartTime(BackupFixtures.CREATED.toString())
                .endStatus()
                .build();

        assertThat(JobOutcome.of(JOB, List.of(), Optional.empty()))
                .isEqualTo(new JobOutcome.UnderWay(Optional.empty()));
        assertThat(JobOutcome.of(started, List.of(), Optional.empty()))
                .asString()
                .contains("kubectl describe job nightly-1");
    }

    @Test
    void a_pod_rejection_is_the_failure_reason_only_if_the_job_never_had_a_pod() {
        Optional<String> refusal = Optional.of("exceeded quota");
        assertThat(JobOutcome.of(JOB, List.of(), refusal))
                .isEqualTo(new JobOutcome.Refused("its pod was refused: exceeded quota"));

        Job overdue = JOB.edit()
                .withNewStatus()
                .addNewCondition()
                .withType("Failed")
                .withStatus("True")
                .withReason("DeadlineExceeded")
                .endCondition()
                .endStatus()
                .build();
        assertThat(JobOutcome.of(overdue, List.of(), refusal))
                .isEqualTo(new JobOutcome.Failed("its pod was refused: exceeded quota"));

        overdue.getStatus().setFailed(1);
        assertThat(JobOutcome.of(overdue, List.of(), refusal)).asString().contains("timeoutSeconds");
    }
}
