package io.redisreplicaset.operator.backup;

import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.sharding.ShardingIntent;
import io.redisreplicaset.operator.sharding.ShardingState;
import java.util.List;

/// How backups and the resharding of a sharded set affect each other.
public final class ShardedBackups {
    private ShardedBackups() {}

    /// The shards that a backup must include, in ascending order: all that may own slots. Empty for a new set.
    public static List<Integer> members(RedisShardedSet set) {
        return ShardingState.parse(set.getStatus().slotState()).members().stream()
                .sorted()
                .toList();
    }

    /// Keeps new migrations from starting while a backup waits or runs. Without this a backup would still be
    /// correct, but a long resharding could leave it no moment for its cut.
    ///
    /// @param backups all backup resources that name the set
    public static ShardingIntent intent(ShardingIntent wanted, List<RedisReplicaSetBackup> backups) {
        return wanted.migrations() == ShardingIntent.Migrations.ALLOWED
                        && backups.stream().anyMatch(Schedule::isUnderWay)
                ? new ShardingIntent(wanted.shards(), wanted.initialLayout(), ShardingIntent.Migrations.SUSPENDED)
                : wanted;
    }
}
