package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.heap.GcBackoff;
import io.redisreplicaset.datanode.heap.JavaHeap;

/// Limits the Java heap of scripts and functions, so that they fail before heap exhaustion ends the process.
final class ScriptHeap {
    /// A script is granted 1/4 of the free heap at a time, which leaves space for copies of what it allocates.
    private static final int GRANT_DIVISOR = 4;

    private final JavaHeap heap;
    private final GcBackoff backoff;

    /// Whether the running script has been granted memory.
    private boolean hasGranted;

    /// Whether the running script may have filled the heap: it got memory at first, and was denied more later.
    private boolean isFilledByScript;

    ScriptHeap(JavaHeap heap) {
        this.heap = heap;
        this.backoff = new GcBackoff(heap);
    }

    /// The bytes that the script may allocate: at least `wanted`, or 0 if the heap is too full.
    long grant(long wanted) {
        if (wanted > heap.maxBytes() / GRANT_DIVISOR) {
            return 0;
        }
        boolean isEnough = backoff.ensureFree(Math.max(heap.reservedBytes(), wanted * GRANT_DIVISOR));
        isFilledByScript |= hasGranted && !isEnough;
        hasGranted |= isEnough;
        return isEnough ? Math.max(wanted, heap.freeBytes() / GRANT_DIVISOR) : 0;
    }

    /// Resets the GC backoff if the finished script had filled the heap, since its memory is now garbage.
    void scriptIsOver() {
        if (isFilledByScript) {
            backoff.reset();
        }
        hasGranted = false;
        isFilledByScript = false;
    }
}
