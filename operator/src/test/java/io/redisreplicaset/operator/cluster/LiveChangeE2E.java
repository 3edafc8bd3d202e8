package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/// Live changes that need a real kubelet: a pod is resized in place, and a restarted container keeps the changes.
final class LiveChangeE2E {
    @RegisterExtension
    static final KubernetesCluster CLUSTER = new KubernetesCluster();

    private final UserSet set = CLUSTER.set("tuned");

    @Test
    void resource_config_and_password_changes_apply_in_place_and_survive_a_container_restart()
            throws IOException, InterruptedException {
        set.apply("{replicas: 1, terminationGracePeriodSeconds: 2, resources: {limits: {memory: 400Mi}}}")
                .awaitRunning(1);
        List<String> pods = set.podUids();

        CLUSTER.kubectl("patch", "secret", "tuned-auth", "--patch", "{\"stringData\": {\"password\": \"second\"}}");
        set.patch("{\"config\": {\"hz\": \"20\"}, \"resources\": {\"limits\": {\"memory\": \"480Mi\"}}}");

        awaitTheSettingByTheNewPassword();
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(container().getResources().getLimits())
                        .containsEntry("memory", new Quantity("480Mi")));
        assertThat(container().getRestartCount()).isZero();
        // ConfigApplied proves that the data node could write its profile copy despite a read-only root filesystem.
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(set.status().conditions())
                        .anyMatch(each ->
                                each.type() == ConditionType.CONFIG_APPLIED && each.status() == ConditionStatus.TRUE));

        CLUSTER.signal(CLUSTER.namespace(), "tuned-0", "KILL");

        await().atMost(UserSet.TIMEOUT).until(() -> container().getRestartCount() > 0);
        awaitTheSettingByTheNewPassword();
        assertThat(set.podUids()).isEqualTo(pods);
    }

    private void awaitTheSettingByTheNewPassword() {
        await().atMost(UserSet.TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            try (Jedis master = set.connect()) {
                assertThat(master.configGet("hz")).containsEntry("hz", "20");
            }
        });
    }

    private ContainerStatus container() {
        return set.pods().getFirst().getStatus().getContainerStatuses().getFirst();
    }
}
