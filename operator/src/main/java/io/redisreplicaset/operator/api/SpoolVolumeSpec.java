package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import org.jspecify.annotations.Nullable;

/// `spec.backup.archive.spoolVolume`: the PVC on which writes wait for their upload.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SpoolVolumeSpec(
        @JsonPropertyDescription("Size of the volume. Default: 1Gi.") @Nullable
        Quantity size,

        @JsonPropertyDescription("StorageClass of the volume. Default: the cluster's default class.")
        @Size(min = 1, max = Bounds.OBJECT_NAME_CHARS)
        @Nullable
        String storageClassName) {}
