package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.ExternalStatus;
import io.redisreplicaset.operator.api.LastDataLossStatus;
import io.redisreplicaset.operator.api.MigrationStatus;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.ShardStatus;
import io.redisreplicaset.operator.desired.ExternalAddress;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/// Formats a sharded set for `kubectl rrs status`: its phase, problems, shards, migrations and external addresses.
/// Pure.
final class ShardedStatusText {
    private static final List<String> SHARDS = List.of("SHARD", "PHASE", "MASTER", "SLOTS", "RANGES");
    private static final List<String> MIGRATIONS = List.of("SOURCE", "TARGET", "STAGE", "COPIED", "RANGES");
    private static final List<String> EXTERNAL = List.of("EXTERNAL ADDRESS", "LEADS TO");

    private ShardedStatusText() {}

    static List<String> lines(RedisShardedSet set) {
        RedisShardedSetStatus status = set.getStatus();
        String name = set.getMetadata().getNamespace() + "/" + set.getMetadata().getName();
        if (status.phase() == null) {
            return List.of(name + " has no status: no operator has reconciled it yet");
        }
        List<String> lines = new ArrayList<>();
        lines.add(name + " is " + status.phase().word() + ": " + status.phaseReason());
        lines.addAll(StatusText.conditions(status));
        lines.addAll(StatusText.origin(status));
        lines.addAll(StatusText.restoreTests(status));
        LastDataLossStatus loss = status.lastDataLoss();
        if (loss != null) {
            lines.add(StatusText.lastLoss(loss));
        }
        addTable(lines, SHARDS, status.shards(), ShardedStatusText::row);
        addTable(lines, MIGRATIONS, status.migrations(), migration -> row(set, migration));
        addExternal(lines, set);
        return List.copyOf(lines);
    }

    private static void addExternal(List<String> lines, RedisShardedSet set) {
        List<List<String>> rows = new ArrayList<>();
        ExternalAddress.ofEntry(set).ifPresent(entry -> rows.add(List.of(entry.authority(), "any master")));
        for (ShardStatus shard : set.getStatus().shards()) {
            ExternalAddress.ofShard(set, shard.index())
                    .ifPresent(address -> rows.add(List.of(address.authority(), shard.name())));
        }
        addTable(lines, EXTERNAL, rows, row -> row);
        ExternalStatus external = set.getStatus().external();
        if (external != null && !external.pending().isEmpty()) {
            lines.add("");
            lines.add("External access is pending: " + external.pending());
        }
    }

    private static <T> void addTable(
            List<String> lines, List<String> header, List<T> items, Function<T, List<String>> row) {
        if (!items.isEmpty()) {
            lines.add("");
            lines.addAll(Table.lines(header, items.stream().map(row).toList()));
        }
    }

    private static List<String> row(ShardStatus shard) {
        return List.of(
                shard.name(),
                shard.phase() == null ? "" : shard.phase().word(),
                Objects.toString(shard.master(), ""),
                String.valueOf(shard.slotCount()),
                shard.slots());
    }

    private static List<String> row(RedisShardedSet set, MigrationStatus migration) {
        return List.of(
                ShardSets.name(set, migration.source()),
                ShardSets.name(set, migration.target()),
                migration.stage(),
                migration.percent() + " %",
                migration.slots());
    }
}
