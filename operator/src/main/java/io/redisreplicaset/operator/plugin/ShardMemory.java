package io.redisreplicaset.operator.plugin;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The memory of a shard's master. Pure.
///
/// @param usedBytes the memory that counts towards `maxmemory`
/// @param maxBytes `maxmemory`; 0 for no limit
record ShardMemory(String shard, BitSet slots, long usedBytes, long maxBytes) {
    /// @param info the fields of `INFO memory`
    static ShardMemory of(String shard, BitSet slots, Map<String, String> info) {
        return new ShardMemory(
                shard,
                slots,
                number(info, "used_memory") - number(info, "mem_not_counted_for_evict"),
                number(info, "maxmemory"));
    }

    private static long number(Map<String, String> info, String field) {
        return Long.parseLong(info.getOrDefault(field, "0"));
    }

    /// Returns why the keys of these slots would not fit in this shard. A source that has other slots too counts in
    /// proportion to its slots.
    Optional<String> shortage(List<ShardMemory> sources) {
        long needed =
                sources.stream().mapToLong(source -> source.bytesIn(slots)).sum();
        return maxBytes == 0 || needed <= maxBytes
                ? Optional.empty()
                : Optional.of("the restored data needs about " + needed + " bytes in " + shard + ", whose maxmemory is "
                        + maxBytes);
    }

    private long bytesIn(BitSet wanted) {
        return usedBytes * slots.stream().filter(wanted::get).count() / Math.max(1, slots.cardinality());
    }
}
