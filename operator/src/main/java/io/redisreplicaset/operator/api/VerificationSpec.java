package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/// `spec.verification`: when the operator checks that the replicas have the master's data.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record VerificationSpec(
        @JsonPropertyDescription("A five-field cron expression in UTC, for example \"0 4 * * *\". Default: only on"
                + " request, by kubectl rrs verify.")
        @Size(max = BackupRules.SCHEDULE_CHARS)
        @Pattern(BackupRules.SCHEDULE_REGEX)
        @Nullable
        String schedule) {}
