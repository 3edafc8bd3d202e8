package io.redisreplicaset.operator.verify;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.VerificationSpec;
import io.redisreplicaset.operator.api.VerificationStatus;
import io.redisreplicaset.operator.backup.Schedule;
import io.redisreplicaset.operator.topology.model.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `spec.verification.schedule`, parsed.
///
/// @param times empty without a valid cron expression
public record VerifySchedule(Optional<String> cron, Optional<Schedule> times) {
    public static final VerifySchedule NONE = new VerifySchedule(Optional.empty(), Optional.empty());

    /// The longest that a scheduled verification waits for replicas that are starting or syncing.
    private static final Duration MAX_REPLICA_WAIT = Duration.ofMinutes(10);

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

    /// Whether a verification is due and should start now. It waits for a master, and for a limited time for the
    /// replicas. The limit also counts from the master's start, since hibernation can outlast it.
    public boolean startsNow(RedisReplicaSet set, @Nullable VerificationStatus last, ClusterView view, Instant now) {
        if (!isDue(set, last, now)
                || view.servingMaster().isEmpty()
                || view.record().attempt().isPresent()) {
            return false;
        }
        boolean areSynced = view.intent().names().stream()
                .filter(name -> !view.record().isMaster(name))
                .allMatch(name -> view.fresh(name).filter(view::isSynced).isPresent());
        return areSynced
                || (isDue(set, last, now.minus(MAX_REPLICA_WAIT))
                        && view.observed().nodes().stream()
                                .filter(node -> view.record().isMaster(node.name()))
                                .anyMatch(master -> view.hasBeenReady(master, MAX_REPLICA_WAIT)));
    }

    public Optional<String> problem() {
        return cron.filter(_ -> times.isEmpty()).map(text -> "spec.verification.schedule: " + Schedule.refusal(text));
    }
}
