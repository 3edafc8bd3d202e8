package io.redisreplicaset.datanode.transport;

import java.util.ArrayList;
import java.util.List;

/// The small replies of a turn leave together, when its requests have run. A client with many connections is then woken
/// once for them all, and not by each: on a virtual machine that was an eighth of the owner's time under pipelines.
final class ReplyBatch {
    /// More than this leaves at once, while it is in the processor's cache.
    static final int MOST_BYTES = 16 * 1024;

    /// No reply waits for the requests of more connections than these.
    static final int MOST_CONNECTIONS = 64;

    private final List<OwnerLoop.Unflushed> waiting = new ArrayList<>();

    /// @param bytes what the connection has to send
    void add(OwnerLoop.Unflushed connection, long bytes) {
        if (bytes > MOST_BYTES) {
            connection.flush();
            return;
        }
        waiting.add(connection);
        if (waiting.size() == MOST_CONNECTIONS) {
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
