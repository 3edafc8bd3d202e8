package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.Prefetch;
import io.redisreplicaset.datanode.resp.PrefetchHook;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestBatch;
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

    private final IntConsumer noteKey = this::noteKey;

    private final Prefetch keys;

    /// The request whose keys are being collected.
    private Request request = new Request();

    public PipelinePrefetcher(Keyspace keyspace, CommandTable commands) {
        this.keyspace = keyspace;
        this.commands = commands;
        this.keys = new Prefetch(keyspace.memory());
    }

    /// Returns a hook that prefetches from the client's selected database.
    public PrefetchHook hookFor(Client client) {
        return new PrefetchHook() {
            @Override
            public int prefetch(RequestBatch batch, int first) {
                return PipelinePrefetcher.this.prefetch(client, batch, first);
            }

            @Override
            public void endBatch() {
                forgetHashes();
            }
        };
    }

    /// Prefetches the keys of the batch's requests from index `first` on. Lookups of these keys reuse their hashes, so
    /// the batch's buffer must not change until [#forgetHashes].
    ///
    /// @return the index of the first request that was not examined
    public int prefetch(Client client, RequestBatch batch, int first) {
        if (keyspace.memory().usedBytes() < MIN_BYTES) {
            return batch.size();
        }
        int next = first;
        while (keys.size() < KEYS_PER_BATCH && next < batch.size()) {
            request = batch.request(next++);
            noteKeys();
        }
        keys.run(keyspace.database(client.database()), batch.buffer());
        return next;
    }

    public void forgetHashes() {
        keyspace.hashCache().clear();
    }

    private void noteKeys() {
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
        keys.add(request.offset(position), request.length(position));
    }
}
