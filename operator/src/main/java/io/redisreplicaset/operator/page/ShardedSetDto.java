package io.redisreplicaset.operator.page;

import io.redisreplicaset.operator.api.MigrationStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.ShardStatus;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The JSON form of a sharded set for the dashboard. Like [SetDto], it cannot leak the spec.
record ShardedSetDto(
        String id,
        String phase,
        String phaseReason,
        String entrance,
        int servedSlots,
        List<Shard> shards,
        List<MigrationStatus> migrations,
        List<SetDto.Event> events) {

    record Shard(String id, int index, String name, String phase, String slots, int slotCount) {}

    static ShardedSetDto of(DashboardShardedSet set) {
        RedisShardedSetStatus status = set.resource().getStatus();
        return new ShardedSetDto(
                set.id(),
                phaseOf(set),
                status.phaseReason(),
                set.entrance(),
                status.servedSlots(),
                status.shards().stream()
                        .map(each -> shard(set.idOf(each), each))
                        .toList(),
                status.migrations(),
                set.journal().events().stream().map(SetDto::event).toList());
    }

    static String phaseOf(DashboardShardedSet set) {
        return word(set.resource().getStatus().phase());
    }

    private static Shard shard(String id, ShardStatus shard) {
        return new Shard(id, shard.index(), shard.name(), word(shard.phase()), shard.slots(), shard.slotCount());
    }

    private static String word(@Nullable Phase phase) {
        return Objects.requireNonNullElse(phase, Phase.CREATING).word();
    }
}
