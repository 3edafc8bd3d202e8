package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The operator's client against a real API server, over connections that die without a reset.
final class DeadConnectionsIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient direct = SERVER.client();

    @Test
    void a_dead_watch_is_resumed_and_an_idle_one_is_kept() throws IOException {
        try (ApiServerProxy healthy = new ApiServerProxy(direct.getConfiguration());
                ApiServerProxy dying = new ApiServerProxy(direct.getConfiguration());
                KubernetesClient idle = healthy.client();
                KubernetesClient client = dying.client();
                var _ = idle.configMaps()
                        .inNamespace("default")
                        .withName("absent")
                        .inform();
                var informer = client.configMaps().inNamespace("default").inform()) {
            int watchesBefore = healthy.watchRequests();
            dying.silence();
            dying.heal();

            create("after-the-watch-died");

            await().atMost(TIMEOUT).until(() -> informer.getStore().getByKey("default/after-the-watch-died") != null);
            assertThat(healthy.watchRequests()).isEqualTo(watchesBefore);
        }
    }

    @Test
    void api_requests_recover_after_a_pooled_connection_dies_silently() throws IOException {
        create("before-the-connection-died");
        try (ApiServerProxy path = new ApiServerProxy(direct.getConfiguration());
                KubernetesClient client = path.client()) {
            var map = client.configMaps().inNamespace("default").withName("before-the-connection-died");
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> map.get() != null);

            path.silence();
            path.heal();

            await().atMost(TIMEOUT).ignoreExceptions().until(() -> map.get() != null);
        }
    }

    private void create(String name) {
        direct.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
    }
}
