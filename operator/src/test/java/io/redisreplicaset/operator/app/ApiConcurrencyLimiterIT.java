package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests the concurrency limit of the operator's API client against a server that blocks every request for a Service.
final class ApiConcurrencyLimiterIT {
    private static final Executor THREADS = Thread::startVirtualThread;

    private final CompletableFuture<Boolean> mayAnswer = new CompletableFuture<>();
    private final AtomicInteger arrived = new AtomicInteger();

    @Test
    void excess_requests_queue_while_lease_and_failover_requests_bypass_the_limit() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(THREADS);
        server.createContext("/", this::answer);
        server.start();
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                .withNamespace("shop")
                .withRequestTimeout((int) OperatedSet.TIMEOUT.toMillis())
                .build();
        try (KubernetesClient client = ClusterClient.open(config)) {
            List<CompletableFuture<Void>> requests = Stream.generate(() -> CompletableFuture.runAsync(
                            () -> client.services().withName("cache").get(), THREADS))
                    .limit(3 * ApiConcurrencyLimiter.PERMITS)
                    .toList();
            await().atMost(OperatedSet.TIMEOUT).until(() -> arrived.get() >= ApiConcurrencyLimiter.PERMITS);

            assertThat(client.leases().withName("lease").get()).isNull();
            assertThat(client.resources(RedisReplicaSet.class).withName("cache").get())
                    .isNull();
            assertThat(arrived).hasValue(ApiConcurrencyLimiter.PERMITS);

            mayAnswer.complete(true);
            requests.forEach(CompletableFuture::join);
            assertThat(arrived).hasValue(requests.size());
        } finally {
            mayAnswer.complete(true);
            server.stop(0);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestURI().getPath().contains("/services/")) {
                arrived.incrementAndGet();
                mayAnswer.join();
            }
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_NOT_FOUND, -1);
        }
    }
}
