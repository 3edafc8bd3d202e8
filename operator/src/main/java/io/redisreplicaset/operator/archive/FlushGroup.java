package io.redisreplicaset.operator.archive;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// One flush as its client saw it. A cluster client sends it to each master in turn, so a cut may lie between two of
/// them; a restore must go back before all.
///
/// @param byShard the flush of each shard; a replica set counts as shard 0
public record FlushGroup(Map<Integer, Flush> byShard) {
    static final long MAX_STEP_MILLIS = 5_000;

    /// Groups the flushes of all shards, the oldest first.
    public static List<FlushGroup> of(Map<Integer, List<Flush>> flushes) {
        List<Map.Entry<Integer, Flush>> all = flushes.entrySet().stream()
                .flatMap(shard -> shard.getValue().stream().map(flush -> Map.entry(shard.getKey(), flush)))
                .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(Flush::millis)
                        .thenComparingLong(flush -> flush.before().offset())))
                .toList();
        List<FlushGroup> groups = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Map.Entry<Integer, Flush> each : all) {
            // A flush that was archived again after a failover has a second file.
            if (!seen.add(each.getKey() + " " + each.getValue().id())) {
                continue;
            }
            if (groups.isEmpty() || !groups.getLast().admits(each.getKey(), each.getValue())) {
                groups.add(new FlushGroup(new LinkedHashMap<>()));
            }
            groups.getLast().byShard.put(each.getKey(), each.getValue());
        }
        return groups;
    }

    private boolean admits(int shard, Flush flush) {
        return !byShard.containsKey(shard)
                && byShard.values().stream().anyMatch(own -> flush.millis() - own.millis() <= MAX_STEP_MILLIS);
    }

    /// The earliest of the flushes, whose id and time stand for the group.
    public Flush first() {
        return byShard.values().iterator().next();
    }

    /// Whether a user's id names any of the flushes.
    public boolean hasId(String id) {
        return byShard.values().stream().anyMatch(flush -> flush.id().equalsIgnoreCase(id.strip()));
    }
}
