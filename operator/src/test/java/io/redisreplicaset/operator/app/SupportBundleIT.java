package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.desired.BackupJobs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Tests the backup objects that `kubectl rrs support-bundle` collects from a real API server.
final class SupportBundleIT {
    private static final String NAMESPACE = "bundled";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();

    @Test
    void the_bundle_contains_only_the_backups_and_jobs_of_its_set(@TempDir Path directory) throws IOException {
        CommittedCrd.apply(client, CommittedCrd.read());
        client.resource("---\n{apiVersion: v1, kind: Namespace, metadata: {name: " + NAMESPACE + "}}")
                .create();
        new OperatedSet(client, NAMESPACE).create("{}");
        createBackup("cache");
        createBackup("other");
        Path file = directory.resolve("bundle.zip");

        Kubectl.of(client.getConfiguration(), NAMESPACE, directory)
                .run("support-bundle", "cache", "-o", file.toString());

        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (String name : List.of("redisreplicasetbackups.yaml", "jobs.yaml", "job-pods.yaml", "events.yaml")) {
                assertThat(zip.getEntry(name)).as(name).isNotNull();
                assertThat(new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8))
                        .as(name)
                        .contains("nightly-cache")
                        .doesNotContain("nightly-other");
            }
        }
    }

    private void createBackup(String set) {
        String objects = """
                ---
                {apiVersion: redisreplicaset.io/v1alpha1, kind: RedisReplicaSetBackup, metadata: {name: nightly-SET},
                 spec: {setName: SET}}
                ---
                {apiVersion: batch/v1, kind: Job, metadata: {name: nightly-SET, labels: {LABEL: SET}},
                 spec: {template: {spec: {restartPolicy: Never, containers: [{name: transfer, image: none}]}}}}
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: nightly-SET, labels: {LABEL: SET}},
                 spec: {containers: [{name: transfer, image: none}]}}
                ---
                {apiVersion: v1, kind: Event, metadata: {name: nightly-SET}, reason: BackoffLimitExceeded,
                 involvedObject: {kind: Job, name: nightly-SET, namespace: bundled}}
                """;
        client.resourceList(objects.replace("SET", set).replace("LABEL", BackupJobs.SET_LABEL))
                .inNamespace(NAMESPACE)
                .create();
    }
}
