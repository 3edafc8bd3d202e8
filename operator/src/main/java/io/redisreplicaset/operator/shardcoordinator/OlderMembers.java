package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.resource.IntentReader;
import io.redisreplicaset.operator.sharding.ShardMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds the members of a sharded set that lack a data type which another member has. A member that is down counts as
/// it was last seen. One that this operator has never seen is left to its own shard's master.
final class OlderMembers {
    private final Map<String, ShardMap.Member> lastSeen = new TreeMap<>();

    List<ShardMap.Member> of(List<RuntimeShard> shards) {
        Set<String> names = new HashSet<>();
        for (RuntimeShard shard : shards) {
            names.addAll(IntentReader.nodeNames(shard.resource()));
            shard.liveNodes().forEach(node -> {
                String name = node.observed().name();
                names.add(name);
                lastSeen.put(
                        name,
                        new ShardMap.Member(
                                shard.index(),
                                name,
                                node.status().replication().types().supported()));
            });
        }
        lastSeen.keySet().retainAll(names);
        Set<String> allTypes = lastSeen.values().stream()
                .flatMap(member -> member.types().stream())
                .collect(Collectors.toSet());
        return lastSeen.values().stream()
                .filter(member -> !member.types().containsAll(allTypes))
                .toList();
    }
}
