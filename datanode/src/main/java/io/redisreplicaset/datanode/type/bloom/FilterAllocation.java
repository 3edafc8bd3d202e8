package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.EvictionPolicy;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.value.ValueParts;

/// Allocates empty sub-filters for a command, before it changes anything.
final class FilterAllocation {
    /// A smaller allocation may exceed `maxmemory`, as any write does. A larger one would evict, or block, too much.
    private static final long LARGE_BYTES = 1 << 20;

    /// Zeroing a segment takes about as long as this many lookups.
    private static final int STEPS_PER_SEGMENT = 128;

    private FilterAllocation() {}

    /// Creates a filter without a key, with all bits 0.
    ///
    /// @param keptBytes the size of the filter that will get these sub-filters; 0 for a new one
    /// @throws ErrorReply there is no memory or no time for it
    static BloomFilter allocate(Invocation in, FilterHeader header, long keptBytes) {
        ValueParts parts = in.node().keyspace().values();
        long bytes = header.bitmapBytes();
        if (bytes >= LARGE_BYTES) {
            header.subFilters().forEach(each -> requireStorable(each.shape()));
            requireMemory(in, parts.memory(), bytes, keptBytes);
        }
        BloomFilter filter = BloomFilter.create(
                parts, header.scales(), header.expansion(), header.subFilters().size());
        try {
            for (FilterHeader.SubFilter each : header.subFilters()) {
                filter.appendBuilt(each.shape(), each.items(), builder -> {
                    in.spend(STEPS_PER_SEGMENT);
                    builder.appendZeros();
                });
            }
            return filter;
        } catch (MemoryRefusedException | ErrorReply refused) {
            filter.discard();
            throw refused;
        }
    }

    private static void requireStorable(Shape shape) {
        if (shape.bytes() > Shape.MAX_BYTES) {
            throw new ErrorReply("ERR a sub-filter may have at most " + Shape.MAX_BYTES + " bytes, but a capacity of "
                    + shape.capacity() + " needs " + shape.bytes() + ". Spread the items over several filters");
        }
    }

    private static void requireMemory(Invocation in, Memory memory, long bytes, long keptBytes) {
        long maxMemory = in.node().settings().getLong(Directives.MAX_MEMORY);
        boolean evicts =
                EvictionPolicy.of(in.node().settings().get(Directives.MAX_MEMORY_POLICY)) != EvictionPolicy.NOEVICTION;
        if (maxMemory > 0
                && !in.client().isUpstream()
                && (evicts ? keptBytes : memory.usedBytes()) + bytes > maxMemory) {
            throw new ErrorReply("OOM the Bloom filter needs " + bytes + " bytes, which would exceed 'maxmemory'");
        }
        if (bytes > memory.capacity() || !memory.affords(bytes)) {
            throw ErrorReply.ofMemoryLimit("OOM the Bloom filter needs " + bytes
                    + " bytes, which are not free. Lower its capacity, or raise " + ErrorReply.MEMORY_LIMIT);
        }
    }

    /// Stores a new filter under the request's key, or frees it if that fails.
    static void store(Invocation in, BloomFilter filter) {
        try {
            in.put(1, filter, StoredKey.NO_EXPIRY);
        } catch (MemoryRefusedException refused) {
            filter.discard();
            throw refused;
        }
        in.changed();
    }
}
