package io.redisreplicaset.operator.node;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Closes a socket whose operation takes too long in total. A socket's own timeout covers a single read, so it misses a
/// peer that trickles bytes, even inside one TLS record, and a peer that reads nothing.
final class SocketDeadline {
    /// Blocking I/O on the socket.
    interface Operation<T> {
        T run() throws IOException;
    }

    private static final ScheduledThreadPoolExecutor TIMER = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("socket-deadlines").daemon().factory());

    static {
        TIMER.setRemoveOnCancelPolicy(true);
    }

    private SocketDeadline() {}

    /// @param socket the TCP socket beneath TLS, which closes without blocking
    /// @param what names the operation in the message of a timeout
    static <T> T within(Duration limit, Socket socket, String what, Operation<T> operation) throws IOException {
        AtomicBoolean hasExpired = new AtomicBoolean();
        Future<?> timer = TIMER.schedule(
                () -> {
                    hasExpired.set(true);
                    socket.close();
                    return socket;
                },
                limit.toNanos(),
                TimeUnit.NANOSECONDS);
        try {
            return operation.run();
        } catch (IOException failed) {
            throw hasExpired.get()
                    ? new IOException("no complete " + what + " within " + limit.toMillis() + " ms")
                    : failed;
        } finally {
            timer.cancel(false);
        }
    }
}
