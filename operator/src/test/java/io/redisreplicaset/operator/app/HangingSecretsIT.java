package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.desired.Names;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// A dead master is replaced while requests for Secrets never return. Real API server, real data nodes.
final class HangingSecretsIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();

    @TempDir
    private Path disks;

    @Test
    void failover_succeeds_while_api_requests_for_secrets_hang() throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(client, "hanging", disks);
                ApiServerProxy path = new ApiServerProxy(client.getConfiguration());
                OperatorProcess operator = replaceOperator(here, path)) {
            operator.start();
            here.set().create("{replicas: 3}");
            here.set().awaitRunning();

            path.hang(uri -> uri.contains("/secrets"));
            here.set().patch("{config: {maxmemory-policy: allkeys-lru}}");
            await().atMost(TIMEOUT).until(() -> path.hangingRequests() > 0);

            here.failOver();
        }
    }

    @Test
    void a_restarted_operator_fails_over_if_only_the_internal_password_and_tls_secrets_are_readable()
            throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(client, "hanging-at-start", disks);
                ApiServerProxy path = new ApiServerProxy(client.getConfiguration())) {
            OperatedSet set = here.set();
            set.create("{replicas: 3, tls: {}}");
            set.awaitRunning();
            String master = set.master();
            path.hang(uri -> uri.contains("/secrets")
                    && !uri.endsWith("/" + Names.internalSecret("cache"))
                    && !uri.endsWith("/" + Names.nodesTlsSecret("cache")));

            try (OperatorProcess operator = replaceOperator(here, path)) {
                here.kubelet().kill(master);
                operator.start();

                await().atMost(TIMEOUT).untilAsserted(() -> {
                    assertThat(set.master()).isNotEqualTo(master);
                    assertThat(set.masterEndpoint()).isEqualTo(set.master());
                });
                assertThat(path.hangingRequests()).isPositive();
            }
        }
    }

    private static OperatorProcess replaceOperator(OperatedNamespace here, ApiServerProxy path) throws IOException {
        here.operator().close();
        String namespace = here.set().namespace();
        return new OperatorProcess(
                new OperatorSettings(Set.of(namespace), "node:1", "operator:1", false, "lease", namespace, 0),
                path.client(),
                "next");
    }
}
