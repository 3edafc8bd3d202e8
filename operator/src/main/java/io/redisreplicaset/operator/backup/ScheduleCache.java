package io.redisreplicaset.operator.backup;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Keeps the last parsed cron expression, because parsing costs more than an entire idle reconcile. Not thread-safe.
public final class ScheduleCache {
    private @Nullable String cron;
    private Optional<Schedule> schedule = Optional.empty();

    /// Empty if the expression is missing or invalid.
    public Optional<Schedule> of(@Nullable String wanted) {
        if (!Objects.equals(wanted, cron)) {
            cron = wanted;
            schedule = Optional.ofNullable(wanted).flatMap(Schedule::of);
        }
        return schedule;
    }
}
