package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.value.extended.InvalidValueException;

/// BF.SCANDUMP and BF.LOADCHUNK, which copy a filter in chunks, also from and to Redis.
final class ChunkCommands {
    /// Redis returns up to 16 MiB, but accepts any size. A smaller reply fits a small pod.
    private static final int MAX_CHUNK_BYTES = 1 << 20;

    private static final String BAD_DATA = "ERR received bad data";

    private ChunkCommands() {}

    static void scanDump(Invocation in) {
        FilterReader filter = FilterLookup.forRead(in);
        long iterator = in.longArgument(2, Long.MIN_VALUE, Long.MAX_VALUE, "Second argument must be numeric");
        RespWriter reply = in.reply();
        reply.array(2);
        if (iterator == 0) {
            reply.integer(FilterChunks.HEADER_ITERATOR);
            reply.bulk(filter.header().toBytes());
            return;
        }
        FilterReader.Place place = filter.locate(iterator - FilterChunks.HEADER_ITERATOR);
        if (place == null) {
            reply.integer(0);
            reply.bulk("");
            return;
        }
        int length = (int) Math.min(MAX_CHUNK_BYTES, place.remainingBytes());
        reply.integer(iterator + length);
        int at = reply.bulkFrame(length);
        for (int done = 0; done < length; ) {
            long offset = place.offset() + done;
            int piece = Math.min(length - done, place.bitmap().restOfSegment(offset));
            filter.data().copyOut(place.bitmap().at(offset), reply.buffer(), at + done, piece);
            done += piece;
        }
    }

    static void loadChunk(Invocation in) {
        long iterator = in.longArgument(2, Long.MIN_VALUE, Long.MAX_VALUE, "ERR Second argument must be numeric");
        BloomFilter filter = FilterLookup.optional(in, in.lookupWrite(1));
        if (filter != null) {
            loadBits(in, filter, iterator);
        } else if (iterator == FilterChunks.HEADER_ITERATOR) {
            FilterAllocation.store(in, FilterAllocation.allocate(in, header(in), 0));
        } else {
            throw FilterLookup.notFound();
        }
        in.reply().ok();
    }

    private static FilterHeader header(Invocation in) {
        try {
            return FilterHeader.parse(in.request().view(3));
        } catch (InvalidValueException _) {
            throw new ErrorReply(BAD_DATA);
        }
    }

    private static void loadBits(Invocation in, BloomFilter filter, long iterator) {
        int length = in.request().length(3);
        if (iterator <= 0 || iterator < length) {
            throw new ErrorReply(BAD_DATA);
        }
        FilterReader.Place place = filter.reader().locate(iterator - length - FilterChunks.HEADER_ITERATOR);
        if (place == null) {
            throw new ErrorReply("ERR invalid offset - no link found");
        }
        if (length > place.remainingBytes()) {
            throw new ErrorReply("ERR invalid chunk - Too big for current filter");
        }
        filter.overwrite(place, in.request(), 3);
        in.touched(1);
        in.changed();
    }
}
