package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.Engine;
import io.redisreplicaset.datanode.engine.Sessions;
import io.redisreplicaset.datanode.engine.limits.EvictionDemand.Storage;
import io.redisreplicaset.datanode.engine.limits.PausedUploads;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestBatch;
import io.redisreplicaset.datanode.resp.RequestParser;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Parses a client's input and has the engine run the requests, until the input ends or the client has to wait.
///
/// Most requests are parsed in a [RequestBatch]. The others go through the connection's [RequestParser].
final class RequestRunner {
    interface IncompleteWrites {
        /// Returns whether the write that begins with `start` waits off the heap for its rest.
        ///
        /// @param isFirst whether no request of this buffer has run before it
        boolean pauses(Client client, ByteBuf start, boolean isFirst);
    }

    private final Sessions sessions;
    private final Engine engine;
    private final Settings settings;
    private final MainEventLoop mainLoop;
    private final RequestParser parser;
    private final BooleanSupplier isClosing;
    private final IncompleteWrites incompleteWrites;

    /// The buffer position of the next request.
    private int at;

    /// The buffer of the running [RequestParser#parse] call; null outside one.
    private byte @Nullable [] parsing;

    RequestRunner(
            Sessions sessions,
            MainEventLoop mainLoop,
            RequestParser parser,
            BooleanSupplier isClosing,
            IncompleteWrites incompleteWrites) {
        this.sessions = sessions;
        this.engine = sessions.engine();
        this.settings = sessions.settings();
        this.mainLoop = mainLoop;
        this.parser = parser;
        this.isClosing = isClosing;
        this.incompleteWrites = incompleteWrites;
    }

    /// Runs the requests in `buffer[0, to)`.
    ///
    /// @return the number of bytes consumed
    int run(Client client, byte[] buffer, int to) {
        engine.beginBurst(client);
        RequestBatch batch = mainLoop.borrowBatch();
        at = 0;
        boolean isCrowded = sessions.uploads().measuresCrowded();
        try {
            boolean shouldContinue = true;
            while (shouldContinue && at < to) {
                boolean isNew = client.isAuthenticated() && parser.parsedBytes() == 0;
                boolean isBatched = isNew && !isCrowded && batch.parse(buffer, at, to);
                shouldContinue = isBatched ? runBatch(client, batch) : parseAndRun(client, buffer, to, isCrowded);
            }
        } catch (RespProtocolException malformed) {
            engine.protocolError(client, malformed);
            at = to;
        }
        engine.prefetcher().forgetHashes();
        mainLoop.returnBatch(batch);
        engine.endBurst(client);
        parser.releaseRequest();
        return at;
    }

    /// Stops early if RESET logs the client out, because its next request is then subject to lower limits.
    private boolean runBatch(Client client, RequestBatch batch) {
        int prefetched = 0;
        for (int index = 0; index < batch.size() && client.isAuthenticated(); index++) {
            if (index == prefetched) {
                prefetched = engine.prefetcher().prefetch(client, batch, index);
            }
            at = batch.end(index);
            if (!execute(client, batch.request(index))) {
                return false;
            }
        }
        return true;
    }

    private boolean parseAndRun(Client client, byte[] buffer, int to, boolean isCrowded) {
        boolean isNew = parser.parsedBytes() == 0;
        parser.limits(settings.getLong(Directives.PROTO_MAX_BULK_BYTES), client.isAuthenticated());
        boolean isComplete = parse(buffer, to);
        boolean mayPause = isNew || (!isComplete && !parser.hasDiverted() && to - at <= BufferMemory.CHUNK_BYTES);
        if (isCrowded && mayPause && client.isAuthenticated() && pausesWrite(client, buffer, to, isNew, isComplete)) {
            parser.reset();
            return false;
        }
        if (!isComplete) {
            return false;
        }
        at += parser.consumed();
        boolean shouldContinue = execute(client, parser.request());
        parser.releaseRequest();
        return shouldContinue;
    }

    private boolean parse(byte[] buffer, int to) {
        parsing = buffer;
        try {
            return parser.parse(buffer, at, to);
        } finally {
            parsing = null;
        }
    }

    /// How the large argument that the parser has just reached would be stored.
    Storage storageOfArgument(Client client) {
        int index = parser.parsedArguments();
        return parsing == null || index == 0
                ? Storage.NONE
                : sessions.storageOf(client, Request.of(parser.parsedName(parsing, at)), index);
    }

    /// Whether the request at [#at] must wait unparsed.
    private boolean pausesWrite(Client client, byte[] buffer, int to, boolean isNew, boolean isComplete) {
        long bytes = isComplete ? parser.consumed() : to - at + parser.bytesMissing(to - at);
        int arguments = isComplete ? parser.request().count() : parser.parsedArguments();
        return bytes >= PausedUploads.MIN_BYTES
                && arguments > 0
                && !parser.isDiverting()
                && sessions.mayWrite(isComplete ? parser.request() : Request.of(parser.parsedName(buffer, at)))
                && ((isNew && sessions.uploads().pausesWrite(client, bytes))
                        || (!isComplete
                                && incompleteWrites.pauses(
                                        client, Unpooled.wrappedBuffer(buffer, at, to - at), at == 0)));
    }

    /// Returns whether the client's next request may run.
    private boolean execute(Client client, Request request) {
        return engine.run(client, request) && !isClosing.getAsBoolean();
    }
}
