package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.StatusMap;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A set's identity and offsets, by which a new archive finds the archive that it continues.
///
/// @param setId the identity of the set, or of its first shard
/// @param offsets the masters' replication offsets by shard; a replica set counts as shard 0
record ArchivedSet(String setId, Map<Integer, Long> offsets) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// Asks the master of each shard.
    static ArchivedSet read(Map<Integer, SetNodes> shards) throws IOException, InterruptedException {
        List<String> ids = new ArrayList<>();
        Map<Integer, Long> offsets = new TreeMap<>();
        for (var shard : new TreeMap<>(shards).entrySet()) {
            SetNodes.Roles roles = shard.getValue().find();
            ids.add(roles.setId());
            try (NodeConnection master = shard.getValue().connect(roles.master())) {
                StatusMap status = StatusMap.of(master.call(TIMEOUT, List.of("REPLICASET", "STATUS")));
                offsets.put(shard.getKey(), status.integer("offset", 0));
            }
        }
        return new ArchivedSet(ids.getFirst(), offsets);
    }
}
