package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.resp.RespWriter;

/// Memory accounting, and the components that keep the process within its memory limit.
public record MemoryLimits(
        MemoryUse use,
        MemoryPressure pressure,
        WriteThrottle writeThrottle,
        PausedUploads uploads,
        UpstreamThrottle upstreamThrottle,
        OutputBufferBudget outputBudget,
        Reservations reservations,
        LimitReport report) {
    /// Creates a writer for replies of any size.
    public RespWriter newReplies(int initialBytes) {
        return new RespWriter(initialBytes, use.bufferLimits().replyBytes(), reservations);
    }
}
