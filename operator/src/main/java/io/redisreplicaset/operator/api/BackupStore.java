package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/// The storage location of backups: an S3 bucket or a PVC. The CEL rules mirror [BackupRules].
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(value = "has(self.s3) != has(self.claimName)", message = "must have either s3 or claimName")
public record BackupStore(
        @JsonPropertyDescription("A bucket in S3 or an S3-compatible object store.") @Nullable
        S3Spec s3,

        @JsonPropertyDescription("A PersistentVolumeClaim in the same namespace, which you create and manage.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(NameSyntax.OBJECT_REGEX)
        @Nullable
        String claimName) {

    /// Returns the human-readable location of a file in this store.
    public String locate(String path) {
        return s3 == null ? "PVC " + claimName + ": " + path : "s3://" + s3.bucket() + "/" + path;
    }
}
