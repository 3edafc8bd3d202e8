package io.redisreplicaset.datanode.engine.limits;

/// Caps on each kind of buffer, and on single requests and replies. Nothing is reserved for them: actual use counts
/// against the [MemoryBudget].
///
/// @param heapBytes the maximum Java heap size
/// @param bufferBytes the maximum size of Netty's buffers, which hold the replication backlog and client output
/// @param knowsJvmLimits false only for [#NONE]
public record BufferLimits(long heapBytes, long bufferBytes, boolean knowsJvmLimits) {
    static final BufferLimits NONE = new BufferLimits(0, 0, false);

    /// Slightly below Java's maximum array size, so that small replies still fit after the largest one.
    private static final int MAX_REPLY_BYTES = Integer.MAX_VALUE - (64 << 20);

    /// The lowest limit on the bytes that one script or transaction may replicate, however short memory is.
    private static final long MIN_CHANGES_BYTES = 128 << 10;

    private static final long MIN_ELEMENTS_BYTES = 1 << 20;

    private static final long MIN_NAME_BYTES = 64 << 10;
    private static final int KEY_SIZE_DIVISOR = 32;

    public BufferLimits {
        if (knowsJvmLimits && (heapBytes <= 0 || bufferBytes <= 0)) {
            throw new IllegalArgumentException(
                    "heapBytes and bufferBytes must be positive, got " + heapBytes + " and " + bufferBytes + " bytes");
        }
    }

    public BufferLimits(long heapBytes, long bufferBytes) {
        this(heapBytes, bufferBytes, true);
    }

    /// The limit on replica output buffers and the replication backlog together.
    public long outputBytes() {
        return knowsJvmLimits ? bufferBytes / 2 : Long.MAX_VALUE;
    }

    /// The limit on all client output buffers. With [#outputBytes], it leaves 1/8 of Netty's memory for fragmentation.
    public long clientOutputBytes() {
        return knowsJvmLimits ? bufferBytes / 8 * 3 : Long.MAX_VALUE;
    }

    /// The maximum string size. Two such strings fit in a replica's output buffer, and a script can hold one on the
    /// heap.
    public long valueBytes() {
        return knowsJvmLimits ? Math.min(heapBytes, bufferBytes) / 4 : Long.MAX_VALUE;
    }

    /// The limit on the total size of one request's off-heap arguments.
    long requestBytes() {
        return knowsJvmLimits ? heapBytes / 2 : Long.MAX_VALUE;
    }

    /// The limit on large values outside the keyspace: being received, queued, or deleted but still being sent.
    long detachedBytes() {
        return knowsJvmLimits ? heapBytes : Long.MAX_VALUE;
    }

    /// The maximum bytes that one request may add to a collection. Elements are encoded, popped and moved on the heap,
    /// which takes more copies than a string does.
    public long elementsBytes() {
        return Math.max(MIN_ELEMENTS_BYTES, valueBytes() / 2);
    }

    /// The maximum length of a new key. Expiry and eviction copy the key for replication, subscribers and tracking
    /// clients, and one SCAN step returns dozens of keys.
    public long nameBytes() {
        return Math.max(MIN_NAME_BYTES, valueBytes() / KEY_SIZE_DIVISOR);
    }

    /// The maximum reply size. A reply is built on the heap and sent from Netty's buffers, so it must fit both.
    public int replyBytes() {
        long max = knowsJvmLimits ? Math.min(heapBytes, bufferBytes) / 3 : Integer.MAX_VALUE;
        return (int) Math.min(MAX_REPLY_BYTES, max);
    }

    /// The heap limit for the propagated writes of one script or transaction. A replica also buffers them all until
    /// EXEC.
    long changesBytes() {
        return knowsJvmLimits ? Math.max(MIN_CHANGES_BYTES, Math.min(heapBytes, bufferBytes) / 2) : Long.MAX_VALUE;
    }

    /// The heap limit for the replicated writes of one script or transaction, lowered when pending requests already
    /// use `waitingBytes`, so that the two together cannot fill the heap.
    long changesBytes(long waitingBytes) {
        long crowding = Math.max(0, waitingBytes - heapBytes / 4) / 2 * 3;
        return Math.max(MIN_CHANGES_BYTES, changesBytes() - crowding);
    }
}
