package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.RealNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Tests the real client, informers and operator framework during an API server outage. The simulation's
/// `EveryStepSimTest` covers an outage at each step of a plan. Use `-Doutage.seconds=60` for a long outage.
final class ApiOutageIT {
    private static final String NAMESPACE = "outage";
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
            await().during(OUTAGE).atMost(OUTAGE.plus(TIMEOUT)).until(() -> master.equals(set.master()));
            path.heal();

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(set.master()).isNotEqualTo(master);
                assertThat(set.roles()).containsEntry(set.master(), "master").containsEntry(master, "replica");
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

    @Test
    void an_operator_that_starts_during_an_outage_and_loses_its_lease_in_another_waits_for_both_to_end()
            throws IOException {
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
