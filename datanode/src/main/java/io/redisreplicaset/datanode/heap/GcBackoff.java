package io.redisreplicaset.datanode.heap;

/// Asks for free heap on behalf of a caller that may ask thousands of times a second. After a refusal, it forces no
/// GC for one second, except for an amount that was free at the time. Not thread-safe.
///
/// Each kind of caller has its own backoff, so that a script that fills the heap does not fail the requests after it.
public final class GcBackoff {
    private static final long BACKOFF_NANOS = 1_000_000_000;

    private final JavaHeap heap;
    private long refusedAtNanos;
    private long freeAtRefusalBytes = Long.MAX_VALUE;

    public GcBackoff(JavaHeap heap) {
        this.heap = heap;
    }

    /// See [JavaHeap#ensureFree].
    public boolean ensureFree(long bytes) {
        if (heap.freeBytes() >= bytes) {
            return true;
        }
        if (bytes > freeAtRefusalBytes && heap.nanos() - refusedAtNanos < BACKOFF_NANOS) {
            return false;
        }
        boolean isFree = heap.ensureFree(bytes);
        if (!isFree) {
            refusedAtNanos = heap.nanos();
            freeAtRefusalBytes = heap.freeBytes();
        }
        return isFree;
    }

    /// Ends the backoff, because the objects that filled the heap have become garbage.
    public void reset() {
        freeAtRefusalBytes = Long.MAX_VALUE;
        heap.expectGarbage();
    }
}
