package io.redisreplicaset.datanode.replication.master;

import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Paces the replication stream of an archiver. It is sent in batches, which cost the master fewer system calls than
/// one write per event-loop iteration.
///
/// Each batch is followed by the notice `REPLCONF replicaset-time <Unix milliseconds>`, which says when the stream
/// ended there. Like a commit notice, it counts in no offset. An idle stream gets empty batches.
public final class ArchiveFeed {
    static final long BATCH_NANOS = 100_000_000;

    /// A batch begins early at this size, so that the archiver pins little of the backlog's memory.
    static final long BATCH_BYTES = 256 * 1024;

    private long endOffset;
    private long endMillis;
    private long dueNanos;
    private boolean hasBegun;
    private boolean isSending;

    /// Begins a batch if one is due, and returns whether it did.
    ///
    /// @param streamOffset the end of the replication stream; must not be inside a command or transaction
    public boolean beginIfDue(long streamOffset, long unixMillis, long nowNanos) {
        boolean isDue = !hasBegun || nowNanos - dueNanos >= 0 || streamOffset - endOffset >= BATCH_BYTES;
        if (isSending || !isDue) {
            return false;
        }
        hasBegun = true;
        isSending = true;
        endOffset = streamOffset;
        endMillis = unixMillis;
        dueNanos = nowNanos + BATCH_NANOS;
        return true;
    }

    /// The last offset that may be sent. An archiver gets no write that a quorum lacks.
    public long limit(long commitOffset) {
        return Math.min(endOffset, commitOffset);
    }

    /// Ends the batch once all of it is sent, and returns its notice; otherwise null.
    public byte @Nullable [] finish(long sentOffset) {
        if (!isSending || sentOffset < endOffset) {
            return null;
        }
        isSending = false;
        RespWriter notice = new RespWriter(64);
        notice.texts(List.of("REPLCONF", "replicaset-time", Long.toString(endMillis)));
        return notice.toBytes();
    }
}
