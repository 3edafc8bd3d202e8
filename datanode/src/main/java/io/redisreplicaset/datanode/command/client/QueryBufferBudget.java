package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import java.util.List;
import java.util.function.LongPredicate;

/// A heap budget shared by all clients. It covers incomplete, queued and postponed requests, watched keys,
/// subscriptions and client names. Without it, a few clients sending large values could exhaust the heap.
public final class QueryBufferBudget {
    /// The fixed heap overhead of one stored request, excluding its arguments.
    private static final int REQUEST_BYTES = 256;

    private static final int ARGUMENT_BYTES = 8;

    private static final int SMALL_PART = 8;
    private static final int LOGIN_BYTES = 512;

    /// This many characters of a client name are not charged, so that a typical name is never rejected.
    private static final int FREE_NAME_CHARACTERS = 64;

    /// Usage may grow by this many bytes before the actual free heap is checked again.
    private static final int HEAP_CHECK_INTERVAL_BYTES = 1 << 20;

    private final long maxBytes;
    private final LongPredicate heapHas;
    private long takenBytes;

    /// The usage up to which the heap is known to suffice: the lowest usage since the free heap was last checked.
    private long confirmedBytes;

    public QueryBufferBudget(long maxBytes) {
        this(maxBytes, _ -> true);
    }

    /// @param heapHas tests whether a number of bytes is actually free; functions, for example, may be using the heap
    public QueryBufferBudget(long maxBytes, LongPredicate heapHas) {
        this.maxBytes = maxBytes;
        this.heapHas = heapHas;
    }

    /// Accounts for the resizing of a client's query buffer.
    public void resized(long before, long after) {
        takenBytes += after - before;
    }

    /// Whether a new buffer of this size fits the budget. While a buffer grows, both the old and the new one exist.
    public boolean has(long bytes) {
        return takenBytes + bytes <= maxBytes && isInHeap(bytes);
    }

    private boolean isInHeap(long bytes) {
        confirmedBytes = Math.min(confirmedBytes, takenBytes);
        if (takenBytes + bytes - confirmedBytes <= HEAP_CHECK_INTERVAL_BYTES) {
            return true;
        }
        boolean isFree = heapHas.test(bytes);
        if (isFree) {
            confirmedBytes = takenBytes + bytes;
        }
        return isFree;
    }

    /// Whether a small buffer for an incomplete request may be allocated. Small buffers may exceed the budget by
    /// 1/8, so that clients with large requests cannot starve the others.
    public boolean hasForSmall(long bytes) {
        return takenBytes + bytes <= maxBytes + maxBytes / SMALL_PART;
    }

    /// Whether an unauthenticated client's buffer fits. Such clients get 1/8 of the budget, but a login always fits.
    public boolean hasForUnauthenticated(long bytes) {
        return bytes <= LOGIN_BYTES || takenBytes + bytes <= maxBytes / SMALL_PART;
    }

    /// Copies a request that must wait, and charges the budget until [#free].
    ///
    /// @throws ErrorReply if the budget is exhausted
    public Request keep(Request request) {
        take(sizeOf(request));
        return request.detach();
    }

    /// Releases a request that [#keep] returned.
    public void free(Request kept) {
        takenBytes -= sizeOf(kept);
        kept.release();
    }

    /// Copies a request that blocks on keys, and charges the budget for it and for each key's wait queue.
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

    /// Charges the budget for an outgoing MIGRATE request that is unsent or awaits its reply.
    ///
    /// @throws ErrorReply if the budget is exhausted
    void keep(byte[] outgoing) {
        take(REQUEST_BYTES + (long) outgoing.length);
    }

    void free(byte[] outgoing) {
        takenBytes -= REQUEST_BYTES + (long) outgoing.length;
    }

    private void take(long bytes) {
        if (!has(bytes)) {
            throw new ErrorReply("OOM memory limit for pending requests, watched keys and subscriptions reached");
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
        return REQUEST_BYTES + (long) request.count() * ARGUMENT_BYTES + request.heapBytes();
    }

    public long takenBytes() {
        return takenBytes;
    }

    public long freeBytes() {
        return Math.max(0, maxBytes - takenBytes);
    }
}
