package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import java.util.ArrayDeque;
import java.util.Deque;

/// Measures how far this replica set lags behind the external Redis server being imported. That server's offset is
/// sampled periodically. The lag is the age of the oldest sample that replication has not reached, so only the local
/// clock is needed.
public final class SourceLag {
    /// The maximum number of samples of the external Redis server's offset that are kept for measuring lag. With a
    /// lag of minutes, some samples are dropped, and the reported lag is slightly too low.
    private static final int MAX_OPEN = 256;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private record Answer(SourcePosition end, long atNanos) {}

    private final Deque<Answer> open = new ArrayDeque<>();
    private long currentAtNanos;
    private long bytes;

    public SourceLag(long nowNanos) {
        currentAtNanos = nowNanos;
    }

    public void recordSourcePosition(SourcePosition end, long nowNanos) {
        // Drop offset samples taken under an earlier replication id of the external Redis server. Replication will
        // never reach them.
        open.removeIf(answer -> !answer.end().id().equals(end.id()));
        if (open.size() == MAX_OPEN) {
            open.removeLast();
        }
        open.addLast(new Answer(end, nowNanos));
    }

    public void recordAppliedPosition(SourcePosition held) {
        while (!open.isEmpty() && held.includes(open.getFirst().end())) {
            currentAtNanos = open.removeFirst().atNanos();
        }
        bytes = open.isEmpty() ? 0 : Math.max(0, open.getLast().end().offset() - held.offset());
    }

    /// How many bytes this replica set is behind the last offset that the external Redis server reported.
    public long bytes() {
        return bytes;
    }

    /// Returns the replication lag behind the external Redis server being imported.
    ///
    /// @param isConnected whether that server is replicating to us and responding. If not, the lag is the time
    ///     since we were last caught up
    public long millis(boolean isConnected, long nowNanos) {
        if (!isConnected) {
            return (nowNanos - currentAtNanos) / NANOS_PER_MILLI;
        }
        return open.isEmpty() ? 0 : (nowNanos - open.getFirst().atNanos()) / NANOS_PER_MILLI;
    }
}
