package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import redis.clients.jedis.Jedis;

/// Follows a new user's path from creating the first set to deleting it.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Isolated("measures the idle operator")
final class InstallE2E {
    private static final Duration IDLE = Duration.ofSeconds(5);

    @RegisterExtension
    static final KubernetesCluster CLUSTER = new KubernetesCluster();

    private final UserSet set = CLUSTER.set("cache");

    @Test
    @Order(1)
    void the_sample_becomes_a_running_set() throws IOException, InterruptedException {
        CLUSTER.kubectl("apply", "--filename", "config/samples/cache.yaml");

        set.awaitRunning(3);

        set.awaitReasons("NodeCreated", "MasterElected");
    }

    @Test
    @Order(2)
    void kubectl_get_shows_the_printer_columns() throws IOException, InterruptedException {
        List<String> rows =
                CLUSTER.kubectl("get", "rrs", "--output", "wide").lines().toList();

        assertThat(words(rows.getFirst()))
                .containsExactly(
                        "NAME",
                        "REPLICAS",
                        "READY",
                        "MASTER",
                        "PHASE",
                        "AGE",
                        "EPOCH",
                        "DURABILITY",
                        "TOPOLOGY",
                        "LAST-FAILOVER",
                        "SOURCE",
                        "SOURCE-LAG");
        assertThat(words(rows.get(1)))
                .startsWith("cache", "3", "3", set.master(), "Running")
                .contains("Async", "Star");
    }

    @Test
    @Order(3)
    void describe_shows_events_and_never_the_password() throws IOException, InterruptedException {
        String described = CLUSTER.kubectl("describe", "rrs", "cache");

        assertThat(described)
                .contains(
                        "MasterElected",
                        "redisreplicaset-operator",
                        set.master() + " is master of epoch " + set.status().masterEpoch())
                .doesNotContain(set.password());
        assertThat(CLUSTER.operator().log()).doesNotContain(set.password());
    }

    @Test
    @Order(4)
    void the_services_route_to_the_master_and_to_the_replicas() {
        try (Jedis master = set.connect()) {
            assertThat(master.set("hello", "world")).isEqualTo("OK");
            assertThat(master.info("replication")).contains("role:master", "connected_slaves:2");
        }
        await().atMost(UserSet.TIMEOUT).untilAsserted(() -> {
            assertServiceEndpoints();
            assertThat(set.endpoints("-nodes")).containsExactlyInAnyOrder("cache-0", "cache-1", "cache-2");
            assertThat(set.endpoints("-sentinel")).containsExactlyInAnyOrder("cache-0", "cache-1", "cache-2");
        });
    }

    @Test
    @Order(5)
    void changed_or_deleted_child_objects_are_restored() throws IOException, InterruptedException {
        String deleted = service("cache").getMetadata().getUid();
        CLUSTER.kubectl("delete", "service", "cache");
        CLUSTER.kubectl("delete", "endpointslice", "cache-master");
        CLUSTER.kubectl("patch", "service", "cache-ro", "--type", "merge", "--patch", """
                {"spec": {"selector": {"redisreplicaset.io/role": "master"}}}""");

        // Check the Services first, because the endpoints briefly keep their old values.
        await().atMost(UserSet.TIMEOUT).untilAsserted(() -> {
            assertThat(service("cache")).isNotNull();
            assertThat(service("cache").getMetadata().getUid()).isNotEqualTo(deleted);
            assertThat(service("cache-ro").getSpec().getSelector()).containsEntry("redisreplicaset.io/role", "replica");
        });
        await().atMost(UserSet.TIMEOUT).untilAsserted(this::assertServiceEndpoints);
    }

    @Test
    @Order(6)
    void reconciling_an_idle_set_writes_nothing() throws IOException, InterruptedException {
        IdleWindow.awaitSilent(CLUSTER, set, IDLE);

        long megabytes = CLUSTER.operator().workingSetBytes() / 1024 / 1024;
        assertThat(megabytes).as("the limit that the chart gives it, in MiB").isBetween(1L, 256L);
    }

    @Test
    @Order(7)
    void an_invalid_spec_is_rejected_with_the_field_name() {
        assertThatThrownBy(() -> CLUSTER.set("wrong").apply("{replicas: 2, durability: Quorum}"))
                .hasMessageContaining("spec.durability")
                .hasMessageContaining("Quorum needs 3 replicas or more");
        assertThatThrownBy(() -> CLUSTER.set("wrong").apply("config: {requirepass: secret}"))
                .hasMessageContaining("spec.config");
        assertThatThrownBy(() -> set.patch("{\"bootstrap\": {\"fromBackup\": {\"name\": \"old\"}}}"))
                .hasMessageContaining("spec.bootstrap");
    }

    @Test
    @Order(8)
    void a_paused_set_is_left_alone_until_it_is_resumed() throws IOException, InterruptedException {
        set.patch("{\"paused\": true}");
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(CLUSTER.kubectl("get", "rrs", "cache")).contains("Paused"));

        CLUSTER.kubectl("delete", "pod", "cache-2", "--now");
        await().during(Duration.ofSeconds(3))
                .atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(set.pods()).hasSize(2));
        set.patch("{\"paused\": false}");

        set.awaitRunning(3);
        set.awaitReasons("Paused", "Resumed");
    }

    @Test
    @Order(9)
    void deleting_a_set_removes_all_its_objects() throws IOException, InterruptedException {
        CLUSTER.kubectl("delete", "rrs", "cache");

        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(leftovers()).isEmpty());
    }

    private static Service service(String name) {
        return CLUSTER.client()
                .services()
                .inNamespace(CLUSTER.namespace())
                .withName(name)
                .get();
    }

    private void assertServiceEndpoints() {
        String master = set.master();
        assertThat(set.readyMasterEndpoints()).containsExactly(master);
        assertThat(set.endpoints("-ro"))
                .containsExactlyInAnyOrderElementsOf(Stream.of("cache-0", "cache-1", "cache-2")
                        .filter(node -> !node.equals(master))
                        .toList());
    }

    private static List<String> words(String row) {
        return List.of(row.strip().split("\\s+", -1));
    }

    private static List<String> leftovers() {
        var client = CLUSTER.client();
        String namespace = CLUSTER.namespace();
        return Stream.of(
                        client.pods().inNamespace(namespace).list().getItems(),
                        client.services().inNamespace(namespace).list().getItems(),
                        client.secrets().inNamespace(namespace).list().getItems(),
                        client.serviceAccounts()
                                .inNamespace(namespace)
                                .withLabel("redisreplicaset.io/set")
                                .list()
                                .getItems(),
                        client.policy()
                                .v1()
                                .podDisruptionBudget()
                                .inNamespace(namespace)
                                .list()
                                .getItems(),
                        client.persistentVolumeClaims()
                                .inNamespace(namespace)
                                .list()
                                .getItems())
                .flatMap(List::stream)
                .map(HasMetadata.class::cast)
                .map(object -> object.getKind() + "/" + object.getMetadata().getName())
                .toList();
    }
}
