package io.redisreplicaset.operator.page;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The sets that one browser sees. A shard is reached through its sharded set, and shown below it.
///
/// @param listed the entries of the navigation bar, sorted by id
record Selection(List<PageServer.Listed> listed, Optional<DashboardShardedSet> sharded, Optional<DashboardSet> set) {
    /// Selects the replica set, shard or sharded set with the id `wanted`, or else the first listed one.
    static Selection of(DashboardSource source, String wanted) {
        Map<String, DashboardSet> sets = new HashMap<>();
        Map<String, DashboardShardedSet> parents = new HashMap<>();
        Map<String, PageServer.Listed> listed = new TreeMap<>();
        for (DashboardSet set : source.sets().get()) {
            sets.put(set.id(), set);
            listed.put(set.id(), new PageServer.Listed(set.id(), SetDto.phaseOf(set)));
        }
        for (DashboardShardedSet parent : source.shardedSets().get()) {
            for (String shard : parent.shardIds()) {
                parents.put(shard, parent);
                listed.remove(shard);
            }
            parents.put(parent.id(), parent);
            listed.put(parent.id(), new PageServer.Listed(parent.id(), ShardedSetDto.phaseOf(parent)));
        }
        String id = listed.containsKey(wanted) || parents.containsKey(wanted)
                ? wanted
                : listed.keySet().stream().findFirst().orElse("");
        Optional<DashboardShardedSet> sharded = Optional.ofNullable(parents.get(id));
        Optional<String> firstShard =
                sharded.flatMap(parent -> parent.shardIds().stream().findFirst());
        return new Selection(
                List.copyOf(listed.values()),
                sharded,
                Optional.ofNullable(sets.get(id)).or(() -> firstShard.map(sets::get)));
    }
}
