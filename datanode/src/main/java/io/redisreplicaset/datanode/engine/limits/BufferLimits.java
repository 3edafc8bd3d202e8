package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.resp.RespLimits;

/// The windows of flow control, which grow with the data node. A producer waits when its window is full, and one
/// request may exceed any window. Only the [MemoryBudget] refuses work.
///
/// @param heapBytes the nominal size of the Java heap
/// @param bufferBytes the nominal size of Netty's buffers
/// @param replyBytes the maximum size of a reply
/// @param knowsJvmLimits false only for [#NONE], where the nominal sizes are unknown

public record BufferLimits(long heapBytes, long bufferBytes, int replyBytes, boolean knowsJvmLimits) {
    static final BufferLimits NONE = new BufferLimits(0, 0, RespLimits.MAX_OUTPUT_BYTES, false);

    private static final long MIN_NAME_BYTES = 64 << 10;
    private static final int KEY_SIZE_DIVISOR = 32;

    public BufferLimits {
        if (knowsJvmLimits && (heapBytes <= 0 || bufferBytes <= 0)) {
            throw new IllegalArgumentException(
                    "heapBytes and bufferBytes must be positive, got " + heapBytes + " and " + bufferBytes + " bytes");
        }
    }

    public BufferLimits(long heapBytes, long bufferBytes) {
        this(heapBytes, bufferBytes, RespLimits.MAX_OUTPUT_BYTES, true);
    }

    /// How far a replica may fall behind in memory, not counting the largest write. It also bounds the backlog.
    public long outputBytes() {
        return knowsJvmLimits ? bufferBytes / 2 : Long.MAX_VALUE;
    }

    /// The window for replies that wait for a quorum or the AOF.
    long heldReplyBytes() {
        return knowsJvmLimits ? bufferBytes / 32 * 3 : Long.MAX_VALUE;
    }

    /// The window for commands that wait on the heap for a disk or another shard.
    public long queueBytes() {
        return knowsJvmLimits ? Math.min(heapBytes, bufferBytes) / 4 : Long.MAX_VALUE;
    }

    /// The maximum length of a new key name. It is small because many copies can be on the heap at once: SCAN
    /// returns dozens of names, and an expired or evicted key's name goes to replicas and clients.
    public long nameBytes() {
        return Math.max(MIN_NAME_BYTES, queueBytes() / KEY_SIZE_DIVISOR);
    }

    /// The maximum length of a subscribed channel's name.
    public long channelBytes() {
        return Math.max(SharedBytes.MIN_BYTES, queueBytes() / 2);
    }
}
