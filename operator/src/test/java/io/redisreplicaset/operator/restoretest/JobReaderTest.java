package io.redisreplicaset.operator.restoretest;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.RestoreTestRun.Loaded;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class JobReaderTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String DOWNLOADED =
            "initContainerStatuses: [{name: transfer, state: {terminated: {exitCode: 0,"
                    + " startedAt: '2026-05-01T12:00:00Z', finishedAt: '2026-05-01T12:00:40Z'}}}]";
    private static final String ACTIVE = "";
    private static final String FAILED = "{type: Failed, status: 'True', reason: BackoffLimitExceeded}";
    private static final String LATE = "{type: FailureTarget, status: 'True', reason: DeadlineExceeded}";

    private static JobState state(String condition, String... podStatuses) {
        Job job = YAML.unmarshal("status: {conditions: [" + condition + "]}", Job.class);
        List<Pod> pods = Stream.of(podStatuses)
                .map(status -> YAML.unmarshal("status: {" + status + "}\nmetadata: {name: pod}", Pod.class))
                .toList();
        return new JobReader(job, pods, Optional.empty()).state();
    }

    private static String node(String end) {
        return DOWNLOADED + ", containerStatuses: [{name: proxy, state: {running: {}}},"
                + " {name: node, state: {terminated: {" + end + "}}}]";
    }

    @Test
    void the_report_counts_while_a_sidecar_runs_and_the_time_includes_the_download() {
        String report = node("exitCode: 0, message: 'Loaded 12 keys in 2100 ms, and compared [KeyCount, LogDigest]'");
        JobState passed = new JobState.Passed(new Loaded(12, 43, List.of("KeyCount", "LogDigest")));

        assertThat(state(ACTIVE, report)).isEqualTo(passed);
        assertThat(state(LATE, report)).isEqualTo(passed);
    }

    @Test
    void an_exit_without_a_report_does_not_pass() {
        assertThat(state(ACTIVE, node("exitCode: 0")))
                .isEqualTo(new JobState.Failed("the data node exited with code 0 and no result"));
    }

    @Test
    void an_oom_kill_names_the_field_to_change() {
        assertThat(state(FAILED, node("exitCode: 137, reason: OOMKilled, message: 'Loading RDB'")))
                .asString()
                .startsWith("Failed")
                .contains("OOM-killed", "restoreTest.resources");
    }

    @Test
    void a_failed_download_or_load_gives_its_last_line() {
        String download =
                "initContainerStatuses: [{name: transfer, state: {terminated: {exitCode: 1, message: gone}}}]";

        assertThat(state(ACTIVE, download)).isEqualTo(new JobState.Failed("gone"));
        assertThat(state(ACTIVE, node("exitCode: 1, message: \"Loading\\nBad file\\n\"")))
                .isEqualTo(new JobState.Failed("Bad file"));
    }

    @Test
    void a_container_that_kubernetes_has_stopped_is_no_failure_of_the_backup() {
        String evicted = node("exitCode: 137") + ", reason: Evicted, message: 'low on ephemeral-storage'";

        assertThat(state(ACTIVE, evicted)).isInstanceOf(JobState.Running.class);
        assertThat(state(FAILED, evicted)).asString().startsWith("Aborted").contains("low on ephemeral-storage");
        assertThat(state(FAILED)).isInstanceOf(JobState.Aborted.class);
        assertThat(state(LATE, node("exitCode: 143"))).isEqualTo(new JobState.TimedOut());
    }

    @Test
    void an_unschedulable_pod_says_why() {
        assertThat(state(ACTIVE, "conditions: [{type: PodScheduled, status: 'False', message: 'Insufficient memory'}]"))
                .isEqualTo(new JobState.Running("Insufficient memory"));
    }

    @Test
    void an_image_that_cannot_run_the_test_is_no_failure_of_the_backup() {
        assertThat(state(
                        FAILED,
                        node("exitCode: 1, message: \"rrs-node: command line: 'restore-test …': unknown directive\"")))
                .asString()
                .startsWith("Aborted")
                .contains("spec.image");
    }
}
