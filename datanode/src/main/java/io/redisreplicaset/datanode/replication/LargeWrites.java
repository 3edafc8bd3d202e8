package io.redisreplicaset.datanode.replication;

import java.util.ArrayDeque;
import java.util.Deque;

/// The size of the largest write in a sliding window of the replication stream.
final class LargeWrites {
    private record Write(long bytes, long endOffset) {}

    /// In stream order, with falling sizes: a write that a larger one follows can never be the largest again.
    private final Deque<Write> candidates = new ArrayDeque<>();

    void add(long bytes, long endOffset, long firstOffset) {
        forgetBefore(firstOffset);
        while (!candidates.isEmpty() && candidates.getLast().bytes <= bytes) {
            candidates.removeLast();
        }
        candidates.addLast(new Write(bytes, endOffset));
    }

    /// @param firstOffset the start of the window, which never moves back
    long largestFrom(long firstOffset) {
        forgetBefore(firstOffset);
        return candidates.isEmpty() ? 0 : candidates.getFirst().bytes;
    }

    private void forgetBefore(long offset) {
        while (!candidates.isEmpty() && candidates.getFirst().endOffset < offset) {
            candidates.removeFirst();
        }
    }
}
