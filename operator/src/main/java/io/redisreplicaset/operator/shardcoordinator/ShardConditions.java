package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.resource.Health.Finding;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Shows the problems in the shards' conditions on their sharded set. It works on all condition types, so a new one
/// needs no code here. Pure.
record ShardConditions(ShardedSetSnapshot set) {
    /// The restore and the import summarize the shards themselves. For both, false can be a shard's normal state.
    private static final Set<ConditionType> SUMMARIZED_ELSEWHERE =
            Set.of(ConditionType.RESTORED, ConditionType.SOURCE_LINKED);

    private static final Finding HEALTHY = new Finding("ShardsHealthy", "No shard reports a problem");

    /// Returns the sharded set's own conditions combined with those of its shards, in the order of their types.
    Stream<SetCondition> mergedWith(List<SetCondition> own) {
        Map<ConditionType, SetCondition> merged = new EnumMap<>(ConditionType.class);
        own.forEach(condition -> merged.put(condition.type(), condition));
        for (ConditionType type : ConditionType.values()) {
            if (type.healthyStatus().isPresent() && !SUMMARIZED_ELSEWHERE.contains(type)) {
                summary(type).ifPresent(ofShards -> merged.merge(type, ofShards, this::merge));
            }
        }
        return merged.values().stream();
    }

    private SetCondition merge(SetCondition own, SetCondition ofShards) {
        if (!ofShards.showsProblem()) {
            return own;
        }
        String more = own.message().contains(ofShards.message()) ? "" : "; " + ofShards.message();
        return own.showsProblem() ? condition(new Finding(own.reason(), own.message() + more), own) : ofShards;
    }

    Optional<Finding> problem(ConditionType type) {
        return quote(type, SetCondition::showsProblem).map(Finding::of);
    }

    /// Empty if no shard has the condition.
    private Optional<SetCondition> summary(ConditionType type) {
        return quote(type, SetCondition::showsProblem)
                .map(this::pastReturn)
                .or(() -> quote(type, SetCondition::warns))
                .or(() -> reports(type).findFirst().map(first -> condition(HEALTHY, first.condition)));
    }

    /// The reason `VolumeAdding` lets the user switch persistence off again. A shard that has its volumes would
    /// refuse that.
    private SetCondition pastReturn(SetCondition quoted) {
        String adding = Reason.VOLUME_ADDING.word();
        boolean isPast = quoted.reason().equals(adding)
                && set.shards().stream()
                        .filter(shard ->
                                shard.resource().getSpec().persistence().enabled())
                        .flatMap(shard -> shard.status().condition(quoted.type()).stream())
                        .anyMatch(own -> !own.reason().equals(adding));
        return isPast ? condition(new Finding(Reason.VOLUME_CHANGING.word(), quoted.message()), quoted) : quoted;
    }

    /// Joins the messages of the matching shards. The status and reason are those of the first.
    private Optional<SetCondition> quote(ConditionType type, Predicate<SetCondition> matches) {
        List<Report> found =
                reports(type).filter(report -> matches.test(report.condition)).toList();
        Map<String, String> shardsByMessage = new LinkedHashMap<>();
        found.forEach(report -> shardsByMessage.merge(report.condition.message(), report.shard, "%s, %s"::formatted));
        StringJoiner all = new StringJoiner("; ");
        shardsByMessage.forEach((message, shards) -> all.add(shards + ": " + message));
        return found.stream()
                .findFirst()
                .map(first -> condition(new Finding(first.condition.reason(), all.toString()), first.condition));
    }

    private record Report(String shard, SetCondition condition) {}

    private Stream<Report> reports(ConditionType type) {
        return set.shards().stream()
                .filter(shard -> !shard.isDeleting())
                // Clients do not need the master of a shard without slots. `Ready` shows that it is missing.
                .filter(shard -> type != ConditionType.MASTER_AVAILABLE
                        || !set.layout().slotsOf(shard.index()).isEmpty())
                .flatMap(shard -> shard.status().condition(type).stream().map(own -> new Report(shard.name(), own)));
    }

    private SetCondition condition(Finding finding, SetCondition like) {
        return finding.as(like.type(), like.holds(), set.view().now(), set.generation());
    }
}
