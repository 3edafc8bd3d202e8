package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.Client;
import io.redisreplicaset.datanode.command.CommandSpec;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.Prefetch;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestGlance;
import java.util.function.IntConsumer;

/// Looks through pipelined requests before they run, and fetches what belongs to their keys into the processor's
/// cache. One request after the other would wait for the memory each time; so the waits overlap. It changes
/// nothing but speed.
final class LookAhead {
    /// Keys that are fetched together: they fit into the cache nearest to the processor.
    private static final int AT_ONCE = 32;

    /// Less data are in the cache anyway.
    private static final long LEAST_BYTES = 512 * 1024;

    private final Keyspace keyspace;
    private final CommandTable commands;
    private final RequestGlance glance = new RequestGlance();
    private final IntConsumer noteKey = this::noteKey;

    private final Prefetch keys;

    LookAhead(Keyspace keyspace, CommandTable commands) {
        this.keyspace = keyspace;
        this.commands = commands;
        this.keys = new Prefetch(keyspace.memory());
    }

    /// Looks at the next requests in `buffer[from, to)`.
    ///
    /// @return where the ones begin that were not looked at
    int look(Client client, byte[] buffer, int from, int to) {
        if (keyspace.memory().usedBytes() < LEAST_BYTES) {
            return to;
        }
        int next = from;
        while (keys.size() < AT_ONCE && next < to) {
            int end = glance.next(buffer, next, to);
            if (end < 0) {
                next = to;
                break;
            }
            noteKeys(glance.request());
            next = end;
        }
        glance.forget();
        keys.run(keyspace.database(client.database()), buffer);
        return next;
    }

    private void noteKeys(Request request) {
        CommandSpec spec = commands.find(request);
        if (spec == null || !spec.takes(request.count())) {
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
        keys.add(glance.request().offset(position), glance.request().length(position));
    }
}
