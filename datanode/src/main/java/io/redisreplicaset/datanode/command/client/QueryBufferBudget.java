package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.heap.HeapSize;
import io.redisreplicaset.datanode.resp.Request;
import java.util.List;

/// Counts the heap that clients hold between commands, and reserves it in batches. It covers incomplete, queued and
/// postponed requests, watched keys, subscriptions and client names.
public final class QueryBufferBudget {
    /// The fixed heap overhead of one stored request, excluding its arguments.
    private static final int REQUEST_BYTES = 256;

    private static final int SMALL_PART = 8;
    private static final int SMALL_BYTES = 64 * 1024;
    private static final int LOGIN_BYTES = 512;

    /// The first 64 characters of a client name do not count against the memory limit, so that a typical name is
    /// never rejected.
    private static final int FREE_NAME_CHARACTERS = 64;

    /// The JVM's free heap is checked again each time the clients' buffers have grown by this many bytes.
    private static final int HEAP_CHECK_INTERVAL_BYTES = 1 << 20;

    private final long maxBytes;
    private final long usualBytes;
    private final BufferMemory memory;
    private long takenBytes;

    /// The clients' lowest memory usage since the JVM's free heap was last checked. Growth is measured from this
    /// value to decide when to check again.
    private long confirmedBytes;

    /// @param maxBytes the part of the JVM's maximum heap that clients may hold. In a container, the memory limit is
    ///     reached first
    public QueryBufferBudget(long maxBytes, BufferMemory memory) {
        this.maxBytes = maxBytes;
        this.usualBytes = Math.min(maxBytes, HeapSize.NOMINAL_BYTES / 2);
        this.memory = memory;
    }

    public BufferMemory memory() {
        return memory;
    }

    /// Accounts for the resizing of a client's query buffer.
    public void resized(long before, long after) {
        takenBytes += after - before;
    }

    /// Whether a new query buffer of this size fits the memory budget. To grow a buffer, pass its full new size,
    /// because the old and new buffers briefly exist together.
    public boolean has(long bytes) {
        return takenBytes + bytes <= maxBytes && isInHeap(bytes);
    }

    private boolean isInHeap(long bytes) {
        confirmedBytes = Math.min(confirmedBytes, takenBytes);
        if (takenBytes + bytes - confirmedBytes <= HEAP_CHECK_INTERVAL_BYTES) {
            return true;
        }
        boolean isFree =
                memory.reserveHeap(takenBytes > usualBytes ? Math.max(bytes, HEAP_CHECK_INTERVAL_BYTES) : bytes);
        if (isFree) {
            confirmedBytes = takenBytes + bytes;
        }
        return isFree;
    }

    /// Whether a small query buffer may be allocated for a partly received request. It may exceed the limit by 1/8, so
    /// that clients with large requests cannot starve the others.
    public boolean hasForSmall(long bytes) {
        return takenBytes + bytes <= maxBytes + maxBytes / SMALL_PART && (bytes <= SMALL_BYTES || isInHeap(bytes));
    }

    /// Whether an unauthenticated client may allocate a query buffer of this size. A buffer small enough for a
    /// login is always allowed. A larger one is allowed only if total usage stays within 1/8 of the budget.
    public boolean hasForUnauthenticated(long bytes) {
        return bytes <= LOGIN_BYTES || takenBytes + bytes <= usualBytes / SMALL_PART;
    }

    /// Copies a request that must wait, and charges the budget until [#free].
    ///
    /// @throws ErrorReply if the budget is exhausted
    public Request keep(Request request) {
        long sharedBytes = request.sharedHeapBytes();
        take(sizeOf(request) - sharedBytes);
        takenBytes += sharedBytes;
        return request.detach();
    }

    /// Frees a request copy made by [#keep], and returns its bytes to the memory budget.
    public void free(Request kept) {
        takenBytes -= sizeOf(kept);
        kept.release();
    }

    /// Copies a blocking request such as BLPOP, so that it can be retried. The copy and each key that it waits for
    /// count against the memory budget.
    public Request keep(Request request, List<KeyBytes> keys) {
        take(sizeOf(request) + sizeOf(keys));
        return request.detach();
    }

    void free(Request kept, List<KeyBytes> keys) {
        free(kept);
        takenBytes -= sizeOf(keys);
    }

    /// Charges the budget for a watched key or a subscription.
    ///
    /// @throws ErrorReply if the budget is exhausted
    public void keep(KeyBytes name) {
        take(sizeOf(name));
    }

    public void free(KeyBytes name) {
        takenBytes -= sizeOf(name);
    }

    /// Accounts for a change of a client's name.
    ///
    /// @throws ErrorReply if the name grows and the budget is exhausted
    void rename(String before, String after) {
        long more = sizeOf(after) - sizeOf(before);
        if (more > 0) {
            take(more);
        } else {
            takenBytes += more;
        }
    }

    void take(long bytes) {
        if (!has(bytes)) {
            throw ErrorReply.noMemory("more pending requests, watched keys and subscriptions");
        }
        takenBytes += bytes;
    }

    private static long sizeOf(String clientName) {
        return Math.max(0, clientName.length() - FREE_NAME_CHARACTERS);
    }

    private static long sizeOf(KeyBytes name) {
        return REQUEST_BYTES + (long) name.bytes().length;
    }

    private static long sizeOf(List<KeyBytes> keys) {
        long bytes = 0;
        for (KeyBytes key : keys) {
            bytes += sizeOf(key);
        }
        return bytes;
    }

    private static long sizeOf(Request request) {
        return REQUEST_BYTES + (long) request.count() * Request.INDEX_BYTES + request.heapBytes();
    }

    public long takenBytes() {
        return takenBytes;
    }
}
