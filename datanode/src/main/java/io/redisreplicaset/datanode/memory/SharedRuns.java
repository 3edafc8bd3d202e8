package io.redisreplicaset.datanode.memory;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntConsumer;

/// Tracks large allocations (runs of spans) that I/O buffers reference as [SharedBytes]. Defragmentation never moves
/// them.
///
/// A shared run is *detached* while no key owns it: it is still being received, or its key was deleted. A detached run
/// does not count as used memory, and is freed after its last release.
final class SharedRuns {
    private static final class Run {
        int handles;
        boolean isDetached;
    }

    private final Allocator allocator;
    private final Map<Integer, Run> byReference = new HashMap<>();

    /// The references of allocations whose buffer handles were released, one entry per handle. I/O threads add to
    /// it too.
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
            throw new IllegalStateException("only a run can be shared, got " + bytes.byteSize() + " bytes");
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

    /// Processes released buffer handles, and passes each allocation that no handle or key uses any more to `free`.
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
