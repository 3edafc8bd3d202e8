package io.redisreplicaset.operator.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/// A group of gauges labelled `{namespace,set}`. They read a set's latest value, and exist only while it has one.
/// Thread-safe once all gauges are defined.
final class SetGauges<T> {
    private final MeterRegistry registry;
    private final String prefix;
    private final List<Function<SetReference, Gauge>> definitions = new ArrayList<>();
    private final Map<SetReference, T> values = new ConcurrentHashMap<>();
    private final Map<SetReference, List<Gauge>> registered = new ConcurrentHashMap<>();

    SetGauges(MeterRegistry registry, String prefix) {
        this.registry = registry;
        this.prefix = prefix;
    }

    void define(String name, String description, ToDoubleFunction<T> figure) {
        definitions.add(set -> Gauge.builder(prefix + name, values, known -> {
                    T value = known.get(set);
                    return value == null ? Double.NaN : figure.applyAsDouble(value);
                })
                .description(description)
                .tags("namespace", set.namespace(), "set", set.name())
                .register(registry));
    }

    /// Defines a gauge that is 1 or 0.
    void defineFlag(String name, String description, Predicate<T> holds) {
        define(name, description, value -> holds.test(value) ? 1 : 0);
    }

    void update(SetReference set, T value) {
        values.put(set, value);
        registered.computeIfAbsent(
                set, _ -> definitions.stream().map(each -> each.apply(set)).toList());
    }

    void forget(SetReference set) {
        Optional.ofNullable(registered.remove(set)).ifPresent(gone -> gone.forEach(registry::remove));
        values.remove(set);
    }

    long count(Predicate<T> matches) {
        return values.values().stream().filter(matches).count();
    }
}
