package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.slots.HashSlot;
import java.util.LinkedHashSet;
import java.util.Set;

/// CLUSTER COUNTKEYSINSLOT and GETKEYSINSLOT. Keys are not indexed by slot, so the latter scans the database until
/// it has enough. An instance is one such scan, during which other clients are served.
final class SlotKeys implements BlockReason.ForScan {
    /// Roughly 0.2 ms of work.
    private static final int STEPS_PER_SLICE = 256;

    private final Database database;
    private final QueryBufferBudget budget;
    private final int slot;
    private final long wanted;

    /// A set, because a scan may visit a key twice if the hash table shrinks.
    private final Set<KeyBytes> found = new LinkedHashSet<>();

    private long cursor;
    private boolean isOutOfMemory;

    private SlotKeys(Database database, QueryBufferBudget budget, int slot, long wanted) {
        this.database = database;
        this.budget = budget;
        this.slot = slot;
        this.wanted = wanted;
    }

    static void count(Invocation in) {
        long slot = in.longArgument(2);
        if (slot < 0 || slot >= HashSlot.COUNT) {
            throw new ErrorReply("ERR Invalid slot");
        }
        in.reply().integer(visibleKeys(in, (int) slot));
    }

    private static int visibleKeys(Invocation in, int slot) {
        return in.node().keyspace().slotFilter().hides(slot) ? 0 : in.database().keysInSlot(slot);
    }

    static void list(Invocation in) {
        long slot = in.longArgument(2);
        long count = in.longArgument(3);
        if (slot < 0 || slot >= HashSlot.COUNT || count < 0) {
            throw new ErrorReply("ERR Invalid slot or number of keys");
        }
        long wanted = Math.min(count, visibleKeys(in, (int) slot));
        SlotKeys scan = new SlotKeys(in.database(), in.node().clients().queryBufferBudget(), (int) slot, wanted);
        if (!in.isInTransaction()) {
            in.client().block(scan);
            return;
        }
        try {
            while (!scan.advance()) {
                in.spend(STEPS_PER_SLICE);
            }
            scan.write(in.reply());
        } finally {
            scan.release();
        }
    }

    @Override
    public boolean advance() {
        for (int step = 0; step < STEPS_PER_SLICE; step++) {
            cursor = database.scan(cursor, this::visit);
            if (cursor == 0 || found.size() == wanted || isOutOfMemory) {
                return true;
            }
        }
        return false;
    }

    private void visit(StoredKey key) {
        if (found.size() == wanted || key.hashSlot() != slot || database.isHidden(key)) {
            return;
        }
        KeyBytes name = new KeyBytes(key.bytes());
        if (!found.contains(name)) {
            try {
                budget.keep(name);
                found.add(name);
            } catch (ErrorReply _) {
                isOutOfMemory = true;
            }
        }
    }

    @Override
    public void write(RespWriter reply) {
        int mark = reply.length();
        if (isOutOfMemory || !tryWriteKeys(reply)) {
            reply.replaceWithError(mark, "OOM not enough heap memory for so many keys at once. Request fewer keys");
        }
    }

    private boolean tryWriteKeys(RespWriter reply) {
        try {
            reply.array(found.size());
            found.forEach(name -> reply.bulk(name.bytes()));
            return true;
        } catch (RespOverflowException _) {
            return false;
        }
    }

    @Override
    public void release() {
        found.forEach(budget::free);
    }
}
