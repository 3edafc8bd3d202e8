package io.redisreplicaset.datanode.memory;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntConsumer;

/// Reference-counts the large values that I/O buffers use without copying ([SharedBytes]). Defragmentation never moves
/// these values.
///
/// A value is *detached* while no key owns it, because it is still being received or its key was deleted. It then does
/// not count as used memory, and is freed when the last buffer releases it.
final class SharedRuns {
    private static final class Run {
        int handles;
        boolean isDetached;
    }

    private final Allocator allocator;
    private final Map<Integer, Run> byReference = new HashMap<>();

    /// Large values whose reference count must be decremented, because an I/O buffer has released them. The queue
    /// is concurrent because I/O threads add to it.
    private final Queue<Integer> released = new ConcurrentLinkedQueue<>();

    private long detachedBytes;

    SharedRuns(Allocator allocator) {
        this.allocator = allocator;
    }

    long detachedBytes() {
        return detachedBytes;
    }

    boolean contains(int reference) {
        return !byReference.isEmpty() && allocator.isRun(reference) && byReference.containsKey(reference);
    }

    SharedBytes share(int reference, MemorySegment bytes) {
        if (!allocator.isRun(reference)) {
            throw new IllegalStateException(
                    "only a large allocation can be shared, got " + bytes.byteSize() + " bytes");
        }
        byReference.computeIfAbsent(reference, _ -> new Run()).handles++;
        return new SharedBytes(bytes, () -> released.add(reference));
    }

    void setDetached(int reference, boolean isDetached) {
        Run run = Objects.requireNonNull(byReference.get(reference));
        if (run.isDetached == isDetached) {
            throw new IllegalStateException("a shared run was " + (isDetached ? "freed" : "adopted") + " twice");
        }
        run.isDetached = isDetached;
        detachedBytes += (isDetached ? 1 : -1) * allocator.sizeOf(reference);
    }

    void forEachDetached(IntConsumer action) {
        byReference.forEach((reference, run) -> {
            if (run.isDetached) {
                action.accept(reference);
            }
        });
    }

    /// Updates the reference counts of values that I/O buffers have released. Calls `free` for each value that no
    /// buffer or key uses any more.
    void collect(IntConsumer free) {
        for (Integer reference = released.poll(); reference != null; reference = released.poll()) {
            Run run = Objects.requireNonNull(byReference.get(reference));
            if (--run.handles == 0) {
                byReference.remove(reference);
                if (run.isDetached) {
                    detachedBytes -= allocator.sizeOf(reference);
                    free.accept(reference);
                }
            }
        }
    }
}
