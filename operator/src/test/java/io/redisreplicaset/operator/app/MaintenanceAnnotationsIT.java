package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.ApiServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Applies the annotations from `maintenance.md` to a running set. Uses a real API server and real data nodes.
final class MaintenanceAnnotationsIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @Test
    void a_supervised_update_waits_until_no_node_is_fenced_and_the_master_update_is_approved(@TempDir Path disks)
            throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "supervised", disks)) {
            OperatedSet set = here.set();
            set.create("{replicas: 2, update: {master: Supervised}, persistence: {enabled: true, size: 1Gi}}");
            set.awaitRunning();
            List<String> pods = here.podUids();
            String fenced = set.master();
            assertThat(here.call(fenced, "SET", "key", "kept")).isEqualTo("OK");

            set.annotate("fenced-nodes", fenced);
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(set.status().phaseReason()).contains(fenced + " is fenced");
                assertThat(set.roles()).containsEntry(fenced, "fenced").containsValue("master");
                assertThat(set.masterEndpoint()).isEqualTo(set.master()).isNotEqualTo(fenced);
            });
            String master = set.master();

            // An approval that is left from an earlier update.
            set.annotate("approve-master-update", set.status().revision());
            set.patch("{image: 'node:2'}");
            await().atMost(TIMEOUT).until(() -> set.reasons().contains("MasterUpdateWaiting"));
            assertThat(here.podUids()).isEqualTo(pods);

            set.annotate("fenced-nodes", null);
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(set.status().updatedReplicas()).isEqualTo(1);
                assertThat(set.status().readyReplicas()).isEqualTo(2);
                assertThat(set.roles()).containsEntry(fenced, "replica");
            });
            assertThat(set.master()).isEqualTo(master);

            set.annotate("approve-master-update", set.status().revision());
            await().atMost(TIMEOUT).until(() -> set.reasons().contains("RollingUpdateCompleted"));
            assertThat(here.podUids()).hasSize(2).doesNotContainAnyElementsOf(pods);
            assertThat(here.call(set.master(), "GET", "key")).isEqualTo("kept");

            set.awaitRunning();
            set.assertNoWarnings();
            new VerifyChecks(here, disks).findOneChangedValue();
        }
    }
}
