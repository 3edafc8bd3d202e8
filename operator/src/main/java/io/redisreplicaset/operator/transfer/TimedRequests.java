package io.redisreplicaset.operator.transfer;

import com.github.davidmoten.aws.lw.client.HttpClient;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.net.URL;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// The library's requests, with a limit from their first byte to the head of the answer. Java's own limits are for
/// connecting and reading only: a server that stops taking a part would hold the writer for ever.
record TimedRequests(Duration limit) implements HttpClient {

    @Override
    public ResponseInputStream request(
            URL url,
            String method,
            Map<String, String> headers,
            byte @Nullable [] body,
            int connectMillis,
            int readMillis)
            throws IOException {
        FutureTask<ResponseInputStream> answer = new FutureTask<>(
                () -> HttpClient.defaultClient().request(url, method, headers, body, connectMillis, readMillis));
        // To interrupt a virtual thread closes the socket at which it waits.
        Thread.ofVirtual().name("s3-request").start(answer);
        try {
            return answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            throw new SocketTimeoutException(
                    "the server has not taken and answered a request within " + limit.toSeconds() + " s");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the request was interrupted");
        } catch (ExecutionException failed) {
            switch (failed.getCause()) {
                case IOException broken -> throw broken;
                case UncheckedIOException broken -> throw broken;
                case null, default -> throw new IllegalStateException("the client of S3 has failed", failed);
            }
        } finally {
            answer.cancel(true);
        }
    }
}
