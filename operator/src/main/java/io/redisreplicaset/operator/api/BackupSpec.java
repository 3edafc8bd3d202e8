package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/// The spec of a backup: which set to back up, and to which store.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(value = "self == oldSelf", message = "a backup cannot be changed: create a new one")
public record BackupSpec(
        @JsonPropertyDescription("The RedisReplicaSet or RedisShardedSet to back up, in the same namespace.")
        @Required
        @Size(max = Bounds.SET_NAME_CHARS)
        @Pattern(SetName.REGEX)
        String setName,

        @JsonPropertyDescription("The bucket or PVC that stores the backup. Default: spec.backup.store of the set.")
        @Nullable
        BackupStore store,

        @JsonPropertyDescription("Labels and annotations of this backup's Jobs and their pods. They override"
                + " spec.backup.jobMetadata of the set.")
        @Nullable
        MetadataSpec jobMetadata,

        @JsonPropertyDescription(
                "Requests and limits of this backup's Jobs. Default: spec.backup.resources of the set.")
        @Nullable
        TransferResources resources) {

    /// A backup without `resources`.
    public BackupSpec(String setName, @Nullable BackupStore store, @Nullable MetadataSpec jobMetadata) {
        this(setName, store, jobMetadata, null);
    }

    /// A backup without `jobMetadata`.
    public BackupSpec(String setName, @Nullable BackupStore store) {
        this(setName, store, null);
    }
}
