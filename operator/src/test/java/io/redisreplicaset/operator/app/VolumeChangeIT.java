package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodeVolumes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The checks that keep a set from giving up storage that it cannot replace, against a real API server.
final class VolumeChangeIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private static final String NAMESPACE = "volume-change";

    private final KubernetesClient client = SERVER.client();

    @Test
    void adding_a_volume_waits_for_quota_and_for_the_pvc_of_an_earlier_set(@TempDir Path disks) throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(client, NAMESPACE, disks)) {
            here.set().create("{replicas: 1}");
            here.set().awaitRunning();
            assertThat(here.call("cache-0", "SET", "key", "kept")).isEqualTo("OK");
            List<String> pods = here.podUids();
            HasMetadata leftover = create("""
                    {apiVersion: v1, kind: PersistentVolumeClaim,
                     metadata: {name: data-cache-0, annotations: {redisreplicaset.io/set-id: earlier},
                                labels: {redisreplicaset.io/set: cache, %s: %s}},
                     spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}""".formatted(Labels.MANAGED_BY, Labels.OPERATOR));
            HasMetadata quota = create("""
                    {apiVersion: v1, kind: ResourceQuota, metadata: {name: team}, spec: {hard: {requests.storage: 1Gi}}}""");
            // No quota controller runs, so the test sets the quota's status.
            client.resource(quota).subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), """
                    {"status": {"hard": {"requests.storage": "1Gi"}, "used": {"requests.storage": "1Gi"}}}""");

            here.set().patch("{persistence: {enabled: true, size: 1Gi, reclaimPolicy: Delete}}");
            awaitHalt(here, "PVC data-cache-0 holds the data of an earlier set");
            client.resource(leftover).patch(PatchContext.of(PatchType.JSON_MERGE), """
                    {"metadata": {"labels": {"redisreplicaset.io/replaced": "set-aside"}}}""");
            awaitHalt(here, "exceeded quota: team");
            assertThat(here.podUids()).isEqualTo(pods);

            client.resource(quota).delete();
            await().atMost(TIMEOUT.multipliedBy(2)).untilAsserted(() -> {
                assertThat(here.pods()).map(NodeVolumes::mountedBy).containsExactly(Optional.of("data-cache-0-r1"));
                assertThat(here.set().status().phase()).isEqualTo(Phase.RUNNING);
            });
            assertThat(here.call("cache-0", "GET", "key")).isEqualTo("kept");
            assertThat(client.resource(leftover).require().getMetadata().getOwnerReferences())
                    .isEmpty();
        }
    }

    private HasMetadata create(String yaml) {
        return client.resource("---\n" + yaml).inNamespace(NAMESPACE).create();
    }

    private static void awaitHalt(OperatedNamespace here, String words) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(here.eventMessages("ReconcileFailed")).anyMatch(message -> message.contains(words)));
    }
}
