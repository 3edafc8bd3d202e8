package io.redisreplicaset.operator.page;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The dashboard's data source. The suppliers are thread-safe and non-blocking.
///
/// @param sets supplies the replica sets that this process currently manages, including shards
/// @param controls empty for a read-only dashboard
public record DashboardSource(
        Supplier<List<DashboardSet>> sets,
        Supplier<List<DashboardShardedSet>> shardedSets,
        Optional<Controls> controls) {

    /// Creates a source without sharded sets.
    public DashboardSource(Supplier<List<DashboardSet>> sets, Optional<Controls> controls) {
        this(sets, List::of, controls);
    }
}
