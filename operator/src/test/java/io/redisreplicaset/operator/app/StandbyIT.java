package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redisreplicaset.operator.ApiServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// A standby operator against a real API server and real data nodes. Where the test plays the leader, its lease lasts
/// an hour, so no test passes by waiting for the lease to expire.
final class StandbyIT {
    private static final String LEASE = "lease";
    private static final int HOUR_SECONDS = 3_600;

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();

    @TempDir
    private Path disks;

    @Test
    void the_standby_operator_runs_the_failover_when_the_leader_and_the_master_both_die() throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(client, "silent", disks)) {
            runSetOfAnotherLeader(here);
            try (OperatorProcess standby = start(here, "standby", ClusterClient.open(client.getConfiguration()))) {
                awaitWatching(standby);

                here.failOver();

                assertThat(holder(here)).isEqualTo("standby");
            }
        }
    }

    /// The leader is cut off from the data nodes, or stuck.
    @Test
    void standby_operator_writes_nothing_until_the_leader_misses_a_due_failover() throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(client, "stuck", disks);
                var renewals = Executors.newSingleThreadScheduledExecutor()) {
            runSetOfAnotherLeader(here);
            var _ = renewals.scheduleWithFixedDelay(() -> renew(here), 0, 200, TimeUnit.MILLISECONDS);
            here.set().patch("{podLabels: {written: by-a-leader}}");
            Map<String, String> before = here.set().versions();
            try (OperatorProcess standby = start(here, "standby", ClusterClient.open(client.getConfiguration()))) {
                awaitWatching(standby);
                assertThat(here.set().versions()).isEqualTo(before);
                assertThat(metrics(standby)).contains("rrs_operator_leader 0.0").doesNotContain("set=\"cache\"");

                here.failOver();

                assertThat(holder(here)).isEqualTo("standby");
            }
        }
    }

    @Test
    void a_leader_that_loses_the_lease_stands_by_and_takes_it_back_when_it_is_released() throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(client, "handover", disks);
                ApiServerProxy path = new ApiServerProxy(client.getConfiguration())) {
            here.operator().close();
            try (OperatorProcess first = start(here, "first", path.client())) {
                here.set().create("{replicas: 3}");
                here.set().awaitRunning();
                try (OperatorProcess second = start(here, "second", ClusterClient.open(client.getConfiguration()))) {
                    awaitWatching(second);
                    path.cut();
                    here.failOver();
                    path.heal();

                    await().atMost(TIMEOUT)
                            .untilAsserted(() -> assertThat(metrics(first))
                                    .contains("rrs_operator_leader 0.0")
                                    .doesNotContain("set=\"cache\""));
                }
                here.set().patch("{podLabels: {written: by-the-first}}");

                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(here.pods())
                                .allMatch(pod -> pod.getMetadata().getLabels().containsKey("written")));
                assertThat(holder(here)).isEqualTo("first");
            }
        }
    }

    private void runSetOfAnotherLeader(OperatedNamespace here) {
        here.set().create("{replicas: 3}");
        here.set().awaitRunning();
        here.operator().close();
        ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
        client.resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withNamespace(here.set().namespace())
                        .withName(LEASE)
                        .endMetadata()
                        .withNewSpec()
                        .withHolderIdentity("leader")
                        .withLeaseDurationSeconds(HOUR_SECONDS)
                        .withAcquireTime(now)
                        .withRenewTime(now)
                        .withLeaseTransitions(0)
                        .endSpec()
                        .build())
                .create();
    }

    private void renew(OperatedNamespace here) {
        Lease held = lease(here).require();
        if (held.getSpec().getHolderIdentity().equals("leader")) {
            held.getSpec().setRenewTime(ZonedDateTime.now(ZoneOffset.UTC));
            client.resource(held).update();
        }
    }

    private Resource<Lease> lease(OperatedNamespace here) {
        return client.leases().inNamespace(here.set().namespace()).withName(LEASE);
    }

    private String holder(OperatedNamespace here) {
        return lease(here).require().getSpec().getHolderIdentity();
    }

    private static OperatorProcess start(OperatedNamespace here, String pod, KubernetesClient own) throws IOException {
        String namespace = here.set().namespace();
        OperatorProcess operator = new OperatorProcess(
                new OperatorSettings(Set.of(namespace), "node:1", "operator:1", true, LEASE, namespace, 0), own, pod);
        operator.start();
        return operator;
    }

    /// Waits until the operator has had several probe replies from each data node.
    private static void awaitWatching(OperatorProcess operator) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(300))
                .until(() -> metrics(operator)
                        .lines()
                        .filter(line ->
                                line.startsWith("rrs_operator_node_probe_duration_seconds_count{outcome=\"answered\""))
                        .anyMatch(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))) >= 9));
    }

    private static String metrics(OperatorProcess operator) throws IOException {
        return OperatorHttp.get(operator, "/metrics");
    }
}
