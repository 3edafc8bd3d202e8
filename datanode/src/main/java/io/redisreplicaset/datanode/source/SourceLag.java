package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import java.util.ArrayDeque;
import java.util.Deque;

/// How far the set is behind its source. The source is asked where it stands, again and again; the lag is the age of
/// the oldest answer that the set has not reached. So no clock of another machine is read.
public final class SourceLag {
    /// Answers beyond these are not kept, which makes a lag of minutes look a little shorter while it shrinks.
    private static final int MOST_OPEN = 256;

    private static final long NANOS_A_MILLI = 1_000_000;

    private record Answer(SourcePosition end, long atNanos) {}

    private final Deque<Answer> open = new ArrayDeque<>();
    private long currentAtNanos;
    private long bytes;

    public SourceLag(long nowNanos) {
        currentAtNanos = nowNanos;
    }

    public void told(SourcePosition end, long nowNanos) {
        // A source that has gone on under another name is never reached under the old one.
        open.removeIf(answer -> !answer.end().id().equals(end.id()));
        if (open.size() == MOST_OPEN) {
            open.removeLast();
        }
        open.addLast(new Answer(end, nowNanos));
    }

    public void holds(SourcePosition held) {
        while (!open.isEmpty() && held.includes(open.getFirst().end())) {
            currentAtNanos = open.removeFirst().atNanos();
        }
        bytes = open.isEmpty() ? 0 : Math.max(0, open.getLast().end().offset() - held.offset());
    }

    /// By the source's last answer.
    public long bytes() {
        return bytes;
    }

    /// @param isHeard the stream flows and the source answers; else all since the set was last current may be missing
    public long millis(boolean isHeard, long nowNanos) {
        if (!isHeard) {
            return (nowNanos - currentAtNanos) / NANOS_A_MILLI;
        }
        return open.isEmpty() ? 0 : (nowNanos - open.getFirst().atNanos()) / NANOS_A_MILLI;
    }
}
