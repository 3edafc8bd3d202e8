package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/// `spec.bootstrap.fromBackup`.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "has(self.name) ? !has(self.store) && !has(self.path) && !has(self.sha256)"
                + " : has(self.store) && has(self.path)",
        message = "has either name alone, or store and path")
public record BackupChoice(
        @JsonPropertyDescription("A RedisReplicaSetBackup of the same namespace. The set waits until it is completed.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Pattern(NameSyntax.OBJECT_REGEX)
        @Nullable
        String name,

        @JsonPropertyDescription("In the place of name, as in another cluster: where the backup is kept.") @Nullable
        BackupStore store,

        @JsonPropertyDescription("Its whole path in that bucket or volume, the prefix included.")
        @Size(max = BackupRules.PATH_CHARS)
        @Pattern(BackupRules.PATH_REGEX)
        @Nullable
        String path,

        @JsonPropertyDescription("The checksum that it must have. Default: that in <path>.sha256.")
        @Size(max = BackupRules.SHA256_CHARS)
        @Pattern(BackupRules.SHA256_REGEX)
        @Nullable
        String sha256) {}
