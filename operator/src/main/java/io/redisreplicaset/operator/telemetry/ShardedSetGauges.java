package io.redisreplicaset.operator.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToDoubleFunction;

/// The gauges of each sharded set, read from its status. Its shards have those of a replica set. Thread-safe.
public final class ShardedSetGauges {
    private static final int SLOTS = 16_384;

    private final MeterRegistry registry;
    private final Map<SetReference, RedisShardedSet> sets = new ConcurrentHashMap<>();
    private final Map<SetReference, List<Gauge>> gauges = new ConcurrentHashMap<>();

    ShardedSetGauges(MeterRegistry registry) {
        this.registry = registry;
    }

    public void update(RedisShardedSet set) {
        sets.put(SetReference.of(set), set);
        gauges.computeIfAbsent(SetReference.of(set), this::register);
    }

    public void forget(SetReference set) {
        Optional.ofNullable(gauges.remove(set)).ifPresent(gone -> gone.forEach(registry::remove));
        sets.remove(set);
    }

    private List<Gauge> register(SetReference id) {
        return List.of(
                gauge(
                        id,
                        "shards.wanted",
                        "Desired number of shards.",
                        set -> set.getSpec().shards()),
                gauge(
                        id,
                        "shards.ready",
                        "Shards that are ready.",
                        set -> set.getStatus().readyShards()),
                gauge(
                        id,
                        "slots.to.move",
                        "Slots that must still migrate.",
                        set -> set.getStatus().slotsToMove()),
                gauge(
                        id,
                        "migrations",
                        "Slot migrations in progress.",
                        set -> set.getStatus().migrations().size()),
                gauge(
                        id,
                        "slots.unserved",
                        "Slots that no master serves; 0 while the set is new, paused or hibernated.",
                        ShardedSetGauges::unserved),
                gauge(id, "blocked", "1 while the phase is Blocked or Invalid.", ShardedSetGauges::blocked));
    }

    private static int unserved(RedisShardedSet set) {
        RedisReplicaSetSpec template = set.getSpec().template();
        boolean shouldServe = set.getStatus().term() > 0 && !template.paused() && !template.hibernated();
        return shouldServe ? SLOTS - set.getStatus().servedSlots() : 0;
    }

    private static int blocked(RedisShardedSet set) {
        Phase phase = set.getStatus().phase();
        return phase == Phase.BLOCKED || phase == Phase.INVALID ? 1 : 0;
    }

    private Gauge gauge(SetReference id, String name, String description, ToDoubleFunction<RedisShardedSet> figure) {
        return Gauge.builder("rrs.operator.sharded.set." + name, sets, known -> {
                    RedisShardedSet set = known.get(id);
                    return set == null ? Double.NaN : figure.applyAsDouble(set);
                })
                .description(description)
                .tag("namespace", id.namespace())
                .tag("set", id.name())
                .register(registry);
    }
}
