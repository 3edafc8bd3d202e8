package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamRestorer;
import java.util.function.LongSupplier;

/// Builds a stream during loading. The stream is stored under its key only once it is complete.
///
/// @param offset supplies the input offset for error messages
/// @param onComplete stores the completed stream
public record StreamBuilder(StreamRestorer filler, LongSupplier offset, Completion onComplete)
        implements RdbVisitor.Stream {
    /// Called when the stream is complete.
    @FunctionalInterface
    public interface Completion {
        void enter() throws RdbFormatException;
    }

    private void require(boolean isRight, String expected, String got) throws RdbFormatException {
        if (!isRight) {
            throw new RdbFormatException(offset.getAsLong(), expected, got);
        }
    }

    @Override
    public void node(StreamId base, byte[] listpack) throws RdbFormatException {
        require(filler.node(base, listpack), "stream nodes in ID order", base.toString());
    }

    @Override
    public void metadata(long length, StreamId last, StreamId highestDeleted, long added) throws RdbFormatException {
        require(filler.metadata(last, highestDeleted, added), "a last ID not below that of any entry", last.toString());
        long counted = filler.stream().size();
        require(length == counted, "a length of " + counted + " entries", Long.toUnsignedString(length));
    }

    @Override
    public void group(byte[] name, StreamId last, boolean isCounted, long read) throws RdbFormatException {
        require(
                filler.group(name, last, isCounted, read),
                "unique and complete consumer groups",
                "a duplicate or incomplete one");
    }

    @Override
    public void pending(StreamId id, long deliveredMillis, long deliveries) throws RdbFormatException {
        require(filler.pending(id, deliveredMillis, deliveries), "each pending entry once", id + " twice");
    }

    @Override
    public void consumer(byte[] name, long seenMillis, long activeMillis) throws RdbFormatException {
        require(filler.consumer(name, seenMillis, activeMillis), "each consumer of a group once", "one of them twice");
    }

    @Override
    public void released(StreamId id) throws RdbFormatException {
        require(filler.release(id), "a released entry that is pending and has no consumer", id.toString());
    }

    @Override
    public void owns(StreamId id) throws RdbFormatException {
        require(filler.assignPending(id), "a pending entry that no other consumer has", id.toString());
    }

    @Override
    public void end() throws RdbFormatException {
        require(filler.end(), "a consumer for each pending entry", "one without");
        onComplete.enter();
    }
}
