package io.redisreplicaset.operator.verify;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.VerificationSpec;
import io.redisreplicaset.operator.api.VerificationStatus;
import io.redisreplicaset.operator.backup.Schedule;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `spec.verification.schedule`, parsed.
///
/// @param times empty without a valid cron expression
public record VerifySchedule(Optional<String> cron, Optional<Schedule> times) {
    public static final VerifySchedule NONE = new VerifySchedule(Optional.empty(), Optional.empty());

    /// Returns the schedule of `spec`. An unchanged one is not parsed again, which costs more than an idle reconcile.
    public VerifySchedule updated(@Nullable VerificationSpec spec) {
        Optional<String> wanted = Optional.ofNullable(spec).map(VerificationSpec::schedule);
        return wanted.equals(cron) ? this : new VerifySchedule(wanted, wanted.flatMap(Schedule::of));
    }

    /// Whether a scheduled time has passed since the last verification ended, or else since the set was created.
    public boolean isDue(RedisReplicaSet set, @Nullable VerificationStatus last, Instant now) {
        return times.flatMap(schedule -> schedule.after(
                        last == null ? Instant.parse(set.getMetadata().getCreationTimestamp()) : last.finishedAt()))
                .filter(due -> !due.isAfter(now))
                .isPresent();
    }

    public Optional<String> problem() {
        return cron.filter(_ -> times.isEmpty())
                .map(text -> "spec.verification.schedule: expected a cron expression that fires, got '" + text + "'");
    }
}
