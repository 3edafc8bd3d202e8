package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.http.ForwardingHttpClient;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;

/// Limits concurrent requests to the API server. At startup hundreds of reconcile threads send requests at once;
/// without a limit most would time out, including the lease renewal.
///
/// A caller waits for a permit, and the request timeout starts after that. Requests that a failover needs (the custom
/// resource and the master's EndpointSlice) have their own semaphore. So do Secrets, which an external KMS can stall.
/// Lease requests and watches are not limited.
final class ApiConcurrencyLimiter extends ForwardingHttpClient {
    /// Concurrent requests per category (failover, Secrets, other). The sum stays well below the API server's limit
    /// of 100 HTTP/2 streams per connection.
    static final int PERMITS = 12;

    private static final Pattern SECRETS = Pattern.compile("/api/v1/namespaces/[^/]+/secrets(/|$)");

    private final Semaphore failovers = new Semaphore(PERMITS, true);
    private final Semaphore secrets = new Semaphore(PERMITS, true);
    private final Semaphore others = new Semaphore(PERMITS, true);

    ApiConcurrencyLimiter(HttpClient real) {
        super(real);
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, Class<T> type) {
        String path = request.uri().getPath();
        if (path.contains("/apis/coordination.k8s.io/")) {
            return super.sendAsync(request, type);
        }
        Semaphore lane = semaphoreFor(request.method(), path);
        try {
            lane.acquire();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(ending);
        }
        try {
            return super.sendAsync(request, type).whenComplete((_, _) -> lane.release());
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
}
