package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Tests the defaults of a set without `spec.resources`, with a real API server and real data nodes.
final class DefaultResourcesIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @Test
    void a_new_set_gets_default_resource_requests_and_a_maxmemory_that_spec_config_can_raise(@TempDir Path disks)
            throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "defaulted", disks)) {
            here.set().create("{replicas: 1}");
            here.set().awaitRunning();
            List<String> uids = here.podUids();

            assertThat(requests(here))
                    .isEqualTo(Map.of(
                            "cpu",
                            new Quantity("100m"),
                            "memory",
                            new Quantity("512Mi"),
                            "ephemeral-storage",
                            new Quantity("1536Mi")));
            assertThat(here.call("cache-0", "INFO", "memory")).contains("maxmemory:" + (256 << 20));
            assertThat(here.eventMessages("ResourcesMissing")).isEmpty();

            here.set().patch("{config: {maxmemory: 300mb}}");
            await().atMost(OperatedSet.TIMEOUT)
                    .until(() -> here.call("cache-0", "INFO", "memory").contains("maxmemory:" + (300 << 20)));
            assertThat(here.podUids()).isEqualTo(uids);
        }
    }

    @Test
    void a_set_that_starts_with_data_gets_only_the_cpu_request(@TempDir Path disks) throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "importing", disks)) {
            int unusedPort = FreePorts.findConsecutive(1);
            here.set().create("{replicas: 1, source: {host: 127.0.0.1, port: " + unusedPort + "}}");
            await().atMost(OperatedSet.TIMEOUT).until(() -> !here.pods().isEmpty());

            assertThat(requests(here))
                    .containsEntry("cpu", new Quantity("100m"))
                    .doesNotContainKey("memory");
            assertThat(arguments(here)).doesNotContain("--maxmemory");
        }
    }

    @Test
    void a_set_whose_first_pod_was_refused_keeps_its_default_memory_when_its_spec_is_corrected(@TempDir Path disks)
            throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "corrected", disks)) {
            here.set()
                    .create(
                            "{replicas: 1, persistence: {enabled: true, size: 1Gi}, podTemplate: {priorityClassName: missing}}");
            await().atMost(OperatedSet.TIMEOUT).until(() -> here.set().reasons().contains("ReconcileFailed"));

            here.set().patch("{podTemplate: null}");
            await().atMost(OperatedSet.TIMEOUT).until(() -> !here.pods().isEmpty());

            assertThat(requests(here)).containsKeys("cpu", "memory");
        }
    }

    @Test
    void limit_range_defaults_override_operator_defaults_and_cap_dir_max_size(@TempDir Path disks) throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "limit-range", disks)) {
            createLimitRange(here, "memory: 256Mi, ephemeral-storage: 100Mi");

            here.set().create("{replicas: 1, config: {maxmemory: 20mb}}");
            here.set().awaitRunning();

            assertThat(requests(here))
                    .isEqualTo(Map.of(
                            "cpu",
                            new Quantity("100m"),
                            "memory",
                            new Quantity("256Mi"),
                            "ephemeral-storage",
                            new Quantity("100Mi")));
            await().atMost(OperatedSet.TIMEOUT)
                    .untilAsserted(() -> assertThat(here.eventMessages("EphemeralStorageLow"))
                            .singleElement()
                            .asString()
                            .contains("need 40 MiB", "leaves 36 MiB"));
            assertThat(here.eventMessages("StorageRequestOmitted")).isEmpty();
            await().atMost(OperatedSet.TIMEOUT).untilAsserted(() -> {
                assertThat(here.call("cache-0", "CONFIG", "GET", "dir-max-size"))
                        .contains(String.valueOf(36 << 20));
            });
        }
    }

    @Test
    void removing_spec_resources_emits_a_warning_and_adds_no_default_requests_or_maxmemory(@TempDir Path disks)
            throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "undefaulted", disks)) {
            here.set()
                    .create("{replicas: 1, persistence: {enabled: true, size: 1Gi}, resources: {requests: {cpu: 1}}}");
            here.set().awaitRunning();
            List<String> uids = here.podUids();

            here.set().patch("{resources: null}");
            await().atMost(OperatedSet.TIMEOUT)
                    .untilAsserted(() -> assertThat(here.podUids()).hasSize(1).isNotEqualTo(uids));
            here.set().awaitRunning();

            assertThat(requests(here)).isEmpty();
            assertThat(arguments(here)).doesNotContain("--maxmemory");
            await().atMost(OperatedSet.TIMEOUT)
                    .until(() -> !here.eventMessages("ResourcesMissing").isEmpty());
        }
    }

    @Test
    void a_limit_range_added_later_is_reported_and_its_defaults_do_not_prevent_a_resize(@TempDir Path disks)
            throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "late-limit-range", disks)) {
            here.set().create("{replicas: 1}");
            here.set().awaitRunning();

            createLimitRange(here, "cpu: 500m, memory: 384Mi");
            SERVER.client().resource(here.pods().getFirst()).delete();
            await().atMost(OperatedSet.TIMEOUT)
                    .untilAsserted(() -> assertThat(here.set().status().conditions())
                            .anySatisfy(condition ->
                                    assertThat(condition.message()).contains("384Mi", "LimitRange", "spec.resources")));

            here.set().patch("{resources: {limits: {memory: 600Mi}}}");
            await().atMost(OperatedSet.TIMEOUT).until(() -> !here.pods().isEmpty());
            here.set().awaitRunning();
            List<String> uids = here.podUids();

            here.set().patch("{resources: {limits: {memory: 640Mi}}}");
            await().atMost(OperatedSet.TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(here.set().reasons()).containsAnyOf("NodeResized", "RestartRequired"));
            assertThat(here.eventMessages("RestartRequired")).isEmpty();
            assertThat(requests(here))
                    .isEqualTo(Map.of(
                            "cpu",
                            new Quantity("500m"),
                            "memory",
                            new Quantity("640Mi"),
                            "ephemeral-storage",
                            new Quantity("1536Mi")));
            assertThat(here.podUids()).isEqualTo(uids);
        }
    }

    @Test
    void the_ephemeral_storage_request_is_omitted_if_it_prevents_the_pod_from_running(@TempDir Path disks)
            throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "no-storage", disks)) {
            // Without a kubelet the pods stay pending.
            here.kubelet().close();
            here.set().create("{replicas: 1, resources: {limits: {memory: 1Gi}}}");
            awaitStorageRequest(here, new Quantity("2564Mi"));

            SERVER.client()
                    .resource(here.pods().getFirst())
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), """
                    {"status": {"conditions": [{"type": "PodScheduled", "status": "False",
                      "message": "0/1 nodes are available: 1 Insufficient ephemeral-storage."}]}}""");
            awaitStorageRequest(here, null);

            createLimitRange(here, "ephemeral-storage: 1Gi");
            SERVER.client().resource(here.pods().getFirst()).delete();
            awaitStorageRequest(here, new Quantity("1Gi"));
            await().atMost(OperatedSet.TIMEOUT)
                    .untilAsserted(() -> assertThat(here.eventMessages("StorageRequestOmitted"))
                            .anyMatch(message -> message.contains("2564Mi")));
        }
    }

    private static void awaitStorageRequest(OperatedNamespace here, @Nullable Quantity size) {
        await().atMost(OperatedSet.TIMEOUT)
                .untilAsserted(() -> assertThat(here.pods())
                        .map(pod -> pod.getSpec().getContainers().getFirst().getResources())
                        .singleElement()
                        .satisfies(
                                resources -> assertThat(resources.getRequests().get("ephemeral-storage"))
                                        .isEqualTo(size)));
    }

    private static void createLimitRange(OperatedNamespace here, String defaults) {
        SERVER.client()
                .resource("""
                apiVersion: v1
                kind: LimitRange
                metadata: {name: small, namespace: %s}
                spec: {limits: [{type: Container, default: {%s}}]}
                """.formatted(here.set().namespace(), defaults))
                .create();
    }

    private static Map<String, Quantity> requests(OperatedNamespace here) {
        return here.pods()
                .getFirst()
                .getSpec()
                .getContainers()
                .getFirst()
                .getResources()
                .getRequests();
    }

    private static List<String> arguments(OperatedNamespace here) {
        return here.pods().getFirst().getSpec().getContainers().getFirst().getArgs();
    }
}
