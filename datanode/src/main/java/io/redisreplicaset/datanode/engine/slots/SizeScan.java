package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.keyspace.BatchScan;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.EvictionPolicy;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.slots.SlotSizes;
import io.redisreplicaset.datanode.value.CollectionValue;
import java.util.Arrays;

/// Measures the memory of every key, by slot and in time slices.
///
/// A large collection is sampled, because walking it would block the main thread. The allocator knows the total, so
/// what the samples miss or add is spread over those collections.
final class SizeScan {
    private static final long SLICE_NANOS = 500_000;
    private static final int ELEMENT_SAMPLES = 128;

    /// How far a key's share of the hash table may be from the average.
    private static final int TOLERANCE_BYTES_PER_KEY = 4;

    /// Bytes by slot.
    private static final class Tally {
        final long[] exact = new long[HashSlot.COUNT];
        final long[] sampled = new long[HashSlot.COUNT];

        long bytesOf(int slot, double sampleFactor) {
            return exact[slot] + Math.round(sampled[slot] * sampleFactor);
        }

        long exactSum() {
            return Arrays.stream(exact).sum();
        }

        long sampledSum() {
            return Arrays.stream(sampled).sum();
        }

        long sum(double sampleFactor) {
            return exactSum() + Math.round(sampledSum() * sampleFactor);
        }
    }

    private final Keyspace keyspace;
    private final Clock clock;
    private final EvictionPolicy policy;
    private final BatchScan scan;
    private final Tally all = new Tally();
    private final Tally evictable = new Tally();
    private long minUsedBytes = Long.MAX_VALUE;
    private long maxUsedBytes;
    private int database;
    private long cursor;

    SizeScan(Keyspace keyspace, Clock clock, EvictionPolicy policy) {
        this.keyspace = keyspace;
        this.clock = clock;
        this.policy = policy;
        this.scan = new BatchScan(keyspace.memory());
    }

    boolean isComplete() {
        return database == keyspace.databaseCount();
    }

    void runSlice() {
        long usedBytes = keyspace.memory().usedBytes();
        // Values that await lazy free count as used, but belong to no key.
        if (!keyspace.hasPendingLazyFree()) {
            minUsedBytes = Math.min(minUsedBytes, usedBytes);
        }
        maxUsedBytes = Math.max(maxUsedBytes, usedBytes);
        long deadline = clock.nanos() + SLICE_NANOS;
        while (!isComplete() && clock.nanos() - deadline < 0) {
            Database current = keyspace.database(database);
            cursor = scan.scan(current, cursor, key -> count(current, key));
            database += cursor == 0 ? 1 : 0;
        }
    }

    static long bytesOf(Database owner, StoredKey key) {
        long expiryIndexBytes = key.hasExpiry() ? Integer.BYTES : 0;
        return owner.memoryOf(key, ELEMENT_SAMPLES) + expiryIndexBytes;
    }

    /// Whether [#bytesOf] is an estimate. It is exact for a listpack or intset of any length.
    static boolean isSampled(Database owner, StoredKey key) {
        if (!key.isCollection()) {
            return false;
        }
        CollectionValue value = owner.collection(key);
        return value.isLarge() && (key.isExtended() || value.size() > ELEMENT_SAMPLES);
    }

    private void count(Database owner, StoredKey key) {
        int slot = key.hashSlot();
        long bytes = bytesOf(owner, key);
        long evictableBytes = policy.covers(key) && !keyspace.slotFilter().hides(slot) ? bytes : 0;
        if (isSampled(owner, key)) {
            all.sampled[slot] += bytes;
            evictable.sampled[slot] += evictableBytes;
        } else {
            all.exact[slot] += bytes;
            evictable.exact[slot] += evictableBytes;
        }
    }

    /// The smallest correction of the samples that agrees with the allocator's totals during the scan.
    private double sampleFactor() {
        long tolerance = TOLERANCE_BYTES_PER_KEY * keyspace.size();
        long minBytes = minUsedBytes == Long.MAX_VALUE ? 0 : minUsedBytes - tolerance;
        long total = Math.clamp(all.sum(1), minBytes, maxUsedBytes + tolerance);
        return (double) Math.max(0, total - all.exactSum()) / Math.max(1, all.sampledSum());
    }

    /// Requires a complete scan.
    SlotSizes sizesOf(SlotSet slots) {
        double factor = sampleFactor();
        return new SlotSizes(slots.stream()
                .filter(slot -> all.bytesOf(slot, factor) > 0)
                .mapToObj(slot -> new SlotSizes.Entry(slot, all.bytesOf(slot, factor), evictable.bytesOf(slot, factor)))
                .toList());
    }

    /// The memory of all evictable keys. An incomplete scan extrapolates it.
    long evictableBytes() {
        if (isComplete()) {
            return evictable.sum(sampleFactor());
        }
        double share = (double) evictable.sum(1) / Math.max(1, all.sum(1));
        return Math.round(share * keyspace.memory().usedBytes());
    }
}
