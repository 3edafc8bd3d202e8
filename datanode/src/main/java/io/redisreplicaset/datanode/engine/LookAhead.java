package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.Client;
import io.redisreplicaset.datanode.command.CommandSpec;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestGlance;
import java.util.function.IntConsumer;

/// Looks through pipelined requests before they run, and fetches what belongs to their keys into the processor's
/// cache. One request after the other would wait for the memory each time; so the waits overlap. It changes
/// nothing but speed.
final class LookAhead {
    /// Keys that are fetched together: they fit into the cache nearest to the processor.
    private static final int AT_ONCE = 32;

    /// Smaller databases are in the cache anyway.
    private static final int LEAST_KEYS = 20_000;

    private final Keyspace keyspace;
    private final CommandTable commands;
    private final RequestGlance glance = new RequestGlance();
    private final IntConsumer noteKey = this::noteKey;

    /// The last request of a look may have many keys.
    private final int[] hashes = new int[2 * AT_ONCE];

    private int count;
    private Database database;

    LookAhead(Keyspace keyspace, CommandTable commands) {
        this.keyspace = keyspace;
        this.commands = commands;
        this.database = keyspace.database(0);
    }

    /// Looks at the next requests in `buffer[from, to)`.
    ///
    /// @return where the ones begin that were not looked at
    int look(Client client, byte[] buffer, int from, int to) {
        database = keyspace.database(client.database());
        if (database.size() < LEAST_KEYS) {
            return to;
        }
        count = 0;
        int next = from;
        while (count < AT_ONCE && next < to) {
            int end = glance.next(buffer, next, to);
            if (end < 0) {
                next = to;
                break;
            }
            CommandSpec spec = commands.find(glance.request());
            if (spec != null && spec.takes(glance.request().count())) {
                spec.findKeys(glance.request(), noteKey);
            }
            next = end;
        }
        glance.forget();
        if (count > 1) {
            database.fetch(hashes, count);
        }
        return next;
    }

    private void noteKey(int position) {
        if (count < hashes.length) {
            Request request = glance.request();
            hashes[count++] = database.hash(request.buffer(), request.offset(position), request.length(position));
        }
    }
}
