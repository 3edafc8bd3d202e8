package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.transfer.Store;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Sends requests to a store concurrently, and handles their replies in order on the caller's thread. A request's
/// failure thus shows at the same point as if they were sent one at a time. Not thread-safe.
final class RequestPipeline implements AutoCloseable {
    /// Half of what a store allows, so that the caller can list and stream files meanwhile.
    static final int MAX_REQUESTS = Store.MAX_OPEN_READS / 2;

    /// The budget for replies that are not handled yet: a third of the smallest heap of a pod.
    static final long MAX_HELD_BYTES = 16L << 20;

    interface Request<T> {
        T reply() throws IOException;
    }

    interface Handler<T> {
        /// @param sent waits for the reply, or throws the request's failure
        void handle(Request<T> sent) throws IOException;
    }

    private record Pending<T>(Future<T> reply, long bytes, Handler<T> handler) {
        void handle() throws IOException {
            try {
                handler.handle(() -> await(reply));
            } finally {
                // A request whose handler did not wait for it would escape the bounds.
                reply.cancel(true);
            }
        }
    }

    /// Virtual, because an interrupt does not end a platform thread's read from a socket.
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private final Deque<Pending<?>> pending = new ArrayDeque<>();
    private long heldBytes;

    /// Sends a request, after handling as many earlier ones as the bounds require.
    ///
    /// @param bytes the memory that its reply takes
    <T> void add(long bytes, Request<T> request, Handler<T> handler) throws IOException {
        while (!pending.isEmpty() && (pending.size() == MAX_REQUESTS || heldBytes + bytes > MAX_HELD_BYTES)) {
            handleOldest();
        }
        heldBytes += bytes;
        pending.add(new Pending<>(threads.submit(request::reply), bytes, handler));
    }

    /// Handles all remaining replies.
    void finish() throws IOException {
        while (!pending.isEmpty()) {
            handleOldest();
        }
    }

    private void handleOldest() throws IOException {
        Pending<?> oldest = pending.remove();
        heldBytes -= oldest.bytes;
        oldest.handle();
    }

    private static <T> T await(Future<T> reply) throws IOException {
        try {
            return reply.get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the store");
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IllegalStateException(failed);
        }
    }

    /// Cancels the requests that were not handled, and waits until they have ended.
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
