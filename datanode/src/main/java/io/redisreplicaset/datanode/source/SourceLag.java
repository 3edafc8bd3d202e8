package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import java.util.ArrayDeque;
import java.util.Deque;

/// Measures the replica set's lag behind its source. The source's offset is polled, and the lag is the age of the
/// oldest polled offset not yet reached. This needs no remote clock.
public final class SourceLag {
    /// The maximum number of polled source offsets to remember until replication reaches them. Further samples are
    /// dropped, which slightly understates a lag of minutes during catch-up.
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
        // After the source changes its replication id, offsets under the old id will never be reached.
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

    /// The lag in bytes, as of the source's last reported offset.
    public long bytes() {
        return bytes;
    }

    /// @param isConnected whether the source is streaming and responding; if not, the lag is the time since the replica
    ///     set was last caught up
    public long millis(boolean isConnected, long nowNanos) {
        if (!isConnected) {
            return (nowNanos - currentAtNanos) / NANOS_PER_MILLI;
        }
        return open.isEmpty() ? 0 : (nowNanos - open.getFirst().atNanos()) / NANOS_PER_MILLI;
    }
}
