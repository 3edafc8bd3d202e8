package io.redisreplicaset.datanode.replication.backlog;

import io.redisreplicaset.datanode.replication.BacklogRange;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/// Remembers when the stream passed some of its offsets, to express the backlog's size in seconds.
final class BacklogReach {
    /// Samples are 1/256 of the backlog apart, which bounds their number at a few thousand.
    private static final int RESOLUTION = 256;

    private record Sample(long offset, long nanos) {}

    private final Deque<Sample> samples = new ArrayDeque<>();

    void sample(BacklogRange range, long nowNanos) {
        while (!samples.isEmpty() && samples.getFirst().offset() < range.firstOffset() - 1) {
            samples.removeFirst();
        }
        long spacing = (range.endOffset() - range.firstOffset()) / RESOLUTION;
        if (samples.isEmpty() || range.endOffset() - samples.getLast().offset() > spacing) {
            samples.add(new Sample(range.endOffset(), nowNanos));
        }
    }

    long seconds(long nowNanos) {
        return samples.isEmpty()
                ? 0
                : Duration.ofNanos(nowNanos - samples.getFirst().nanos()).toSeconds();
    }

    void clear() {
        samples.clear();
    }
}
