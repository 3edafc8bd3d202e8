package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Quantity;
import org.jspecify.annotations.Nullable;

/// `spec.persistence`. The CEL rules mirror [SpecRules].
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "!self.enabled || has(self.size)",
        fieldPath = ".size",
        message = "persistence needs a size, for example 10Gi")
@ValidationRule(
        value = "!has(self.size) || quantity(string(self.size)).isGreaterThan(quantity('0'))",
        fieldPath = ".size",
        message = "size must be greater than 0")
@ValidationRule(
        value = "!has(self.autoGrow) || self.enabled",
        fieldPath = ".autoGrow",
        message = "autoGrow needs persistence.enabled")
@ValidationRule(
        value = "!has(self.autoGrow) || !has(self.size)"
                + " || quantity(string(self.autoGrow.maxSize)).compareTo(quantity(string(self.size))) >= 0",
        fieldPath = ".autoGrow.maxSize",
        message = "maxSize must be at least size")
@ValidationRule(
        value = "!has(self.volumeSnapshotClassName) || (self.enabled && self.volumeSnapshotClassName.matches('"
                + NameSyntax.OBJECT_REGEX + "'))",
        fieldPath = ".volumeSnapshotClassName",
        message = "needs persistence.enabled, and must be a lowercase DNS name")
@ValidationRule(
        value = "!has(self.fromVolumeSnapshot) || (self.enabled && self.fromVolumeSnapshot.matches('"
                + NameSyntax.OBJECT_REGEX + "'))",
        fieldPath = ".fromVolumeSnapshot",
        message = "needs persistence.enabled, and must be a lowercase DNS name")
public record PersistenceSpec(
        @JsonPropertyDescription("Whether each node keeps its data on its own PVC. When false the data lives in an"
                + " emptyDir and is deleted with the pod. Switching it on replaces the members one at a time. It cannot"
                + " be switched off once the members have volumes.")
        @Default("false")
        boolean enabled,

        @JsonPropertyDescription("Size of each node's volume, for example 10Gi. Raising it expands the volumes;"
                + " lowering it replaces the larger ones, one member at a time.")
        @Nullable
        Quantity size,

        @JsonPropertyDescription("StorageClass of the volumes. Default: the cluster's default class. A change "
                + "replaces the volumes of another class, one member at a time.")
        @Size(min = 1, max = Bounds.OBJECT_NAME_CHARS)
        @Nullable
        String storageClassName,

        @JsonPropertyDescription("What happens to a volume when its node or the set is deleted: Retain keeps it, "
                + "Delete removes it.")
        @Default("Retain")
        ReclaimPolicy reclaimPolicy,

        @JsonPropertyDescription(
                "Lets the volumes grow by half when one is 85 % full. Their StorageClass must allow" + " expansion.")
        @Nullable
        AutoGrowSpec autoGrow,

        @JsonPropertyDescription("VolumeSnapshotClass of the snapshots that the annotation"
                + " redisreplicaset.io/volume-snapshot asks for. Default: the cluster's default class.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Nullable
        String volumeSnapshotClassName,

        @JsonPropertyDescription("A VolumeSnapshot in this namespace to restore a new set from. Ignored if the set"
                + " has already started or finds retained volumes.")
        @Size(max = Bounds.OBJECT_NAME_CHARS)
        @Nullable
        String fromVolumeSnapshot,

        @JsonPropertyDescription("What happens to the old PVCs after a change of size or class: Retain keeps them,"
                + " and Delete removes them once every member has saved the data on its new volume. Default: Retain.")
        @Nullable
        ReclaimPolicy replacedVolumePolicy) {

    /// Creates a spec that keeps replaced volumes.
    public PersistenceSpec(
            boolean enabled,
            @Nullable Quantity size,
            @Nullable String storageClassName,
            ReclaimPolicy reclaimPolicy,
            @Nullable AutoGrowSpec autoGrow,
            @Nullable String volumeSnapshotClassName,
            @Nullable String fromVolumeSnapshot) {
        this(
                enabled,
                size,
                storageClassName,
                reclaimPolicy,
                autoGrow,
                volumeSnapshotClassName,
                fromVolumeSnapshot,
                null);
    }
}
