package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.Prefetch;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestPeeker;
import java.util.function.IntConsumer;

/// Prefetches the keys of pipelined requests into the CPU cache before they run, so that their cache misses overlap. It
/// affects only performance.
public final class PipelinePrefetcher {
    /// The number of keys per prefetch batch, chosen to fit the L1 cache.
    private static final int KEYS_PER_BATCH = 32;

    /// A smaller data set fits in the CPU cache and needs no prefetching.
    private static final long MIN_BYTES = 512 * 1024;

    private final Keyspace keyspace;
    private final CommandTable commands;
    private final RequestPeeker peeker = new RequestPeeker();
    private final IntConsumer noteKey = this::noteKey;

    private final Prefetch keys;

    public PipelinePrefetcher(Keyspace keyspace, CommandTable commands) {
        this.keyspace = keyspace;
        this.commands = commands;
        this.keys = new Prefetch(keyspace.memory());
    }

    /// Prefetches the keys of the next requests in `buffer[from, to)`.
    ///
    /// @return the index of the first request that was not examined
    public int prefetch(Client client, byte[] buffer, int from, int to) {
        if (keyspace.memory().usedBytes() < MIN_BYTES) {
            return to;
        }
        int next = from;
        while (keys.size() < KEYS_PER_BATCH && next < to) {
            int end = peeker.next(buffer, next, to);
            if (end < 0) {
                next = to;
                break;
            }
            noteKeys(peeker.request());
            next = end;
        }
        peeker.releaseBuffer();
        keys.run(keyspace.database(client.database()), buffer);
        return next;
    }

    private void noteKeys(Request request) {
        Command command = commands.find(request);
        CommandSpec spec = command == null ? null : command.spec();
        if (spec == null || !spec.acceptsArity(request.count())) {
            return;
        }
        int element = spec.elementAt(request);
        if (element == 0) {
            spec.findKeys(request, noteKey);
        } else {
            keys.add(request.offset(1), request.length(1), request.offset(element), request.length(element));
        }
    }

    private void noteKey(int position) {
        keys.add(peeker.request().offset(position), peeker.request().length(position));
    }
}
