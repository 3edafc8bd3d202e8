package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.keyspace.BatchScan;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.List;

/// Deletes the keys of slots that the shard no longer needs, in time slices. Replicas receive UNLINK commands.
final class SlotCleanup {
    private static final byte[] UNLINK = Ascii.bytes("UNLINK");
    private static final long SLICE_NANOS = 1_000_000;

    /// After a handover, the held clients reconnect and refresh their slot maps. They get the CPU first.
    private static final long START_DELAY_NANOS = 50_000_000;

    private final ShardParts parts;
    private final Keyspace keyspace;
    private final BatchScan scan;
    private SlotSet slots = SlotSet.EMPTY;
    private long keysLeft;
    private long startNanos;
    private int database;
    private long cursor;
    private long deletedKeys;

    SlotCleanup(ShardParts parts) {
        this.parts = parts;
        this.keyspace = parts.dataset().keyspace();
        this.scan = new BatchScan(keyspace.memory());
    }

    /// Replaces the slots to delete. The scan wraps around, so it need not start over.
    void retarget(SlotSet garbage) {
        if (!hasWork()) {
            startNanos = parts.env().clock().nanos() + START_DELAY_NANOS;
        }
        slots = garbage;
        keysLeft = keyspace.keysIn(slots);
    }

    boolean hasWork() {
        return keysLeft > 0;
    }

    boolean isDue(long nowNanos) {
        return hasWork() && nowNanos - startNanos >= 0;
    }

    void runSlice() {
        long deadline = parts.env().clock().nanos() + SLICE_NANOS;
        do {
            deleteBatch(keyspace.database(database));
        } while (cursor != 0 && parts.env().clock().nanos() - deadline < 0);
        if (cursor == 0) {
            database = (database + 1) % keyspace.databaseCount();
            // A flush may have deleted some of the keys.
            keysLeft = keyspace.keysIn(slots);
        }
        if (!hasWork()) {
            parts.env().log().notice("Deleted " + deletedKeys + " keys of slots that this shard does not serve");
            deletedKeys = 0;
        }
    }

    private void deleteBatch(Database from) {
        List<byte[]> names = new ArrayList<>();
        cursor = scan.scan(from, cursor, key -> {
            if (slots.contains(key.hashSlot())) {
                names.add(key.bytes());
                from.remove(key);
            }
        });
        keyspace.endCommand();
        if (names.isEmpty()) {
            return;
        }
        keysLeft -= names.size();
        deletedKeys += names.size();
        parts.stats().dirty += names.size();
        names.addFirst(UNLINK);
        parts.writePath().propagation().gather(from.index(), names.toArray(byte[][]::new));
        parts.writePath().propagation().commit(true);
    }
}
