package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/// `spec.bootstrap.fromBackup`: the backup to restore, by resource name or by storage location.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "has(self.name) ? !has(self.store) && !has(self.path) && !has(self.sha256)"
                + " : has(self.store) && has(self.path)",
        message = "must have either name alone, or store and path")
public record BackupChoice(
        @JsonPropertyDescription(
                "A RedisReplicaSetBackup in the same namespace. The set waits until that backup " + "has completed.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(NameSyntax.OBJECT_REGEX)
        @Nullable
        String name,

        @JsonPropertyDescription("The bucket or PVC that holds the backup. Use it with path instead of name, for "
                + "example to restore in another cluster.")
        @Nullable
        BackupStore store,

        @JsonPropertyDescription("The backup's full path in the bucket or PVC, including the prefix.")
        @Size(max = BackupRules.PATH_CHARS)
        @Pattern(BackupRules.PATH_REGEX)
        @Nullable
        String path,

        @JsonPropertyDescription("The backup's expected SHA-256 checksum. Default: the value in <path>.sha256.")
        @Size(max = BackupRules.SHA256_CHARS)
        @Pattern(BackupRules.SHA256_REGEX)
        @Nullable
        String sha256) {

    /// Gives a pasted path the form of a clean one, so that the two are the same request.
    public BackupChoice {
        if (store != null) {
            path = store.root().clean(path);
        }
    }
}
