package io.redisreplicaset.operator.telemetry;

import io.micrometer.core.instrument.MeterRegistry;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisShardedSet;

/// The gauges of each sharded set, read from its status. Its shards have those of a replica set. Thread-safe.
public final class ShardedSetGauges {
    private static final int SLOTS = 16_384;

    private final SetGauges<RedisShardedSet> gauges;

    ShardedSetGauges(MeterRegistry registry) {
        gauges = new SetGauges<>(registry, "rrs.operator.sharded.set.");
        gauges.define(
                "shards.wanted",
                "Desired number of shards.",
                set -> set.getSpec().shards());
        gauges.define(
                "shards.ready", "Shards that are ready.", set -> set.getStatus().readyShards());
        gauges.define(
                "slots.to.move",
                "Slots that must still migrate.",
                set -> set.getStatus().slotsToMove());
        gauges.define(
                "migrations",
                "Slot migrations in progress.",
                set -> set.getStatus().migrations().size());
        gauges.define(
                "slots.unserved",
                "Slots that no master serves; 0 while the set is new, paused or hibernated.",
                ShardedSetGauges::unserved);
        gauges.defineFlag("blocked", "1 while the phase is Blocked or Invalid.", ShardedSetGauges::isBlocked);
    }

    public void update(RedisShardedSet set) {
        gauges.update(SetReference.of(set), set);
    }

    public void forget(SetReference set) {
        gauges.forget(set);
    }

    private static int unserved(RedisShardedSet set) {
        RedisReplicaSetSpec template = set.getSpec().template();
        boolean shouldServe = set.getStatus().term() > 0 && !template.paused() && !template.hibernated();
        return shouldServe ? SLOTS - set.getStatus().servedSlots() : 0;
    }

    private static boolean isBlocked(RedisShardedSet set) {
        Phase phase = set.getStatus().phase();
        return phase == Phase.BLOCKED || phase == Phase.INVALID;
    }
}
