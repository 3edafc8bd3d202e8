package io.redisreplicaset.operator.app;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds the connections to the API server, and replaces them all if they die silently, without a TCP reset.
///
/// The JDK's client cannot detect this: it uses one HTTP/2 connection, never pings it, and keeps it after a timeout. So
/// when responses stop, this class probes the API server over both the old connections and new ones. If only the new
/// ones work, they take over, and waiting requests fail and are retried. An API server that is merely slow answers on
/// both or on neither.
final class ConnectionPool {
    private static final Duration SUSPECT_AFTER = Duration.ofSeconds(1);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(300);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionPool.class);

    private final Supplier<HttpClient> newClient;
    private final AtomicLong responses = new AtomicLong();
    private final AtomicBoolean isProbing = new AtomicBoolean();
    private final Set<PingedWatch> watches = ConcurrentHashMap.newKeySet();
    private volatile HttpClient client;

    ConnectionPool(Supplier<HttpClient> newClient) {
        this.newClient = newClient;
        this.client = newClient.get();
    }

    HttpClient client() {
        return client;
    }

    WebSocket.Builder newWebSocketBuilder() {
        return new PingedWatch.Builder(client.newWebSocketBuilder(), watches);
    }

    <T> CompletableFuture<HttpResponse<T>> send(HttpRequest request, HttpResponse.BodyHandler<T> body) {
        CompletableFuture<HttpResponse<T>> response = sendCounted(request, body);
        supervise(request.uri(), response);
        return response;
    }

    private <T> CompletableFuture<HttpResponse<T>> sendCounted(HttpRequest request, HttpResponse.BodyHandler<T> body) {
        return client.sendAsync(request, head -> {
            responses.incrementAndGet();
            return body.apply(head);
        });
    }

    private void supervise(URI uri, Future<?> waiting) {
        long before = responses.get();
        CompletableFuture.delayedExecutor(SUSPECT_AFTER.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> {
                    if (!waiting.isDone()) {
                        supervise(uri, waiting);
                        probeIfSilent(uri, waiting, before);
                    }
                });
    }

    private void probeIfSilent(URI uri, Future<?> waiting, long before) {
        if (responses.get() != before || !isProbing.compareAndSet(false, true)) {
            return;
        }
        try {
            // Send the probe to /livez without credentials. Even a 401 response proves that the connection works.
            probe(
                    HttpRequest.newBuilder(uri.resolve("/livez"))
                            .timeout(PROBE_TIMEOUT)
                            .build(),
                    () -> responses.get() == before,
                    waiting);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            isProbing.set(false);
        }
    }

    private void probe(HttpRequest probe, BooleanSupplier isSilent, Future<?> waiting) throws InterruptedException {
        var _ = sendCounted(probe, HttpResponse.BodyHandlers.discarding());
        Thread.sleep(PROBE_INTERVAL);
        if (!isSilent.getAsBoolean()) {
            return;
        }
        HttpClient spare = newClient.get();
        HttpClient discarded = spare;
        try {
            CountDownLatch answered = new CountDownLatch(1);
            do {
                var _ = spare.sendAsync(probe, HttpResponse.BodyHandlers.discarding())
                        .thenRun(answered::countDown);
            } while (!answered.await(PROBE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                    && isSilent.getAsBoolean()
                    && !waiting.isDone());
            // Wait once more before replacing the old connections. If the API server was only slow, it now answers on
            // them too.
            Thread.sleep(PROBE_INTERVAL);
            if (answered.getCount() == 0 && isSilent.getAsBoolean()) {
                LOG.warn("the API server answers only on new connections: replacing the old ones");
                discarded = client;
                List<PingedWatch> stale = List.copyOf(watches);
                client = spare;
                stale.forEach(PingedWatch::abort);
            }
        } finally {
            discarded.shutdownNow();
        }
    }
}
