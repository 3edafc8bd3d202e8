package io.redisreplicaset.operator.clusterimport;

import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.source.DesiredSource;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The input of one decision about an import.
///
/// @param stored the current `status.source`
/// @param origin the current `status.origin`
/// @param survey the latest survey made with the current `spec.source`
/// @param shards the shards whose masters have reported, by index
/// @param silent the shards that should run and have not reported
/// @param tokens returns the token that a shard reports once it is linked to that master
/// @param shardNames gives the name of a shard's replica set, for messages
public record ImportView(
        DesiredSource desired,
        ClusterSourceStatus stored,
        Optional<OriginStatus> origin,
        Optional<SourceSurvey> survey,
        Map<Integer, ImportShard> shards,
        List<Integer> silent,
        Slots slots,
        ApprovalProgress approval,
        Function<ClusterSourceStatus.Master, String> tokens,
        IntFunction<String> shardNames,
        Instant now) {
    private static final int DATA_NAME_CHARS = 8;

    /// How far the sharded set's first round has come.
    public enum Slots {
        UNASSIGNED,
        ASSIGNING,
        ASSIGNED,
        SERVED
    }

    /// The shards that have reported and have a master in the source, in the order of their indexes.
    Map<Integer, ImportShard> followers() {
        return new TreeMap<>(shards).headMap(stored.masters().size());
    }

    boolean allFollowers(Predicate<ImportShard> test) {
        int count = stored.masters().size();
        return count > 0 && followers().values().stream().filter(test).count() == count;
    }

    /// Identifies the data of all shards, so that an approval cannot apply to data that the user has not seen.
    Optional<String> dataName() {
        return allFollowers(_ -> true) ? Optional.of(dataName(followers().values())) : Optional.empty();
    }

    static String dataName(Collection<ImportShard> inOrder) {
        String names = inOrder.stream().map(shard -> shard.report().dataName()).collect(Collectors.joining());
        UUID digest = UUID.nameUUIDFromBytes(names.getBytes(StandardCharsets.UTF_8));
        return digest.toString().substring(0, DATA_NAME_CHARS);
    }

    long lagSeconds() {
        return followers().values().stream()
                .mapToLong(shard -> shard.report().lagSeconds())
                .max()
                .orElse(0);
    }

    /// The module state that any master of the source has. While a shard is silent, none is taken off the list.
    List<String> leftBehind() {
        Stream<String> reported =
                new TreeMap<>(shards).values().stream().flatMap(shard -> shard.report().record().leftBehind().stream());
        Stream<String> stored =
                origin.filter(_ -> !silent.isEmpty()).stream().flatMap(known -> known.leftBehind().stream());
        return Stream.concat(stored, reported).distinct().toList();
    }

    /// The first shard's warning about its master's settings, to append to a sentence; empty if there is none.
    String warning() {
        return new TreeMap<>(shards)
                .values().stream()
                        .map(shard -> shard.report().outlook().warning())
                        .filter(warning -> !warning.isEmpty())
                        .findFirst()
                        .map(". Warning: "::concat)
                        .orElse("");
    }
}
