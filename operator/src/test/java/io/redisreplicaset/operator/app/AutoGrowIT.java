package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.local.FullDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Tests volume auto-grow end to end: a real file system fills, a real node reports it, and the PVC in a real API
/// server is expanded.
final class AutoGrowIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();

    @Test
    void a_nearly_full_pvc_emits_disk_filling_and_is_expanded_by_50_percent(@TempDir Path disks) throws IOException {
        client.resource("""
                ---
                {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: filling},
                 provisioner: example.com/none, allowVolumeExpansion: true}
                """).create();
        try (FullDisk _ = FullDisk.at(disks.resolve("cache-0"));
                OperatedNamespace here = OperatedNamespace.open(client, "filling", disks)) {
            here.set()
                    .create("{replicas: 1, persistence:"
                            + " {enabled: true, size: 8Mi, storageClassName: filling, autoGrow: {maxSize: 1Gi}}}");
            here.set().awaitRunning();
            StatusPatches.bind(pvc());
            assertThat(here.eventMessages("DiskFilling")).isEmpty();

            Files.write(disks.resolve("cache-0/ballast"), new byte[7 << 20]);

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(pvc().require().getSpec().getResources().getRequests())
                        .containsEntry("storage", new Quantity("12Mi"));
                assertThat(here.eventMessages("DiskFilling")).containsExactly("85 % full or more: data-cache-0");
                assertThat(here.call("cache-0", "CONFIG", "GET", "dir-max-size"))
                        .contains(String.valueOf(12 << 20));
            });
        }
    }

    private Resource<PersistentVolumeClaim> pvc() {
        return client.persistentVolumeClaims().inNamespace("filling").withName("data-cache-0");
    }
}
