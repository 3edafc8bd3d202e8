package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.VoterStatus;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/// Sets that keep their data on volumes.
final class PersistentE2E {
    @RegisterExtension
    static final KubernetesCluster CLUSTER = KubernetesCluster.withShortLivedNodes();

    private static final String VOLUMES = "persistence: {enabled: true, size: 100Mi}";

    @AfterEach
    void deleteSets() throws IOException, InterruptedException {
        CLUSTER.kubectl("delete", "rrs", "--all", "--wait=false");
    }

    @Test
    void a_deleted_pod_returns_on_its_pvc_and_stays_a_voter() throws IOException, InterruptedException {
        UserSet set = CLUSTER.set("books")
                .apply("{replicas: 3, durability: Quorum, " + VOLUMES + "}")
                .awaitRunning(3);
        Set<VoterStatus> voters = voters(set);

        String master = set.master();
        String pod = set.podUid(master);

        CLUSTER.kubectl("delete", "pod", master, "--wait=false");
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(set.podUids()).hasSize(3).doesNotContain(pod));
        set.awaitRunning(3);

        assertThat(voters(set)).isEqualTo(voters);
    }

    @Test
    void data_survives_the_deletion_of_all_pods_together() throws IOException, InterruptedException {
        UserSet set =
                CLUSTER.set("vault").apply("{replicas: 3, " + VOLUMES + "}").awaitRunning(3);
        try (Jedis master = set.connect()) {
            master.set("kept", "yes");
            master.save();
        }

        List<String> before = set.podUids();
        // Do not let kubectl wait: it can hang on a pod that is recreated immediately.
        CLUSTER.kubectl("delete", "pod", "--selector", "redisreplicaset.io/set=vault", "--wait=false");
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(set.podUids()).doesNotContainAnyElementsOf(before));
        set.awaitRunning(3);

        try (Jedis master = set.connect()) {
            assertThat(master.get("kept")).isEqualTo("yes");
        }
    }

    @Test
    void a_deleted_and_recreated_set_keeps_its_data() throws IOException, InterruptedException {
        String spec = "{replicas: 3, durability: Quorum, " + VOLUMES + "}";
        UserSet set = CLUSTER.set("ledger").apply(spec).awaitRunning(3);
        try (Jedis master = set.connect()) {
            master.set("kept", "yes");
        }

        CLUSTER.kubectl("delete", "rrs", "ledger", "--wait");
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(set.podUids()).isEmpty());
        set.apply(spec).awaitRunning(3);

        try (Jedis master = set.connect()) {
            assertThat(master.get("kept")).isEqualTo("yes");
        }
        set.awaitReasons("VolumesInherited");
    }

    @Test
    void a_hibernated_set_has_no_pods_and_wakes_up_with_its_data() throws IOException, InterruptedException {
        UserSet set = CLUSTER.set("sleeper")
                .apply("{replicas: 3, durability: Quorum, " + VOLUMES + "}")
                .awaitRunning(3);
        Set<VoterStatus> voters = voters(set);
        try (Jedis master = set.connect()) {
            master.set("kept", "yes");
        }

        set.patch("{\"hibernated\":true}");
        await().atMost(UserSet.TIMEOUT).untilAsserted(() -> {
            assertThat(set.status().phase()).isEqualTo(Phase.HIBERNATED);
            assertThat(set.pods()).isEmpty();
        });
        set.patch("{\"hibernated\":false}").awaitRunning(3);

        try (Jedis master = set.connect()) {
            assertThat(master.get("kept")).isEqualTo("yes");
        }
        assertThat(voters(set)).isEqualTo(voters);
        assertThat(set.status().lastDataLoss()).isNull();
    }

    @Test
    void pvcs_are_retained_unless_the_reclaim_policy_is_delete() throws IOException, InterruptedException {
        UserSet kept = CLUSTER.set("kept").apply("{replicas: 1, " + VOLUMES + "}");
        UserSet gone = CLUSTER.set("gone")
                .apply("{replicas: 1, persistence: {enabled: true, size: 100Mi, reclaimPolicy: Delete}}");
        kept.awaitRunning(1);
        gone.awaitRunning(1);

        CLUSTER.kubectl("delete", "rrs", "kept", "gone");

        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(pvcNames()).contains("data-kept-0").doesNotContain("data-gone-0"));
    }

    private static Set<VoterStatus> voters(UserSet set) {
        return Set.copyOf(Objects.requireNonNull(set.status().voters()).members());
    }

    private static List<String> pvcNames() {
        return CLUSTER.client().persistentVolumeClaims().inNamespace(CLUSTER.namespace()).list().getItems().stream()
                .map(PersistentVolumeClaim::getMetadata)
                .map(metadata -> metadata.getName())
                .toList();
    }
}
