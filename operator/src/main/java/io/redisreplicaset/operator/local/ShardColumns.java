package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.ShardStatus;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.text.Table;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Formats a sharded set, its shards and its migrations as tables. Pure.
final class ShardColumns {
    private ShardColumns() {}

    static List<String> set(RedisShardedSet set) {
        RedisShardedSetStatus status = set.getStatus();
        return Table.lines(
                List.of("NAME", "SHARDS", "READY", "PHASE", "MESSAGE"),
                List.of(List.of(
                        set.getMetadata().getName(),
                        String.valueOf(set.getSpec().shards()),
                        String.valueOf(status.readyShards()),
                        word(status.phase()),
                        status.phaseReason())));
    }

    /// Formats one row per shard.
    ///
    /// @param port maps a shard's index to its announced port
    /// @param masterPid maps it to the PID of its master, or to 0
    static List<String> shards(RedisShardedSet set, IntUnaryOperator port, IntUnaryOperator masterPid) {
        return Table.lines(
                List.of("SHARD", "PHASE", "PORT", "MASTER", "PID", "SLOTS", "RANGES"),
                set.getStatus().shards().stream()
                        .map(shard -> row(shard, port.applyAsInt(shard.index()), masterPid.applyAsInt(shard.index())))
                        .toList());
    }

    private static List<String> row(ShardStatus shard, int port, int pid) {
        return List.of(
                shard.name(),
                word(shard.phase()),
                String.valueOf(port),
                Objects.toString(shard.master(), ""),
                pid == 0 ? "" : String.valueOf(pid),
                String.valueOf(shard.slotCount()),
                shard.slots());
    }

    static List<String> migrations(RedisShardedSet set) {
        return Table.lines(
                List.of("SOURCE", "TARGET", "STAGE", "COPIED", "RANGES"),
                set.getStatus().migrations().stream()
                        .map(migration -> List.of(
                                ShardSets.name(set, migration.source()),
                                ShardSets.name(set, migration.target()),
                                migration.stage(),
                                migration.percent() + "%",
                                migration.slots()))
                        .toList());
    }

    private static String word(@Nullable Phase phase) {
        return phase == null ? "" : phase.word();
    }
}
