package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.redisreplicaset.operator.text.StoreRoot;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A bucket in Google Cloud Storage that GKE's workload identity reaches. One with HMAC keys is an [S3Spec].
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record GcsSpec(
        @JsonPropertyDescription("Name of the bucket. It must exist.")
        @Required
        @Size(max = StoreRules.WORD_CHARS)
        @Pattern(StoreRules.WORD_REGEX)
        String bucket,

        @JsonPropertyDescription("Name prefix of new backups.")
        @Size(max = BackupRules.PREFIX_CHARS)
        @Pattern(BackupRules.PATH_REGEX)
        @Nullable
        String prefix,

        @JsonPropertyDescription("A ServiceAccount whose GKE workload identity may use the bucket.")
        @Required
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(NameSyntax.OBJECT_REGEX)
        String serviceAccountName)
        implements StoreKind {

    public GcsSpec {
        prefix = new StoreRoot.Bucket(Objects.toString(bucket, "")).clean(prefix);
    }
}
