package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// `status.restoreTest`: the running test and the results so far. It is the operator's only record of them.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RestoreTestStatus(
        @JsonPropertyDescription("The test that is running.") @Nullable
        RestoreTestRun current,

        @JsonPropertyDescription("The test that ended last.") @Nullable
        RestoreTestRun last,

        @JsonPropertyDescription("When a test last passed.") @JsonFormat(shape = JsonFormat.Shape.STRING) @Nullable
        Instant lastPassedAt,

        @JsonPropertyDescription("The restore time of the last test that passed.") @Nullable
        Long restoreSeconds,

        @JsonPropertyDescription("The message of the last test that failed, until one passes.")
        @Size(max = SetCondition.MAX_MESSAGE_CHARS)
        @Nullable
        String failure,

        @JsonPropertyDescription("A hash of the last value of the annotation restore-test that started a test.")
        @Size(max = AnnotationsStatus.HASH_CHARS)
        @Nullable
        String request,

        @JsonPropertyDescription("The schedule in effect. Absent while the set is hibernated.")
        @Size(max = BackupRules.SCHEDULE_CHARS)
        @Nullable
        String schedule,

        @JsonPropertyDescription("When that schedule took effect. No test is overdue for an earlier time.")
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        @Nullable
        Instant scheduledSince) {
    public static final RestoreTestStatus EMPTY = new RestoreTestStatus(null, null, null, null, null, null, null, null);

    public RestoreTestStatus withCurrent(@Nullable RestoreTestRun run) {
        return new RestoreTestStatus(
                run, last, lastPassedAt, restoreSeconds, failure, request, schedule, scheduledSince);
    }

    public RestoreTestStatus withRequest(String hash) {
        return new RestoreTestStatus(
                current, last, lastPassedAt, restoreSeconds, failure, hash, schedule, scheduledSince);
    }

    public RestoreTestStatus withSchedule(@Nullable String cron, Instant now) {
        return new RestoreTestStatus(
                current, last, lastPassedAt, restoreSeconds, failure, request, cron, cron == null ? null : now);
    }

    /// Records a test that has ended. An inconclusive one neither sets nor clears the failure.
    public RestoreTestStatus after(RestoreTestRun ended) {
        RestoreTestRun.Loaded loaded = ended.loaded();
        if (ended.result() == RestoreTestResult.PASSED && loaded != null) {
            return new RestoreTestStatus(
                    null, ended, ended.updatedAt(), loaded.restoreSeconds(), null, request, schedule, scheduledSince);
        }
        String standing = ended.result() == RestoreTestResult.FAILED ? ended.message() : failure;
        return new RestoreTestStatus(
                null, ended, lastPassedAt, restoreSeconds, standing, request, schedule, scheduledSince);
    }
}
