package io.redisreplicaset.operator.telemetry;

import io.micrometer.core.instrument.MeterRegistry;
import io.redisreplicaset.operator.api.RestoreTestStatus;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/// The gauges of the sets with `spec.backup.restoreTest`, exported to Prometheus as
/// `rrs_operator_set_restore_test_…{namespace,set}`. Thread-safe.
public final class RestoreTestGauges {
    private record Figures(RestoreTestStatus status, Optional<Instant> overdueAt) {}

    private final SetGauges<Figures> gauges;

    RestoreTestGauges(MeterRegistry registry) {
        gauges = new SetGauges<>(registry, "rrs.operator.set.restore.test.");
        gauges.defineFlag(
                "failed", "1 from a restore test that failed until one passes.", test -> test.status.failure() != null);
        gauges.define(
                "last.success.timestamp.seconds",
                "When a restore test last passed; 0 for never.",
                test -> Objects.requireNonNullElse(test.status.lastPassedAt(), Instant.EPOCH)
                        .getEpochSecond());
        gauges.define(
                "overdue.timestamp.seconds",
                "Time at which the next passed restore test is overdue; +Inf without a schedule.",
                test -> test.overdueAt.map(at -> (double) at.getEpochSecond()).orElse(Double.POSITIVE_INFINITY));
        gauges.define(
                "duration.seconds",
                "The time to download and load the data in the last restore test that passed; 0 for none.",
                test -> Objects.requireNonNullElse(test.status.restoreSeconds(), 0L));
    }

    public void update(SetReference set, RestoreTestStatus status, Optional<Instant> overdueAt) {
        gauges.update(set, new Figures(status, overdueAt));
    }

    public void forget(SetReference set) {
        gauges.forget(set);
    }
}
