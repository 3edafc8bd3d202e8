package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.limits.WriteAttempt.Shortfall;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// The clients whose current request needs much more memory than its arguments take. The need comes from an estimate,
/// or from a postponed [WriteAttempt].
public final class MemoryWaits {
    /// Each run blocks the main thread, and may have keys evicted in vain.
    static final int MAX_REPEATS = 4;

    /// A request that has shown only a part of its need is assumed to need 1/4 more.
    private static final int GROWTH_DIVISOR = 4;

    private static final class Entry {
        final EvictionDemand.Wait wait;
        Operands operands = Operands.NONE;
        long dataBytes;
        long totalBytes;
        int repeats;

        Entry(EvictionDemand.Wait wait) {
            this.wait = wait;
        }
    }

    private final MemoryUse use;
    private final EvictionDemand demand;
    private final BooleanSupplier protectsSnapshot;
    private final Map<Client, Entry> entries = new HashMap<>();

    MemoryWaits(MemoryUse use, EvictionDemand demand, BooleanSupplier protectsSnapshot) {
        this.use = use;
        this.demand = demand;
        this.protectsSnapshot = protectsSnapshot;
    }

    /// Whether eviction or the end of a snapshot could give the client's request more memory than it has now.
    boolean mayRepeat(Client client) {
        Entry entry = entries.get(client);
        if (entry != null && entry.repeats == MAX_REPEATS) {
            return false;
        }
        return protectsSnapshot.getAsBoolean() || (use.evictsKeys() && (entry == null || !entry.wait.ranOutOfKeys()));
    }

    /// Makes the request wait for what it has lacked. Returns false if waiting cannot help.
    ///
    /// @param storedBytes the size of the data set before the request
    boolean repeat(Client client, Shortfall lacked, Operands operands, long storedBytes) {
        long keptBytes = use.evictsKeys() ? operands.bytes() : storedBytes;
        long maxDataBytes =
                (use.evictsKeys() ? demand.maxWriteBytes() : use.budget().ceilingBytes()) - keptBytes;
        if (lacked.totalBytes() < Reservations.LARGE_BYTES
                || lacked.dataBytes() > maxDataBytes
                || lacked.totalBytes() > use.budget().loadBytes() - keptBytes
                || !mayRepeat(client)) {
            return false;
        }
        Entry entry = entryOf(client);
        long extraBytes = Math.max(lacked.takenBytes(), entry.totalBytes) / GROWTH_DIVISOR;
        long extraDataBytes = Math.min(extraBytes, lacked.dataBytes() / GROWTH_DIVISOR);
        entry.dataBytes = Math.min(maxDataBytes, Math.max(entry.dataBytes, lacked.dataBytes() + extraDataBytes));
        entry.totalBytes = Math.max(entry.totalBytes, lacked.totalBytes()) + extraBytes;
        entry.operands = operands;
        entry.repeats++;
        entry.wait.renew();
        return true;
    }

    /// The memory that the client's postponed request has lacked; 0 if it has not run yet.
    long lackedBytes(Client client) {
        Entry entry = entries.isEmpty() ? null : entries.get(client);
        return entry == null ? 0 : entry.totalBytes;
    }

    /// Whether the client's request must wait for eviction or defragmentation.
    ///
    /// @param estimatedBytes the growth of the data set that its arguments suggest
    boolean holds(Client client, long estimatedBytes) {
        if ((estimatedBytes < SnapshotThrottle.LARGE_BYTES || !use.evictsKeys()) && lackedBytes(client) == 0) {
            return false;
        }
        Entry entry = entryOf(client);
        use.measure();
        return entry.wait.holds(
                Math.max(SnapshotThrottle.LARGE_BYTES, Math.max(estimatedBytes, entry.dataBytes)),
                Math.max(estimatedBytes, entry.totalBytes));
    }

    /// Whether a waiting request needs the key, so that it must not be evicted.
    public boolean needs(Database database, StoredKey key) {
        return !entries.isEmpty()
                && entries.values().stream().anyMatch(entry -> entry.operands.contains(database, key));
    }

    private Entry entryOf(Client client) {
        return entries.computeIfAbsent(client, _ -> new Entry(demand.newWait()));
    }

    /// Must be called when the client's request has ended, or the client has disconnected.
    public void forget(Client client) {
        if (!entries.isEmpty()) {
            entries.remove(client);
        }
    }
}
