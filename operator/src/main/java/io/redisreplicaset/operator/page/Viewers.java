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

/// The browsers that look on, each by a stream of server-sent events on a thread of its own.
///
/// A frame is the whole picture, made when the last one is written. So nothing queues up for a browser that is slow: it
/// misses frames. One that reads nothing at all loses its place when somebody else comes.
final class Viewers {
    static final int MOST_VIEWERS = 16;
    static final Duration STALLED = Duration.ofSeconds(10);
    private static final Duration FRAME = Duration.ofMillis(250);

    /// A browser that has left is noticed only by a write.
    private static final String NOTHING_NEW = ":\n\n";

    private static final String RECONNECT_SOON = "retry: 1000\n\n";

    private final InstantSource clock;
    private final Map<Thread, Instant> lastWrites = new HashMap<>();

    Viewers(InstantSource clock) {
        this.clock = clock;
    }

    /// Gives the calling thread a place, which it keeps until [#leave].
    ///
    /// @return false where all are taken
    synchronized boolean enter() {
        Instant now = clock.instant();
        Map.copyOf(lastWrites).forEach((viewer, lastWrite) -> {
            if (lastWrite.plus(STALLED).isBefore(now)) {
                lastWrites.remove(viewer);
                // That closes the channel on which it waits.
                viewer.interrupt();
            }
        });
        if (lastWrites.size() >= MOST_VIEWERS) {
            return false;
        }
        lastWrites.put(Thread.currentThread(), now);
        return true;
    }

    synchronized void leave() {
        lastWrites.remove(Thread.currentThread());
    }

    /// Writes until the browser is gone, or the thread is interrupted.
    ///
    /// @param frames each is one line
    void stream(OutputStream out, Supplier<String> frames) throws IOException, InterruptedException {
        write(out, RECONNECT_SOON);
        String last = "";
        while (true) {
            String frame = frames.get();
            write(out, frame.equals(last) ? NOTHING_NEW : "data: " + frame + "\n\n");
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
