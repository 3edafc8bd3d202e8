package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;

/// Limits concurrent requests to the API server. At startup hundreds of reconcile threads send requests at once;
/// without a limit most would time out, including the lease renewal.
///
/// A caller waits for a permit, and the request timeout starts after that. Requests that a failover needs (the custom
/// resource and the master's EndpointSlice) have their own semaphore. So do Secrets, which an external KMS can stall.
/// Lease requests and watches are not limited.
final class ApiConcurrencyLimiter implements HttpClient {
    /// Concurrent requests per category (failover, Secrets, other). The sum stays well below the API server's limit
    /// of 100 HTTP/2 streams per connection.
    static final int PERMITS = 12;

    private static final Pattern SECRETS = Pattern.compile("/api/v1/namespaces/[^/]+/secrets(/|$)");

    private final HttpClient real;
    private final Semaphore failovers = new Semaphore(PERMITS, true);
    private final Semaphore secrets = new Semaphore(PERMITS, true);
    private final Semaphore others = new Semaphore(PERMITS, true);

    ApiConcurrencyLimiter(HttpClient real) {
        this.real = real;
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, Class<T> type) {
        String path = request.uri().getPath();
        if (path.contains("/apis/coordination.k8s.io/")) {
            return real.sendAsync(request, type);
        }
        Semaphore lane = semaphoreFor(request.method(), path);
        try {
            lane.acquire();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(ending);
        }
        try {
            return real.sendAsync(request, type).whenComplete((_, _) -> lane.release());
        } catch (RuntimeException unsent) {
            lane.release();
            throw unsent;
        }
    }

    /// Selects the semaphore that limits this request. A PATCH of a replica set does not use the one reserved for
    /// failovers, because it only removes an annotation and a webhook may stall it.
    private Semaphore semaphoreFor(String method, String path) {
        boolean isRecord = path.contains("/" + RedisReplicaSet.GROUP + "/")
                && path.contains("/redisreplicasets/")
                && !method.equals("PATCH");
        if (isRecord || path.contains("/apis/discovery.k8s.io/")) {
            return failovers;
        }
        return SECRETS.matcher(path).find() ? secrets : others;
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytes(
            HttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        return real.consumeBytes(request, consumer);
    }

    @Override
    public WebSocket.Builder newWebSocketBuilder() {
        return real.newWebSocketBuilder();
    }

    @Override
    public HttpRequest.Builder newHttpRequestBuilder() {
        return real.newHttpRequestBuilder();
    }

    @Override
    public DerivedClientBuilder newBuilder() {
        return real.newBuilder();
    }

    @Override
    public boolean isClosed() {
        return real.isClosed();
    }

    @Override
    public void close() {
        real.close();
    }
}
