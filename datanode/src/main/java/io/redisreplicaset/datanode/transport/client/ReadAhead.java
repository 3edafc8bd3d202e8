package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.buffer.Spill;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/// A waiting client's unparsed input, which follows its [QueryBuffer]. It is on disk, except for what the disk
/// refuses.
final class ReadAhead {
    /// A shorter piece counts as this much, which bounds the number of handles on the heap.
    private static final int MIN_PIECE_BYTES = 16 * 1024;

    private final Deque<ByteBuf> pieces = new ArrayDeque<>(0);
    private final Spill disk;
    private final QueryBufferBudget budget;
    private final QueryBuffer.Sender sender;
    private long countedBytes;
    private int heapBytes;

    ReadAhead(Spill disk, QueryBufferBudget budget, QueryBuffer.Sender sender) {
        this.disk = disk;
        this.budget = budget;
        this.sender = sender;
    }

    boolean isEmpty() {
        return countedBytes == 0;
    }

    long bytes() {
        return countedBytes;
    }

    void scanWith(RequestScanner scanner) {
        for (Iterator<ByteBuf> rest = pieces.iterator(); scanner.awaitsMore() && rest.hasNext(); ) {
            scanner.scan(rest.next());
        }
    }

    boolean takesMore(long maxBytes) {
        return countedBytes < maxBytes && heapBytes == 0;
    }

    int heapBytes() {
        return heapBytes;
    }

    void addLast(ByteBuf bytes, byte[] scratch) {
        while (bytes.isReadable()) {
            int length = Math.min(bytes.readableBytes(), scratch.length);
            bytes.readBytes(scratch, 0, length);
            SharedBytes chunk = disk.store(scratch, 0, length);
            if (chunk == null && !sender.mayBuffer(length, heapBytes < Connection.MAX_BYTES_AHEAD)) {
                return;
            }
            pieces.addLast(counted(chunk == null ? Unpooled.copiedBuffer(scratch, 0, length) : viewOf(chunk), 1));
        }
    }

    /// @return false if the disk has no space
    boolean addFirst(byte[] bytes, int length) {
        SharedBytes chunk = disk.store(bytes, 0, length);
        if (chunk != null) {
            pieces.addFirst(counted(viewOf(chunk), 1));
        }
        return chunk != null;
    }

    /// The caller must release the result.
    ByteBuf removeFirst() {
        return counted(pieces.removeFirst(), -1);
    }

    /// The caller must release the result.
    List<ByteBuf> removeAll() {
        List<ByteBuf> all = new ArrayList<>();
        while (!isEmpty()) {
            all.add(removeFirst());
        }
        return all;
    }

    static int heapBytesOf(ByteBuf piece) {
        return piece.isDirect() ? 0 : piece.readableBytes();
    }

    private static ByteBuf viewOf(SharedBytes chunk) {
        ByteBuf view = chunk.retainedByteBuf(0, chunk.length());
        chunk.release();
        return view;
    }

    private ByteBuf counted(ByteBuf piece, int sign) {
        countedBytes += (long) sign * Math.max(MIN_PIECE_BYTES, piece.readableBytes());
        int onHeap = sign * heapBytesOf(piece);
        heapBytes += onHeap;
        budget.resized(0, onHeap);
        return piece;
    }
}
