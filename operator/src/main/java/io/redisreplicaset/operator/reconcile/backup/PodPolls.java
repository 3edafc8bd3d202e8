package io.redisreplicaset.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.failure.PlainReason;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Reads the report of an archiver or a restore from its pod. It blocks, so call it off the reconcile thread.
final class PodPolls {
    static final int MAX_BYTES = 256 * 1024;

    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private static final HttpClient CLIENT = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .connectTimeout(TIMEOUT.dividedBy(2))
            .executor(Executors.newVirtualThreadPerTaskExecutor())
            .build();

    private PodPolls() {}

    static Optional<String> address(Pod pod) {
        return Optional.ofNullable(pod.getStatus()).map(PodStatus::getPodIP);
    }

    static String get(String address, String pathAndQuery) throws IOException {
        String host = address.contains(":") ? "[" + address + "]" : address;
        return get(URI.create("http://" + host + ":" + NodePorts.ADMIN + pathAndQuery), TIMEOUT);
    }

    /// @param timeout applies to the whole exchange
    static String get(URI uri, Duration timeout) throws IOException {
        Future<HttpResponse<String>> exchange = CLIENT.sendAsync(
                HttpRequest.newBuilder(uri).build(), BodyHandlers.limiting(BodyHandlers.ofString(), MAX_BYTES));
        try {
            HttpResponse<String> response = exchange.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("HTTP status " + response.statusCode());
            }
            return response.body();
        } catch (ExecutionException failed) {
            // The client's exception for a failed connection has no message.
            throw new IOException(
                    failed.getCause() instanceof ConnectException
                            ? "the connection failed"
                            : "%.200s".formatted(PlainReason.of(failed)),
                    failed);
        } catch (TimeoutException _) {
            throw new IOException("no complete response within " + timeout.toMillis() + " ms");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the poll was interrupted");
        } finally {
            // Closes the connection if the exchange is still running.
            exchange.cancel(true);
        }
    }
}
