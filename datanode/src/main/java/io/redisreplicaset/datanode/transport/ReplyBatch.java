package io.redisreplicaset.datanode.transport;

import java.util.ArrayList;
import java.util.List;

/// Delays small replies until all requests of the event-loop iteration have run, then flushes them together. A client
/// process with many connections is then woken only once. On a VM with pipelining, separate wakeups would cost 1/8 of
/// the main thread's time.
public final class ReplyBatch {
    /// A connection with more output than this is flushed immediately instead of in a batch, while the output is
    /// still in the CPU cache.
    static final int MAX_BYTES = 16 * 1024;

    /// Delayed replies are flushed as soon as this many connections have some, so that no reply waits long.
    static final int MAX_CONNECTIONS = 64;

    private final List<MainEventLoop.Unflushed> waiting = new ArrayList<>();

    /// Adds a connection to the batch, or flushes the connection at once if its output is large.
    ///
    /// @param bytes the size of the connection's pending output
    public void add(MainEventLoop.Unflushed connection, long bytes) {
        if (bytes > MAX_BYTES) {
            connection.flush();
            return;
        }
        waiting.add(connection);
        if (waiting.size() == MAX_CONNECTIONS) {
            flush();
        }
    }

    void flush() {
        for (int i = 0; i < waiting.size(); i++) {
            waiting.get(i).flush();
        }
        waiting.clear();
    }
}
