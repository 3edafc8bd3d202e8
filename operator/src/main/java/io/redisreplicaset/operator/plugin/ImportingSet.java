package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.api.SourceSpec;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.source.DesiredSource;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What `cutover` needs to know of a replica set or a sharded set.
///
/// @param source null if the set takes part in no import
/// @param wantedSource the address in `spec.source`
record ImportingSet(
        HasMetadata resource,
        @Nullable Phase phase,
        @Nullable String phaseReason,
        @Nullable SourceStatus source,
        Optional<String> wantedSource,
        SetStatus status) {

    static ImportingSet of(TargetSet target) {
        return switch (target) {
            case TargetSet.Single single -> of(single.resource());
            case TargetSet.Sharded sharded -> of(sharded.resource());
        };
    }

    static ImportingSet of(RedisReplicaSet set) {
        RedisReplicaSetStatus status = set.getStatus();
        return new ImportingSet(
                set,
                status.phase(),
                status.phaseReason(),
                status.source(),
                address(set.getSpec().source()),
                status);
    }

    private static ImportingSet of(RedisShardedSet set) {
        RedisShardedSetStatus status = set.getStatus();
        ClusterSourceStatus all = status.source();
        SourceStatus source = all == null ? null : new SourceStatus(all.state(), all.lagSeconds(), all.dataName());
        return new ImportingSet(
                set,
                status.phase(),
                status.phaseReason(),
                source,
                address(set.getSpec().source()),
                status);
    }

    private static Optional<String> address(@Nullable SourceSpec source) {
        return Optional.ofNullable(source).map(SourceSpec::address);
    }

    Optional<OriginStatus> origin() {
        return Optional.ofNullable(status.origin());
    }

    boolean isIn(SourceState... anyOf) {
        return source != null && Arrays.asList(anyOf).contains(source.state());
    }

    boolean hasCutoverRequest() {
        return resource.getMetadata().getAnnotations().containsKey(DesiredSource.CUTOVER);
    }

    String sourceMessage() {
        return status.condition(ConditionType.SOURCE_LINKED)
                .map(SetCondition::message)
                .orElse(resource.getMetadata().getName() + " has no source");
    }
}
