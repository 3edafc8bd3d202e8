package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.RealNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Tests the real client, informers and operator framework during an API server outage. The simulation's
/// `EveryStepSimTest` covers an outage at each step of a plan. Use `-Doutage.seconds=60` for a long outage.
final class ApiOutageIT {
    private static final String NAMESPACE = "outage";
    private static final Pattern PROMISED_EPOCH = Pattern.compile("(?m)^rrs_node_promised_epoch\\S* (\\d+)");
    private static final Duration OUTAGE = Duration.ofSeconds(Long.getLong("outage.seconds", 2));

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @TempDir
    private Path disks;

    @Test
    void changes_during_an_outage_are_reconciled_without_a_watch_event() throws IOException {
        KubernetesClient client = SERVER.client();
        CommittedCrd.apply(client, CommittedCrd.read());
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        OperatedSet set = new OperatedSet(client, NAMESPACE);
        var readers = client.services().inNamespace(NAMESPACE).withName("cache-ro");
        var settings = new OperatorSettings(Set.of(NAMESPACE), "node:1", "operator:1", false, "lease", NAMESPACE, 0);

        try (FakeKubelet kubelet = new FakeKubelet(client, NAMESPACE, RealNode.PROGRAM, disks);
                ApiServerProxy path = new ApiServerProxy(client.getConfiguration());
                OperatorProcess operator = new OperatorProcess(settings, path.client(), "operator")) {
            operator.start();
            set.create("{replicas: 3}");
            set.awaitRunning();

            path.cut();
            String master = set.master();
            kubelet.kill(master);
            readers.delete();
            set.patch("{podLabels: {written: meanwhile}}");
            await("the operator tries to update the set").atMost(TIMEOUT).until(() -> path.refusedSetRequests() > 0);
            long storedEpoch = set.status().epoch();
            await("no replica is fenced with an epoch that the operator could not store")
                    .during(OUTAGE)
                    .atMost(OUTAGE.plus(TIMEOUT))
                    .untilAsserted(
                            () -> assertThat(highestPromiseExcept(master)).isBetween(1L, storedEpoch));
            path.heal();

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(set.master()).isNotEqualTo(master);
                assertThat(set.roles()).containsEntry(set.master(), "master").containsEntry(master, "replica");
                assertThat(highestPromiseExcept(master)).isGreaterThan(storedEpoch);
                assertThat(readers.get()).isNotNull();
                assertThat(client.pods()
                                .inNamespace(NAMESPACE)
                                .withLabel("written")
                                .list()
                                .getItems())
                        .hasSize(3);
                assertThat(path.hasExpired()).isFalse();
            });
            set.awaitRunning();
        }
    }

    /// Asks the data nodes themselves, because the status cannot change during an outage.
    private static long highestPromiseExcept(String killed) throws IOException {
        long highest = 0;
        for (Pod pod : SERVER.client().pods().inNamespace(NAMESPACE).list().getItems()) {
            if (!pod.getMetadata().getName().equals(killed)) {
                URI metrics = URI.create("http://" + pod.getStatus().getPodIP() + ":9121/metrics");
                try (InputStream body = metrics.toURL().openStream()) {
                    Matcher promise = PROMISED_EPOCH.matcher(new String(body.readAllBytes(), StandardCharsets.UTF_8));
                    assertThat(promise.find())
                            .as("%s at %s", PROMISED_EPOCH, metrics)
                            .isTrue();
                    highest = Math.max(highest, Long.parseLong(promise.group(1)));
                }
            }
        }
        return highest;
    }

    @Test
    void the_operator_is_ready_while_a_watch_reconnects_but_not_if_it_stays_down() throws IOException {
        KubernetesClient client = SERVER.client();
        CommittedCrd.apply(client, CommittedCrd.read());
        var settings = new OperatorSettings(Set.of("default"), "node:1", "operator:1", false, "lease", "default", 0);
        try (ApiServerProxy path = new ApiServerProxy(client.getConfiguration());
                OperatorProcess operator = new OperatorProcess(settings, path.client(), "operator")) {
            operator.start();

            path.cut();
            await("a watch tries to reconnect").atMost(TIMEOUT).until(path::hasRefusedInformer);

            assertThat(OperatorHttp.get(operator, "/readyz")).isEqualTo("ok\n");
            await().atMost(TIMEOUT)
                    .until(() -> OperatorHttp.get(operator, "/readyz"), body -> body.startsWith("not watching: "));
            path.heal();
            await().atMost(TIMEOUT).until(() -> OperatorHttp.get(operator, "/readyz"), "ok\n"::equals);
        }
    }

    @Test
    void the_operator_recovers_from_api_server_outages_at_startup_and_while_it_is_leader() throws IOException {
        KubernetesClient client = SERVER.client();
        var settings = new OperatorSettings(Set.of("waiting"), "node:1", "operator:1", true, "lease", "waiting", 0);
        try (OperatedNamespace here = OperatedNamespace.open(client, "waiting", disks);
                ApiServerProxy path = new ApiServerProxy(client.getConfiguration());
                OperatorProcess operator = new OperatorProcess(settings, path.client(), "operator")) {
            here.operator().close();
            here.set().create("{replicas: 3}");
            path.cut();
            Thread.startVirtualThread(operator::start);
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(OperatorHttp.get(operator, "/readyz")).startsWith("waiting for the API server"));
            path.heal();
            here.set().awaitRunning();

            path.cut();
            String master = here.set().master();
            here.kubelet().kill(master);
            await().atMost(TIMEOUT)
                    .until(() -> OperatorHttp.get(operator, "/metrics").contains("rrs_operator_leader 0.0"));
            path.heal();

            await().atMost(TIMEOUT)
                    .until(() -> !master.equals(here.set().status().master()));
        }
    }
}
