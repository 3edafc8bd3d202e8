package io.redisreplicaset.datanode.resp;

import org.jspecify.annotations.Nullable;

/// Parses a replication stream or an AOF one request at a time, while it reads ahead in a [RequestBatch] to prefetch
/// keys. Each request is parsed once. Those that no batch takes go through the caller's [RequestParser].
public final class LookAheadParser {
    private final RequestParser parser;
    private final RequestBatch batch = new RequestBatch();
    private final PrefetchHook hook;

    /// The number of the batch's requests that have been returned.
    private int returned;

    private int prefetched;
    private int consumed;

    public LookAheadParser(RequestParser parser, PrefetchHook hook) {
        this.parser = parser;
        this.hook = hook;
    }

    /// Returns the request that starts at `from`; null if it is incomplete. After a request, the caller must either
    /// continue [#consumed] bytes further on in the unchanged buffer, or call [#endBatch].
    ///
    /// @throws RespProtocolException if the input is malformed
    public @Nullable Request next(byte[] buffer, int from, int to) {
        if (returned == batch.size() && !beginBatch(buffer, from, to)) {
            boolean isComplete = parser.parse(buffer, from, to);
            consumed = parser.consumed();
            return isComplete ? parser.request() : null;
        }
        if (returned == prefetched) {
            prefetched = hook.prefetch(batch, returned);
        }
        Request request = batch.request(returned++);
        consumed = request.rawLength();
        return request;
    }

    private boolean beginBatch(byte[] buffer, int from, int to) {
        endBatch();
        if (parser.parsedBytes() > 0) {
            return false;
        }
        parser.releaseRequest();
        return batch.parse(buffer, from, to);
    }

    /// The number of buffer bytes that the last returned request occupied.
    public int consumed() {
        return consumed;
    }

    /// Forgets the requests that were parsed ahead. Must be called before their buffer changes.
    public void endBatch() {
        hook.endBatch();
        batch.clear();
        returned = 0;
        prefetched = 0;
    }
}
