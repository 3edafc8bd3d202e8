package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestParser;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Requests in their wire form, which is far more compact than an object for each. Full blocks move off the heap.
final class RequestQueue {
    /// Below this size, a request is always copied into a block.
    private static final int BLOCK_BYTES = 128 * 1024;

    private static final byte[] NO_BYTES = {};

    private sealed interface Part {}

    /// Whole requests.
    private record Block(Chunks bytes) implements Part {}

    /// A request with a large string, which the data set takes over without a copy.
    private record Kept(Request request) implements Part {}

    private final QueryBufferBudget budget;
    private final Deque<Part> parts = new ArrayDeque<>(0);

    /// The newest requests.
    private final RespWriter open = new RespWriter(256);

    private int largestBlockBytes;
    private int largestCount;

    /// Holds one block at a time, from the first visit to the end of [#drain]. Only one copy is reserved.
    private byte[] visited = NO_BYTES;

    private final RequestParser parser = new RequestParser();

    RequestQueue(QueryBufferBudget budget) {
        this.budget = budget;
    }

    /// Adds a copy of the request.
    ///
    /// @throws ErrorReply there is no memory for it
    void add(Request request) {
        long bytes = request.rawLength() > 0
                ? request.rawLength()
                : RespWriter.maxRequestBytes(request.count(), request.argumentBytes());
        if (open.length() > 0 && open.length() + bytes > BLOCK_BYTES) {
            addBlock(open.buffer(), 0, open.length());
            clearOpen();
        }
        if (bytes <= BLOCK_BYTES) {
            budget.take(bytes);
            int before = open.length();
            open.request(request);
            budget.resized(bytes, open.length() - before);
        } else if (request.rawLength() > 0) {
            addBlock(request.buffer(), request.rawOffset(), request.rawLength());
        } else {
            parts.add(new Kept(budget.keep(request)));
            return;
        }
        largestCount = Math.max(largestCount, request.count());
    }

    private void addBlock(byte[] bytes, int offset, int length) {
        Chunks block = Chunks.offHeap(budget.memory());
        if (!block.tryAppend(bytes, offset, length)) {
            throw ErrorReply.noMemory("the commands of this transaction");
        }
        parts.add(new Block(block));
        largestBlockBytes = Math.max(largestBlockBytes, length);
    }

    /// The heap that [#forEach] and [#drain] still need.
    long heapBytesToVisit() {
        return visited.length < largestBlockBytes ? largestBlockBytes + (long) largestCount * Request.INDEX_BYTES : 0;
    }

    /// Visits each request, which is valid only during its visit.
    void forEach(Consumer<Request> visitor) {
        parts.forEach(part -> visit(part, visitor, false));
        parse(open.buffer(), open.length(), visitor);
    }

    /// Like [#forEach], but frees each block before its requests are visited, so that they can use its memory.
    ///
    /// @param mayRunAgain whether the visited requests may still be needed. Once false, it must stay false
    void drain(BooleanSupplier mayRunAgain, Consumer<Request> visitor) {
        int kept = 0;
        for (Iterator<Part> unvisited = parts.iterator(); unvisited.hasNext() && mayRunAgain.getAsBoolean(); kept++) {
            visit(unvisited.next(), visitor, false);
        }
        if (kept < parts.size() || !mayRunAgain.getAsBoolean()) {
            for (int i = 0; i < kept; i++) {
                free(parts.removeFirst());
            }
            while (!parts.isEmpty()) {
                visit(parts.getFirst(), visitor, true);
                free(parts.removeFirst());
            }
        }
        parse(open.buffer(), open.length(), visitor);
        // A postponed transaction must not hold this memory while it waits for more.
        replaceVisited(NO_BYTES);
        parser.releaseRequest();
    }

    private void visit(Part part, Consumer<Request> visitor, boolean frees) {
        switch (part) {
            case Kept(Request request) -> visitor.accept(request);
            case Block(Chunks chunks) -> {
                if (visited.length < largestBlockBytes) {
                    replaceVisited(new byte[largestBlockBytes]);
                    parser.ensureCapacity(largestCount);
                }
                ByteBuffer copy = ByteBuffer.wrap(visited);
                chunks.asByteBuffers().forEach(copy::put);
                if (frees) {
                    chunks.clear();
                }
                parse(visited, copy.position(), visitor);
            }
        }
    }

    private void replaceVisited(byte[] next) {
        budget.resized(visited.length, next.length);
        visited = next;
    }

    private void parse(byte[] bytes, int length, Consumer<Request> visitor) {
        parser.limits(length, true);
        for (int at = 0; parser.parse(bytes, at, length); at += parser.consumed()) {
            visitor.accept(parser.request());
        }
    }

    private void free(Part part) {
        switch (part) {
            case Kept(Request request) -> budget.free(request);
            case Block(Chunks chunks) -> chunks.clear();
        }
    }

    private void clearOpen() {
        budget.resized(open.length(), 0);
        open.clear();
    }

    void clear() {
        while (!parts.isEmpty()) {
            free(parts.removeFirst());
        }
        clearOpen();
        replaceVisited(NO_BYTES);
    }
}
