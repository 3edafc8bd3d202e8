package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/// A bucket, and how to get at it.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record S3Spec(
        @JsonPropertyDescription("Name of the bucket. It must exist.")
        @Required
        @Size(max = BackupRules.WORD_CHARS)
        @Pattern(BackupRules.WORD_REGEX)
        String bucket,

        @JsonPropertyDescription("Folder in the bucket under which new backups are put, for example clusters/prod.")
        @Size(max = BackupRules.PREFIX_CHARS)
        @Pattern(BackupRules.PATH_REGEX)
        @Nullable
        String prefix,

        @JsonPropertyDescription("Scheme, host and port of the server. Default: Amazon's for the region.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(BackupRules.ENDPOINT_REGEX)
        @Nullable
        String endpoint,

        @JsonPropertyDescription("The region that requests are signed for. Default: us-east-1.")
        @Size(max = BackupRules.WORD_CHARS)
        @Pattern(BackupRules.WORD_REGEX)
        @Nullable
        String region,

        @JsonPropertyDescription(
                "A Secret of the same namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. It may"
                        + " have AWS_SESSION_TOKEN, and ca.crt for a server whose CA is not a public one.")
        @Required
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(NameSyntax.OBJECT_REGEX)
        String secretName) {}
