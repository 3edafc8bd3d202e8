package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.resp.MapWriter;
import java.util.OptionalLong;

/// Reports how many keys a data node loaded from a restored directory, and how many of them did not fit.
///
/// A load may exceed `maxmemory`, and only a master evicts. So the result is known once the data node is master and has
/// nothing more to evict. Later evictions make space for clients' writes, and do not count.
final class RestoreCheck {
    private final NodeStats stats;
    private final MemoryUse memoryUse;
    private final long loadedKeys;
    private final long loadedBytes;
    private OptionalLong evictedKeys = OptionalLong.empty();

    RestoreCheck(NodeStats stats, MemoryUse memoryUse, long loadedKeys) {
        this.stats = stats;
        this.memoryUse = memoryUse;
        this.loadedKeys = loadedKeys;
        this.loadedBytes = memoryUse.usedBytes();
    }

    void write(MapWriter fields, boolean isMaster) {
        if (evictedKeys.isEmpty() && isMaster && !memoryUse.awaitsEviction()) {
            evictedKeys = OptionalLong.of(Math.min(stats.evictedKeys, loadedKeys));
        }
        fields.integer("restoredKeys", loadedKeys);
        fields.integer("restoredBytes", loadedBytes);
        evictedKeys.ifPresent(keys -> fields.integer("restoredEvicted", keys));
    }
}
