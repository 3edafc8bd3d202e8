package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.buffer.ByteSink;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.resp.RequestParser;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.QueryBufferPool;
import org.jspecify.annotations.Nullable;

/// A client's query buffer: an incomplete request, or requests queued behind a blocked one. All of it counts against
/// the [QueryBufferBudget].
final class QueryBuffer {
    /// If a request announces a length up to this, its whole buffer is allocated at once. A larger request's buffer
    /// grows as the data arrives.
    private static final int MAX_PREALLOCATED_BYTES = 4 * 1024 * 1024;

    /// The query buffer grows by up to this factor at a time. The factor is large because each resize copies the
    /// data and leaves the old array for the GC.
    private static final long GROWTH_FACTOR = 8;

    /// The heap overhead of a parsed argument until its command ends. An empty argument takes only 6 bytes on the wire.
    private static final int ARGUMENT_BYTES = 48;

    private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;

    private static final int LONG_REQUEST_BYTES = 256 * 1024;

    interface Sender {
        /// Whether there is memory to buffer `bytes` more of the client's input. If there is not, the client is
        /// disconnected.
        boolean mayBuffer(long bytes, boolean isSmall);
    }

    private final QueryBufferBudget budget;
    private final QueryBufferPool spare;
    private final RequestParser parser;
    private final Sender sender;
    private byte[] pending = new byte[0];
    private int pendingLength;
    private long argumentsBytes;

    QueryBuffer(QueryBufferBudget budget, QueryBufferPool spare, RequestParser parser, Sender sender) {
        this.budget = budget;
        this.spare = spare;
        this.parser = parser;
        this.sender = sender;
    }

    byte[] bytes() {
        return pending;
    }

    int length() {
        return pendingLength;
    }

    /// The total buffered input: [#length] plus the bytes of large arguments, which are received directly into
    /// off-heap memory.
    int receivedBytes() {
        return (int) Math.min(Integer.MAX_VALUE, pendingLength + parser.offHeapBytes() - parser.unfilledOffHeapBytes());
    }

    /// A large argument is received directly into off-heap memory instead of the query buffer. This moves newly
    /// read bytes there.
    ///
    /// @return the number of bytes moved
    int divert(ByteBuf bytes, byte[] scratch) {
        int offered = Math.min(bytes.readableBytes(), scratch.length);
        bytes.getBytes(bytes.readerIndex(), scratch, 0, offered);
        int taken = parser.divert(scratch, 0, offered);
        bytes.skipBytes(taken);
        return taken;
    }

    /// Returns the client's unexecuted requests exactly as they were sent, so that a switchover can pass them to
    /// the new master. Returns null if part of them was dropped because memory ran out.
    @Nullable
    ByteBuf asReceived() {
        CompositeByteBuf all = Unpooled.compositeBuffer(Integer.MAX_VALUE);
        ByteSink sink = new ByteSink() {
            @Override
            public void append(byte[] bytes, int offset, int length) {
                all.addComponent(true, Unpooled.wrappedBuffer(bytes, offset, length));
            }

            @Override
            public void append(SharedBytes bytes) {
                all.addComponent(true, bytes.retainedByteBuf(0, bytes.length()));
            }
        };
        if (parser.writeUnparsed(pending, pendingLength, sink)) {
            return all;
        }
        all.release();
        return null;
    }

    /// Discards the first `count` bytes, whose requests have been executed.
    void drop(int count) {
        if (count > 0) {
            pendingLength -= count;
            System.arraycopy(pending, count, pending, 0, pendingLength);
        }
        if (pendingLength == 0) {
            spare.give(pending);
            clear();
        }
    }

    /// Discards all buffered input. The array is not returned to the pool, because a running command may still read
    /// its arguments from it.
    void clear() {
        pendingLength = 0;
        replacePending(new byte[0]);
        parser.reset();
        countArguments();
    }

    /// Stores the bytes left over from a socket read, such as an incomplete request. The query buffer must be empty.
    void keep(byte[] source, int from, int to) {
        int length = to - from;
        if (length == 0) {
            return;
        }
        int size = sizeFor(length);
        if (sender.mayBuffer(size, true)) {
            byte[] next = spare.take(size);
            System.arraycopy(source, from, next, 0, length);
            replacePending(next);
            pendingLength = length;
        }
    }

    void append(ByteBuf bytes, int count) {
        int needed = pendingLength + count;
        if (needed > pending.length) {
            int size = sizeFor(needed);
            if (!sender.mayBuffer(size, false)) {
                return;
            }
            byte[] next = spare.take(size);
            System.arraycopy(pending, 0, next, 0, pendingLength);
            replacePending(next);
        }
        bytes.readBytes(pending, pendingLength, count);
        pendingLength = needed;
    }

    /// Chooses the query buffer's new size. It grows several times over, but not beyond the current request's
    /// announced or expected length. If memory is short, it grows only by 1/32.
    private int sizeFor(int needed) {
        long missing = parser.bytesMissing(needed);
        long known = missing > 1 ? needed + missing : needed;
        long expected = known;
        if (parser.parsedBytes() > LONG_REQUEST_BYTES) {
            // RESP does not announce the total size of a request with many arguments. Grow the buffer by at least 1/4,
            // so that it is not resized on every read. A resize near the end would take twice the request's memory.
            known = Math.max(known, parser.parsedBytes() * 5L / 4);
            expected = Math.max(known, parser.expectedBytes() / 32 * 33 + MainEventLoop.READ_BYTES);
        }
        long max = Math.clamp(pending.length * GROWTH_FACTOR, MAX_PREALLOCATED_BYTES, MAX_ARRAY_BYTES);
        long expectedSize = Math.max(needed, Math.min(expected, max));
        long size = Math.max(needed, Math.min(known, max));
        if (expectedSize > size && budget.has(expectedSize)) {
            return (int) expectedSize;
        }
        return (int) (budget.has(size) ? size : Math.min(size, needed + needed / 32L));
    }

    private void replacePending(byte[] next) {
        budget.resized(pending.length, next.length);
        pending = next;
    }

    /// Counts the arguments parsed so far against the memory limit for query buffers. Each argument of an
    /// incomplete request uses some heap in addition to its bytes.
    void countArguments() {
        long bytes = pendingLength == 0 ? 0 : (long) parser.parsedArguments() * ARGUMENT_BYTES;
        if (bytes <= argumentsBytes || sender.mayBuffer(bytes - argumentsBytes, bytes < MainEventLoop.READ_BYTES)) {
            budget.resized(argumentsBytes, bytes);
            argumentsBytes = bytes;
        }
    }
}
