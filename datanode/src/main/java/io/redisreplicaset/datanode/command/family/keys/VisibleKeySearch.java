package io.redisreplicaset.datanode.command.family.keys;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// The fallback of RANDOMKEY for a shard that stores mostly hidden keys. It scans on from a random bucket, in slices
/// between which other clients are served.
final class VisibleKeySearch implements BlockReason.ForScan {
    private static final int STEPS_PER_SLICE = 256;

    /// A transaction or script cannot wait, and gets nil after this many slices.
    private static final int MAX_ATOMIC_SLICES = 8;

    private final Database database;
    private final long nowMillis;
    private final boolean seesExpired;
    private long cursor = ThreadLocalRandom.current().nextLong();

    /// One pass from the random bucket and a full one. If the table shrinks, the first cursor may never recur.
    private int passesLeft = 2;

    private byte @Nullable [] found;

    private VisibleKeySearch(Invocation in) {
        this.database = in.database();
        this.nowMillis = in.nowMillis();
        this.seesExpired = in.seesExpired();
    }

    static void reply(Invocation in) {
        VisibleKeySearch search = new VisibleKeySearch(in);
        for (int slices = 1; !search.advance() && slices < MAX_ATOMIC_SLICES; slices++) {
            if (!in.isInTransaction()) {
                in.client().block(search);
                return;
            }
            in.spend(STEPS_PER_SLICE);
        }
        search.write(in.reply());
    }

    @Override
    public boolean advance() {
        for (int step = 0; step < STEPS_PER_SLICE; step++) {
            cursor = database.scan(cursor, this::visit);
            if (found != null || (cursor == 0 && --passesLeft == 0)) {
                return true;
            }
        }
        return false;
    }

    private void visit(StoredKey key) {
        if (found == null && !database.isHidden(key) && (seesExpired || !key.isExpired(nowMillis))) {
            found = key.bytes();
        }
    }

    @Override
    public void write(RespWriter reply) {
        if (found == null) {
            reply.nil();
            return;
        }
        int mark = reply.length();
        try {
            reply.bulk(found);
        } catch (RespOverflowException _) {
            reply.replaceWithError(mark, "OOM not enough heap memory for the name of the chosen key. Try again");
        }
    }

    @Override
    public void release() {}
}
