package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Tests correcting mistakes in a set, against a real API server. The test acts as the PVC controllers.
final class CorrectionsIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();

    @TempDir
    private Path directory;

    @Test
    void spec_corrections_are_applied_to_a_replica_set_whose_pod_never_ran() throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(client, "never-ran", directory)) {
            here.kubelet().close();
            here.set()
                    .create("{replicas: 1, auth: {secretRef: {name: typo}},"
                            + " persistence: {enabled: true, size: 100Gi, storageClassName: fats}}");
            await().atMost(TIMEOUT).until(() -> here.pods().size() == 1);

            here.set().patch("{persistence: {size: 1Gi, storageClassName: fast}}");
            finishDeletion(pvc(here));
            await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
                assertThat(pvc(here).require().getSpec().getStorageClassName()).isEqualTo("fast");
                assertThat(request(here)).isEqualTo(new Quantity("1Gi"));
            });

            here.set().patch("{auth: null}");
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(volumes(here)).contains("cache-auth").doesNotContain("typo"));

            here.set().patch("{persistence: null}");
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(volumes(here)).contains("cache-auth").doesNotContain("data-cache-0"));
            finishDeletion(pvc(here));
        }
    }

    @Test
    void a_pvc_deleted_after_its_new_pod_exists_is_recreated() throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(client, "pvc-deleted", directory)) {
            here.kubelet().close();
            here.set().create("{replicas: 1, persistence: {enabled: true, size: 1Gi}}");
            await().atMost(TIMEOUT).until(() -> here.pods().size() == 1);
            List<String> oldPods = here.podUids();

            pvc(here).delete();
            client.resource(here.pods().getFirst()).delete();
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(here.podUids()).hasSize(1).isNotEqualTo(oldPods));
            finishDeletion(pvc(here));

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(pvc(here).get()).isNotNull().matches(pvc -> !pvc.isMarkedForDeletion());
                assertThat(here.eventMessages("VolumeRecreated")).isNotEmpty();
            });
        }
    }

    @Test
    void a_running_set_keeps_its_data_through_a_reverted_pvc_expansion_and_a_restart() throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(client, "restarted", directory)) {
            here.set().create("{replicas: 2, persistence: {enabled: true, size: 1Gi}}");
            here.set().awaitRunning();
            assertThat(here.call(here.set().master(), "SET", "kept", "yes")).isEqualTo("OK");

            takeBackARefusedExpansion(here);
            configureWithoutQuotes(here);
            restart(here);

            assertThat(here.call(here.set().master(), "GET", "kept")).isEqualTo("yes");
        }
    }

    @Test
    void the_only_pod_is_kept_while_its_data_would_not_fit_or_its_pvc_is_being_deleted() throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(client, "data-at-risk", directory)) {
            here.set()
                    .create(
                            "{replicas: 1, persistence: {enabled: true, size: 1Gi}, resources: {limits: {memory: 1Gi}}}");
            here.set().awaitRunning();
            for (int key = 0; key < 8; key++) {
                assertThat(here.call("cache-0", "SETRANGE", "key" + key, "16000000", "x"))
                        .isEqualTo("16000001");
            }

            assertHalts(here, "{resources: {limits: {memory: 256Mi}}}", "limit of 256Mi holds 112 MiB");

            StatusPatches.bind(pvc(here));
            pvc(here).delete();
            awaitStorage(here, ConditionStatus.FALSE);
            assertHalts(here, "{resources: {limits: {memory: 512Mi}}}", "the PVC of cache-0 is being deleted");
            assertThat(here.call("cache-0", "DBSIZE")).isEqualTo("8");
        }
    }

    private static void assertHalts(OperatedNamespace here, String patch, String cause) {
        List<String> pods = here.podUids();
        here.set().patch(patch);
        await().atMost(TIMEOUT)
                .failFast("the pod was replaced", () -> !here.podUids().equals(pods))
                .untilAsserted(() -> assertThat(here.set().status().problem(ConditionType.STALLED))
                        .hasValueSatisfying(
                                stalled -> assertThat(stalled.message()).contains(cause)));
    }

    private void takeBackARefusedExpansion(OperatedNamespace here) {
        StatusPatches.bind(pvc(here));
        here.set().patch("{persistence: {size: 100Gi}}");
        awaitStorage(here, ConditionStatus.FALSE);

        here.set().patch("{persistence: {size: 1Gi}}");

        awaitStorage(here, ConditionStatus.TRUE);
        assertThat(request(here)).isEqualTo(new Quantity("1Gi"));
    }

    private static void configureWithoutQuotes(OperatedNamespace here) {
        here.set().patch("{config: {timeout: 300, lazyfree-lazy-expire: true, maxmemory: 20Mi}}");

        await().atMost(TIMEOUT).untilAsserted(() -> {
            String master = here.set().master();
            assertThat(here.call(master, "CONFIG", "GET", "timeout")).contains("300");
            assertThat(here.call(master, "CONFIG", "GET", "lazyfree-lazy-expire"))
                    .contains("yes");
            assertThat(here.call(master, "CONFIG", "GET", "maxmemory")).contains("20971520");
        });
    }

    private void restart(OperatedNamespace here) throws IOException {
        List<String> oldPods = here.podUids();

        Kubectl.Result result = kubectl(here.set().namespace()).run("restart", "cache", "--timeout", "180");

        assertThat(result.printed()).contains("cache is restarted");
        List<String> newPods = here.podUids();
        assertThat(newPods).hasSize(2).doesNotContainAnyElementsOf(oldPods);

        // The label shows that the operator has seen the pods since the annotation was removed.
        here.set().annotate("restart", null);
        here.set().patch("{podLabels: {seen: since}}");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(here.pods())
                        .allSatisfy(
                                pod -> assertThat(pod.getMetadata().getLabels()).containsKey("seen")));
        here.set().awaitRunning();
        assertThat(here.podUids()).isEqualTo(newPods);
    }

    private Kubectl kubectl(String namespace) throws IOException {
        return Kubectl.of(client.getConfiguration(), namespace, directory);
    }

    private static void awaitStorage(OperatedNamespace here, ConditionStatus status) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(here.set().status().conditions())
                        .anyMatch(condition ->
                                condition.type() == ConditionType.STORAGE_READY && condition.status() == status));
    }

    /// Removes the finalizer, as Kubernetes does once no scheduled pod uses the PVC.
    private static void finishDeletion(Resource<PersistentVolumeClaim> pvc) {
        await().atMost(TIMEOUT).until(() -> pvc.require().isMarkedForDeletion());
        pvc.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
    }

    private String volumes(OperatedNamespace here) {
        return client.getKubernetesSerialization()
                .asJson(here.pods().stream()
                        .map(pod -> pod.getSpec().getVolumes())
                        .toList());
    }

    private @Nullable Quantity request(OperatedNamespace here) {
        return pvc(here).require().getSpec().getResources().getRequests().get("storage");
    }

    private Resource<PersistentVolumeClaim> pvc(OperatedNamespace here) {
        return client.persistentVolumeClaims()
                .inNamespace(here.set().namespace())
                .withName("data-cache-0");
    }
}
