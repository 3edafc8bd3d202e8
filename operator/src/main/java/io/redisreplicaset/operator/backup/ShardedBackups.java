package io.redisreplicaset.operator.backup;

import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.sharding.ShardingIntent;
import io.redisreplicaset.operator.sharding.ShardingState;
import java.util.Comparator;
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
        return backups.stream()
                .filter(backup ->
                        wanted.migrations() == ShardingIntent.Migrations.ALLOWED && Schedule.isUnderWay(backup))
                .map(ShardedBackups::endOf)
                .min(Comparator.naturalOrder())
                .map(wanted::suspend)
                .orElse(wanted);
    }

    private static String endOf(RedisReplicaSetBackup backup) {
        String state = backup.getStatus().message();
        return "backup " + backup.getMetadata().getName() + " ends or is deleted"
                + (state.isEmpty() ? "" : ": " + state);
    }
}
