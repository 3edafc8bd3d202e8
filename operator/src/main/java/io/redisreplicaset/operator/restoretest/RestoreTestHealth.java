package io.redisreplicaset.operator.restoretest;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RestoreTestResult;
import io.redisreplicaset.operator.api.RestoreTestRun;
import io.redisreplicaset.operator.api.RestoreTestSource;
import io.redisreplicaset.operator.api.RestoreTestStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.backup.Schedule;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The `RestoreTested` condition, the Events and the alerting time of a `status.restoreTest`.
///
/// @param schedule see [RestoreTestMachine]
public record RestoreTestHealth(TestedSet set, Optional<Schedule> schedule, RestoreTestStatus status) {
    /// When the first test that was scheduled after the last success must have passed; empty without a schedule.
    public Optional<Instant> overdueAt() {
        Instant since = status.scheduledSince();
        if (since == null || schedule.isEmpty()) {
            return Optional.ofNullable(since);
        }
        Instant passed = status.lastPassedAt();
        return schedule.get()
                .after(passed != null && passed.isAfter(since) ? passed : since)
                .map(due -> due.plus(longestTest()));
    }

    private Duration longestTest() {
        int rounds = Math.ceilDiv(Math.max(1, set.shards().size()), set.spec().maxJobs());
        return set.spec()
                .timeout()
                .multipliedBy(rounds)
                .plus(isOfArchive() ? RestoreTestMachine.MAX_RECORDING : Duration.ZERO);
    }

    private boolean isOfArchive() {
        return set.spec().sourceIn(set.policy()) == RestoreTestSource.ARCHIVE;
    }

    public SetCondition condition(Instant now) {
        String cron = set.spec().schedule();
        if (status.failure() != null) {
            return condition(ConditionStatus.FALSE, Reason.RESTORE_TEST_FAILED.word(), status.failure(), now);
        }
        if (cron != null && schedule.isEmpty()) {
            String message = "spec.backup.restoreTest.schedule: " + Schedule.refusal(cron);
            return condition(ConditionStatus.FALSE, "InvalidSchedule", message, now);
        }
        Instant passed = status.lastPassedAt();
        String history = passed == null ? "No test has passed yet" : "A test last passed at " + passed;
        if (overdueAt().filter(now::isAfter).isPresent()) {
            return condition(ConditionStatus.FALSE, "RestoreTestOverdue", history + ". " + activity(now), now);
        }
        return passed == null
                ? condition(ConditionStatus.UNKNOWN, "NotTestedYet", history + ". " + activity(now), now)
                : condition(ConditionStatus.TRUE, Reason.RESTORE_TEST_PASSED.word(), history, now);
    }

    /// Why no test has passed lately.
    private String activity(Instant now) {
        if (status.current() != null) {
            return status.current().message();
        }
        if (set.newRun(now).isEmpty()) {
            return isOfArchive()
                    ? "The archive has no restorable point"
                    : "The set has no completed backup in spec.backup.store";
        }
        return status.last() == null
                ? "Request one with the annotation " + TestedSet.ANNOTATION
                : status.last().message();
    }

    private SetCondition condition(ConditionStatus holds, String reason, String message, Instant now) {
        return new SetCondition(
                ConditionType.RESTORE_TESTED,
                holds,
                reason,
                message,
                now.truncatedTo(ChronoUnit.SECONDS),
                set.set().getMetadata().getGeneration());
    }

    /// Returns the Events for a change of the stored status.
    public static List<Action.Emit> events(RestoreTestStatus before, RestoreTestStatus after) {
        List<Action.Emit> events = new ArrayList<>();
        RestoreTestRun last = after.last();
        if (last != null && last.result() != null && !isSame(last, before.last())) {
            events.add(Action.emit(reason(last.result()), last.message()));
        }
        RestoreTestRun current = after.current();
        if (current != null && !isSame(current, before.current())) {
            events.add(Action.emit(
                    Reason.RESTORE_TEST_STARTED,
                    "Testing a restore of " + current.target().words()));
        }
        return events;
    }

    private static boolean isSame(RestoreTestRun run, @Nullable RestoreTestRun other) {
        return other != null && run.id().equals(other.id());
    }

    private static Reason reason(RestoreTestResult result) {
        return switch (result) {
            case PASSED -> Reason.RESTORE_TEST_PASSED;
            case FAILED -> Reason.RESTORE_TEST_FAILED;
            case INCONCLUSIVE -> Reason.RESTORE_TEST_UNDECIDED;
        };
    }
}
