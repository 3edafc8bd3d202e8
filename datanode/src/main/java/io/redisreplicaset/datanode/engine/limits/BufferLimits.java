package io.redisreplicaset.datanode.engine.limits;

/// The size limits for each kind of buffer, and for single requests and replies. No memory is set aside for them: only
/// what they actually use counts against the [MemoryBudget].
///
/// @param heapBytes the maximum Java heap size
/// @param bufferBytes the maximum size of Netty's buffers, which hold the replication backlog and client output
/// @param knowsJvmLimits false only for [#NONE], where those two sizes are unknown
public record BufferLimits(long heapBytes, long bufferBytes, boolean knowsJvmLimits) {
    static final BufferLimits NONE = new BufferLimits(0, 0, false);

    /// Slightly below Java's maximum array size, so that small replies still fit after the largest one.
    private static final int MAX_REPLY_BYTES = Integer.MAX_VALUE - (64 << 20);

    /// A script or transaction may always buffer at least this many bytes for replication, even when memory is short.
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

    /// The limit on all client output buffers together: 3/8 of Netty's memory. Replication gets 1/2
    /// ([#outputBytes]), and 1/8 is left for fragmentation.
    public long clientOutputBytes() {
        return knowsJvmLimits ? bufferBytes / 8 * 3 : Long.MAX_VALUE;
    }

    /// The maximum size of a string value. It is chosen so that two such values fit in a replica's output buffer,
    /// and one fits on the heap for a script.
    public long valueBytes() {
        return knowsJvmLimits ? Math.min(heapBytes, bufferBytes) / 4 : Long.MAX_VALUE;
    }

    /// The limit on the total size of one request's off-heap arguments.
    long requestBytes() {
        return knowsJvmLimits ? heapBytes / 2 : Long.MAX_VALUE;
    }

    /// The limit on the total size of large values that belong to no key, such as arguments being received or
    /// queued, and deleted values still being sent to a client.
    long detachedBytes() {
        return knowsJvmLimits ? heapBytes : Long.MAX_VALUE;
    }

    /// The maximum bytes that one request may add to a list, hash or other collection. It is lower than the limit
    /// for strings, because elements are copied on the heap more often.
    public long elementsBytes() {
        return Math.max(MIN_ELEMENTS_BYTES, valueBytes() / 2);
    }

    /// The maximum length of a new key name. It is small because many copies can be on the heap at once: SCAN
    /// returns dozens of names, and an expired or evicted key's name goes to replicas and clients.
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

    /// How much heap one script or transaction may use to buffer its writes for replication. The limit shrinks as
    /// queued requests use more heap (`waitingBytes`), so that together they cannot fill it.
    long changesBytes(long waitingBytes) {
        long crowding = Math.max(0, waitingBytes - heapBytes / 4) / 2 * 3;
        return Math.max(MIN_CHANGES_BYTES, changesBytes() - crowding);
    }
}
