package io.redisreplicaset.operator.app;

import java.io.IOException;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Pings the WebSocket of one watch, and fails it when the API server stops answering. The informer then resumes the
/// watch on a new connection. Without this, a connection that was lost without a reset freezes a cache for minutes.
final class PingedWatch implements WebSocket.Listener {
    /// A dead watch is detected after one to two ping intervals.
    private static final Duration PING_INTERVAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(PingedWatch.class);

    private final String path;
    private final WebSocket.Listener informer;
    private final Set<PingedWatch> open;
    private final AtomicBoolean hasReceived = new AtomicBoolean(true);
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile @Nullable WebSocket socket;

    /// @param open all open watches, shared with the connection pool; this watch is listed there while it is open
    PingedWatch(String path, WebSocket.Listener informer, Set<PingedWatch> open) {
        this.path = path;
        this.informer = informer;
        this.open = open;
    }

    @Override
    public void onOpen(WebSocket opened) {
        socket = opened;
        open.add(this);
        informer.onOpen(opened);
        schedulePing(opened);
    }

    private void schedulePing(WebSocket opened) {
        CompletableFuture.delayedExecutor(PING_INTERVAL.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> ping(opened));
    }

    private void ping(WebSocket opened) {
        if (ended.isDone() || opened.isInputClosed()) {
            open.remove(this);
        } else if (hasReceived.getAndSet(false)) {
            // Ignore send failures: the missing pong reveals them.
            var _ = opened.sendPing(ByteBuffer.allocate(0));
            schedulePing(opened);
        } else {
            LOG.warn(
                    "the watch of {} did not answer a ping within {} s: reconnecting", path, PING_INTERVAL.toSeconds());
            abort();
        }
    }

    /// Drops the connection and reports an error to the informer.
    void abort() {
        WebSocket opened = socket;
        if (opened != null) {
            opened.abort();
            onError(opened, new IOException("the connection to the API server is dead"));
        }
    }

    @Override
    public @Nullable CompletionStage<?> onPong(WebSocket from, ByteBuffer message) {
        hasReceived.set(true);
        from.request(1);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
        hasReceived.set(true);
        return informer.onText(from, data, last);
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
        hasReceived.set(true);
        return informer.onBinary(from, data, last);
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket from, int status, String reason) {
        return end() ? informer.onClose(from, status, reason) : null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        if (end()) {
            informer.onError(from, error);
        }
    }

    /// Marks this watch as ended.
    ///
    /// @return true on the first call, false if the watch had already ended
    private boolean end() {
        open.remove(this);
        return ended.complete(null);
    }

    /// Builds WebSockets that are pinged.
    record Builder(WebSocket.Builder real, Set<PingedWatch> open) implements WebSocket.Builder {
        @Override
        public WebSocket.Builder header(String name, String value) {
            real.header(name, value);
            return this;
        }

        @Override
        public WebSocket.Builder connectTimeout(Duration timeout) {
            real.connectTimeout(timeout);
            return this;
        }

        @Override
        public WebSocket.Builder subprotocols(String maxPreferred, String... lesserPreferred) {
            real.subprotocols(maxPreferred, lesserPreferred);
            return this;
        }

        @Override
        public CompletableFuture<WebSocket> buildAsync(URI uri, WebSocket.Listener listener) {
            return real.buildAsync(uri, new PingedWatch(uri.getPath(), listener, open));
        }
    }
}
