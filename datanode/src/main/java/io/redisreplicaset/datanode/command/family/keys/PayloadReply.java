package io.redisreplicaset.datanode.command.family.keys;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.persistence.rdb.DumpPayload;
import io.redisreplicaset.datanode.resp.RespWriter;
import org.jspecify.annotations.Nullable;

/// Writes the reply to DUMP. About the first 512 KiB go into the normal reply buffer. The rest goes into off-heap
/// memory, so that a large value does not exhaust the Java heap.
final class PayloadReply implements DumpPayload.Sink {
    private static final int CHUNK_BYTES = SharedBytes.MIN_BYTES;

    private final RespWriter reply;
    private final SharedBytes.Source source;
    private final int mark;
    private @Nullable SharedBytes chunk;
    private int filled;

    private PayloadReply(RespWriter reply, SharedBytes.Source source) {
        this.reply = reply;
        this.source = source;
        this.mark = reply.length();
    }

    static void write(StoredKey key, boolean compresses, RespWriter reply, SharedBytes.Source source) {
        PayloadReply sink = new PayloadReply(reply, source);
        try {
            DumpPayload.write(key, compresses, sink);
            sink.flush();
            reply.bulkAt(sink.mark);
        } finally {
            sink.releaseChunk();
        }
    }

    @Override
    public void take(byte[] buffer, int offset, int count) {
        if (reply.length() - mark < CHUNK_BYTES / 2) {
            reply.raw(buffer, offset, count);
            return;
        }
        for (int done = 0; done < count; ) {
            SharedBytes target = chunk == null || filled == CHUNK_BYTES ? nextChunk() : chunk;
            int part = Math.min(count - done, CHUNK_BYTES - filled);
            target.copyIn(buffer, offset + done, filled, part);
            filled += part;
            done += part;
        }
    }

    private SharedBytes nextChunk() {
        flush();
        chunk = source.allocate(CHUNK_BYTES);
        filled = 0;
        if (chunk == null) {
            throw ErrorReply.memoryRefused();
        }
        return chunk;
    }

    private void flush() {
        if (chunk != null) {
            reply.raw(chunk.slice(0, filled));
        }
        releaseChunk();
    }

    private void releaseChunk() {
        if (chunk != null) {
            chunk.release();
            chunk = null;
        }
    }
}
