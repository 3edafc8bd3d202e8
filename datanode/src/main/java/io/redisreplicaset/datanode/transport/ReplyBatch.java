package io.redisreplicaset.datanode.transport;

import java.util.ArrayList;
import java.util.List;

/// Flushes the small replies of an event-loop iteration together, after its requests have run. A client process with
/// many connections is then woken only once. On a VM, separate wakeups cost 1/8 of the main thread's time under
/// pipelining.
public final class ReplyBatch {
    /// Larger output is flushed immediately, while it is still in the CPU cache.
    static final int MAX_BYTES = 16 * 1024;

    /// The batch is flushed at this many connections, which bounds the added latency.
    static final int MAX_CONNECTIONS = 64;

    private final List<MainEventLoop.Unflushed> waiting = new ArrayList<>();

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
