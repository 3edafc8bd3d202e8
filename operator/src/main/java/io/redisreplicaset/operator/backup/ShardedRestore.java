package io.redisreplicaset.operator.backup;

import io.redisreplicaset.operator.api.ArchiveChoice;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SetCondition;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The progress of a sharded set's restore, which lasts until its first round.
///
/// Each shard restores its own file, which contains its slot record. The operator then finds the other shards and
/// the layout in those records, as it does after losing the status, and never reads the store.
///
/// @param shards the replica sets of all existing shards
/// @param started those whose master has reported its slot record
public record ShardedRestore(RedisShardedSet set, List<RedisReplicaSet> shards, List<RedisReplicaSet> started) {
    private Optional<BootstrapSpec> choice() {
        return Optional.ofNullable(set.getSpec().bootstrap())
                .filter(_ -> set.getStatus().term() == 0);
    }

    private Optional<RedisReplicaSet> firstShard() {
        return shards.stream()
                .filter(shard -> Objects.requireNonNull(shard.getSpec().shard()).index() == 0)
                .findFirst();
    }

    /// The time of the cut that is restored from an archive, once shard 0 has it.
    public Optional<Instant> restoredTo() {
        return firstShard()
                .map(shard -> shard.getStatus().restoredTo())
                .or(() -> Optional.ofNullable(set.getStatus().restoredTo()));
    }

    /// Whether a shard must not be created yet, because shard 0 has yet to find the latest cut of an archive.
    public boolean delays(int index) {
        return index > 0
                && choice().map(BootstrapSpec::fromArchive)
                        .filter(ArchiveChoice::wantsLatest)
                        .isPresent()
                && set.getStatus().restoredTo() == null
                && firstShard().map(RestorePlan::isWanted).orElse(true);
    }

    /// Returns why no slots may be assigned, because some shard would not have the backup's data.
    public Optional<String> conflict() {
        if (choice().isEmpty() || started.stream().noneMatch(RestorePlan::isWanted)) {
            return Optional.empty();
        }
        return started.stream()
                .flatMap(shard -> whyNotRestored(shard).stream())
                .findFirst()
                .or(this::differentCuts)
                .or(this::differentOrigins)
                .map(why -> why + ". Restore into a sharded set with another name than "
                        + set.getMetadata().getName());
    }

    private Optional<String> differentCuts() {
        List<Instant> times = shards.stream()
                .flatMap(shard -> Stream.ofNullable(shard.getStatus().restoredTo()))
                .distinct()
                .sorted()
                .toList();
        return Optional.of("The shards were restored to different times, " + times)
                .filter(_ -> times.size() > 1);
    }

    /// Release 0.4.0 recorded no request, and named each shard's own file.
    private Optional<String> differentOrigins() {
        List<String> paths = origins()
                .filter(origin -> !origin.request().isEmpty())
                .map(OriginStatus::from)
                .distinct()
                .sorted()
                .toList();
        return Optional.of("The shards were restored from different data, " + paths)
                .filter(_ -> paths.size() > 1);
    }

    private Stream<OriginStatus> origins() {
        return shards.stream().flatMap(shard -> RestoreReport.origin(shard.getStatus()).stream());
    }

    private static Optional<String> whyNotRestored(RedisReplicaSet shard) {
        String name = shard.getMetadata().getName();
        if (!RestorePlan.isWanted(shard)) {
            return Optional.of(name + " has the PVCs of an earlier set, while other shards were restored");
        }
        return Optional.ofNullable(shard.getStatus().lastDataLoss())
                // No client has written yet, so an ordinary Async failover loses nothing.
                .filter(loss -> !Objects.equals(loss.replicatedLossEpoch(), 0L))
                .map(_ -> name + " lost data before all shards were restored");
    }

    /// Returns what the shards have restored together, at the moment when the restore completes.
    ///
    /// @param hasFirstRound whether every shard that may own slots has loaded its data
    public Optional<OriginStatus> origin(boolean hasFirstRound) {
        if (!hasFirstRound || !isUnfinished() || isChecking()) {
            return Optional.empty();
        }
        return firstShard()
                .flatMap(shard -> RestoreReport.origin(shard.getStatus()))
                .map(this::ofAllShards);
    }

    /// The shards have no common position.
    private OriginStatus ofAllShards(OriginStatus first) {
        Long keys = origins().allMatch(origin -> origin.keys() != null)
                ? Long.valueOf(origins()
                        .mapToLong(origin -> Objects.requireNonNull(origin.keys()))
                        .sum())
                : null;
        Map<String, String> shardsByWarning = new LinkedHashMap<>();
        for (RedisReplicaSet shard : shards) {
            RestoreReport.origin(shard.getStatus())
                    .map(OriginStatus::warning)
                    .filter(warning -> !warning.isEmpty())
                    .ifPresent(warning ->
                            shardsByWarning.merge(warning, shard.getMetadata().getName(), "%s, %s"::formatted));
        }
        String warnings = shardsByWarning.entrySet().stream()
                .map(each -> each.getValue() + ": " + each.getKey())
                .collect(Collectors.joining(" "));
        return new OriginStatus(
                first.kind(),
                first.from(),
                "",
                first.time(),
                keys,
                warnings,
                first.request(),
                origins()
                        .flatMap(origin -> origin.leftBehind().stream())
                        .distinct()
                        .toList());
    }

    private boolean isUnfinished() {
        return choice().isPresent()
                || set.getStatus()
                        .condition(ConditionType.RESTORED)
                        .filter(RestoreReport::isUnderWay)
                        .isPresent();
    }

    /// Whether a shard has yet to report its keys, which may be after the first round.
    private boolean isChecking() {
        return shards.stream()
                .flatMap(shard -> shard.getStatus().condition(ConditionType.RESTORED).stream())
                .anyMatch(RestoreReport::isUnderWay);
    }

    /// Returns the `Restored` condition, or empty if the stored one, or its absence, stays.
    ///
    /// @param hasFirstRound whether every shard that may own slots has loaded its data
    public Optional<SetCondition> condition(boolean hasFirstRound, Instant now) {
        BootstrapSpec wanted = set.getSpec().bootstrap();
        if (!isUnfinished()) {
            return RestoreReport.revised(set, set.getStatus(), wanted, now);
        }
        if (!hasFirstRound) {
            return choice().map(choice -> conflict()
                    .or(this::blockedShard)
                    .map(why -> RestoreReport.condition(set, Reason.RESTORE_BLOCKED, why, now))
                    .orElseGet(() -> RestoreReport.condition(
                            set,
                            Reason.RESTORE_STARTED,
                            "The shards are loading " + choice.origin() + progress(),
                            now)));
        }
        if (choice().isPresent() && started.stream().noneMatch(RestorePlan::isWanted)) {
            String why = choice().get().origin() + " is not restored: the shards had data";
            return Optional.of(RestoreReport.condition(set, Reason.RESTORE_SKIPPED, why, now));
        }
        return Optional.of(
                isChecking()
                        ? RestoreReport.condition(
                                set, Reason.RESTORE_STARTED, "The shards are counting their keys", now)
                        : RestoreReport.completed(set, origin(true), wanted, now));
    }

    private String progress() {
        return choice().map(BootstrapSpec::fromArchive).isEmpty()
                ? ""
                : "; " + started.size() + " of "
                        + Math.max(shards.size(), set.getSpec().shards()) + " have finished";
    }

    private Optional<String> blockedShard() {
        return shards.stream()
                .flatMap(shard -> shard.getStatus().conditions().stream()
                        .filter(own -> own.type() == ConditionType.RESTORED)
                        .filter(own -> own.reason().equals(Reason.RESTORE_BLOCKED.word()))
                        .map(own -> shard.getMetadata().getName() + ": " + own.message()))
                .findFirst();
    }
}
