package io.redisreplicaset.operator.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToDoubleFunction;

/// Gauges for each set with `spec.backup`: when it was last backed up, and when the next backup is overdue. Both are
/// timestamps rather than ages, so they stay correct between reconciles. Thread-safe.
public final class BackupGauges {
    private record Figures(double lastGoodSeconds, double overdueSeconds) {}

    private final MeterRegistry registry;
    private final Map<SetReference, Figures> figures = new ConcurrentHashMap<>();
    private final Map<SetReference, List<Gauge>> gauges = new ConcurrentHashMap<>();

    BackupGauges(MeterRegistry registry) {
        this.registry = registry;
    }

    public void update(SetReference set, Optional<Instant> lastGood, Optional<Instant> overdueAt) {
        double overdue = overdueAt.map(at -> (double) at.getEpochSecond()).orElse(Double.POSITIVE_INFINITY);
        figures.put(set, new Figures((double) lastGood.orElse(Instant.EPOCH).getEpochSecond(), overdue));
        gauges.computeIfAbsent(
                set,
                _ -> List.of(
                        // Exported to Prometheus as
                        // rrs_operator_set_backup_last_success_timestamp_seconds{namespace,set}.
                        gauge(
                                set,
                                "last.success",
                                "Start time of the last successful backup; 0 for none.",
                                Figures::lastGoodSeconds),
                        // Exported to Prometheus as rrs_operator_set_backup_overdue_timestamp_seconds{namespace,set}.
                        gauge(
                                set,
                                "overdue",
                                "Time at which the next backup is overdue; +Inf without a schedule.",
                                Figures::overdueSeconds)));
    }

    public void forget(SetReference set) {
        Optional.ofNullable(gauges.remove(set)).ifPresent(gone -> gone.forEach(registry::remove));
        figures.remove(set);
    }

    private Gauge gauge(SetReference set, String name, String description, ToDoubleFunction<Figures> figure) {
        return Gauge.builder("rrs.operator.set.backup." + name + ".timestamp.seconds", figures, known -> {
                    Figures own = known.get(set);
                    return own == null ? Double.NaN : figure.applyAsDouble(own);
                })
                .description(description)
                .tag("namespace", set.namespace())
                .tag("set", set.name())
                .register(registry);
    }
}
