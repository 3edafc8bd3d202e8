package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.EvictionPolicy;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.slots.ShardData;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.slots.SlotSizes;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Measures slots and free memory, to decide whether a migration fits its target.
final class KeyspaceSizes implements ShardData {
    /// A target must answer `BEGIN` well before the source closes the link, after 15 s.
    private static final long MAX_TARGET_SCAN_NANOS = 5_000_000_000L;

    /// An import leaves 1/50 of `maxmemory` free, so that it ends before the target's clients get -OOM.
    private static final int RESERVE_DIVISOR = 50;

    /// A longer expiry index is not walked during an import.
    private static final int MAX_WALKED_TTLS = 256;

    private final Settings settings;
    private final Keyspace keyspace;
    private final MemoryUse memoryUse;
    private final ReplicationStream stream;
    private final Clock clock;
    private @Nullable SizeScan sourceScan;
    private long evictableBytes;

    KeyspaceSizes(ShardParts parts) {
        this.settings = parts.env().settings();
        this.keyspace = parts.dataset().keyspace();
        this.memoryUse = parts.memoryLimits().use();
        this.stream = parts.writePath().stream();
        this.clock = parts.env().clock();
    }

    @Override
    public long keyCount(SlotSet slots) {
        return keyspace.keysIn(slots);
    }

    private EvictionPolicy policy() {
        return EvictionPolicy.of(settings.get(Directives.MAX_MEMORY_POLICY));
    }

    // ---- On the source, and for a survey

    @Override
    public Optional<SlotSizes> measure(SlotSet slots) {
        SizeScan scan = sourceScan == null ? new SizeScan(keyspace, clock, policy()) : sourceScan;
        sourceScan = scan.isComplete() ? null : scan;
        return scan.isComplete() ? Optional.of(scan.sizesOf(slots)) : Optional.empty();
    }

    boolean isMeasuring() {
        return sourceScan != null;
    }

    /// Runs a time slice, and returns whether [#measure] now has a result.
    boolean continueMeasuring() {
        if (sourceScan == null) {
            return false;
        }
        sourceScan.runSlice();
        return sourceScan.isComplete();
    }

    void stopMeasuring() {
        sourceScan = null;
    }

    // ---- On the target

    /// Returns a task to repeat until it returns true. Right after that, [#freeBytes] decides whether `neededBytes`
    /// fit.
    BooleanSupplier freeBytesTask(long neededBytes) {
        SizeScan scan = new SizeScan(keyspace, clock, policy());
        long deadline = clock.nanos() + MAX_TARGET_SCAN_NANOS;
        return () -> {
            evictableBytes = 0;
            if (neededBytes <= freeBytes() || !hasEvictableKeys()) {
                return true;
            }
            scan.runSlice();
            if (!scan.isComplete() && clock.nanos() - deadline < 0) {
                return false;
            }
            evictableBytes = scan.evictableBytes();
            return true;
        };
    }

    @Override
    public long freeBytes() {
        return freeBytesGiven(evictableBytes);
    }

    /// Imported keys count twice until they have filled the replication backlog.
    @Override
    public long freeBytesGiven(long measuredEvictableBytes) {
        long bytes = Math.max(0, unusedBytes() + measuredEvictableBytes);
        return bytes - Math.clamp(stream.capacityBytes() - stream.allocatedBytes(), 0, bytes / 2);
    }

    /// `maxmemory` without the reserve.
    long importLimitBytes() {
        return memoryUse.maxBytes() - memoryUse.maxBytes() / RESERVE_DIVISOR;
    }

    long unusedBytes() {
        return importLimitBytes() - memoryUse.countedBytes();
    }

    /// Whether the reserve is in use, and eviction certainly cannot free it.
    boolean isReserveLost() {
        long missingBytes = -unusedBytes();
        if (missingBytes <= 0 || keyspace.hasPendingLazyFree()) {
            return false;
        }
        return !hasEvictableKeys() || (!policy().isAllKeys() && !mayExpiringKeysFree(missingBytes));
    }

    private boolean mayExpiringKeysFree(long wantedBytes) {
        long bytes = 0;
        for (Database database : keyspace.databases()) {
            if (database.expiring().end() > MAX_WALKED_TTLS) {
                return true;
            }
            for (int position = 0; position < database.expiring().end(); position++) {
                StoredKey key = database.expiring().at(position);
                if (key != null && !database.isHidden(key)) {
                    bytes += SizeScan.bytesOf(database, key);
                    if (bytes >= wantedBytes || SizeScan.isSampled(database, key)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /// With a `volatile-*` policy, hidden keys can make this true although they are never evicted.
    boolean hasEvictableKeys() {
        EvictionPolicy policy = policy();
        return policy != EvictionPolicy.NOEVICTION
                && keyspace.databases().stream()
                        .anyMatch(database ->
                                database.visibleSize() > 0 && (policy.isAllKeys() || database.expiringSize() > 0));
    }
}
