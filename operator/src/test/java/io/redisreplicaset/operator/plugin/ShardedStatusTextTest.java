package io.redisreplicaset.operator.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SpecYaml;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ShardedStatusTextTest {
    /// `Reconciling` and `Stalled` only repeat the phase or another condition.
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"RECONCILING", "STALLED"})
    void every_condition_that_needs_attention_is_printed(ConditionType type) {
        boolean holds = Set.of("Progressing", "Paused", "Obstructed", "DataLossRisk", "DataMismatch")
                .contains(type.word());
        SetCondition condition =
                new SetCondition(type, ConditionStatus.of(holds), "Why", "orders-s1: why", Instant.EPOCH, 1);
        RedisShardedSet set = SpecYaml.shardedSet("orders", "shards: 2")
                .withStatus(RedisShardedSetStatus.EMPTY.withSummary(1, Phase.RUNNING, "", List.of(condition)));

        assertThat(ShardedStatusText.lines(set)).contains((holds ? "" : "Not ") + type.word() + ": orders-s1: why");
    }
}
