package io.redisreplicaset.operator.page;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/// The browsers subscribed to server-sent events (SSE), each served by its own thread.
///
/// A frame holds the full state and is built only after the previous one is written, so a slow browser skips frames
/// instead of queueing them. A browser that stops reading is disconnected when the next one subscribes.
final class SseSubscribers {
    static final int MAX_VIEWERS = 16;
    static final Duration STALLED = Duration.ofSeconds(10);
    private static final Duration FRAME = Duration.ofMillis(250);

    /// An SSE comment sent as a keepalive, because only a write detects a disconnected browser.
    private static final String KEEPALIVE = ":\n\n";

    private static final String RECONNECT_SOON = "retry: 1000\n\n";

    private final InstantSource clock;
    private final Map<Thread, Instant> lastWrites = new HashMap<>();

    SseSubscribers(InstantSource clock) {
        this.clock = clock;
    }

    /// Reserves a subscriber slot for the calling thread until [#leave].
    ///
    /// @return false if all slots are taken
    synchronized boolean enter() {
        Instant now = clock.instant();
        Map.copyOf(lastWrites).forEach((viewer, lastWrite) -> {
            if (lastWrite.plus(STALLED).isBefore(now)) {
                lastWrites.remove(viewer);
                // Disconnect the stalled browser: the interrupt closes the socket channel that its thread is blocked
                // writing to.
                viewer.interrupt();
            }
        });
        if (lastWrites.size() >= MAX_VIEWERS) {
            return false;
        }
        lastWrites.put(Thread.currentThread(), now);
        return true;
    }

    synchronized void leave() {
        lastWrites.remove(Thread.currentThread());
    }

    /// Writes frames until the browser disconnects or the thread is interrupted.
    ///
    /// @param frames supplies the current frame as a single line
    void stream(OutputStream out, Supplier<String> frames) throws IOException, InterruptedException {
        write(out, RECONNECT_SOON);
        String last = "";
        while (true) {
            String frame = frames.get();
            write(out, frame.equals(last) ? KEEPALIVE : "data: " + frame + "\n\n");
            last = frame;
            Thread.sleep(FRAME);
        }
    }

    private void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.flush();
        synchronized (this) {
            lastWrites.replace(Thread.currentThread(), clock.instant());
        }
    }
}
