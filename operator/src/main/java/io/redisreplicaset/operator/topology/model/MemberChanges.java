package io.redisreplicaset.operator.topology.model;

import java.util.Optional;
import java.util.Set;

/// The changes to existing data nodes that the pod revision does not describe, by data node name. A rolling update
/// makes them.
///
/// @param addingVolume the data nodes that still have an emptyDir, although the spec has volumes
/// @param replacingVolume the data nodes whose PVC has a class or size that the spec has given up
/// @param changingSecret the data nodes that mount another password Secret than the spec's
/// @param smallerVolume present if a new volume may hold less than the storage that it replaces
public record MemberChanges(
        Set<String> addingVolume,
        Set<String> replacingVolume,
        Set<String> changingSecret,
        Optional<VolumeLimit> smallerVolume) {
    public static final MemberChanges NONE = new MemberChanges(Set.of(), Set.of(), Set.of(), Optional.empty());

    /// The size of a new volume as the spec writes it, and how much data it can save.
    public record VolumeLimit(String size, long maxDataBytes) {}

    public MemberChanges {
        addingVolume = Set.copyOf(addingVolume);
        replacingVolume = Set.copyOf(replacingVolume);
        changingSecret = Set.copyOf(changingSecret);
    }

    public boolean needsNewVolume(String node) {
        return addingVolume.contains(node) || replacingVolume.contains(node);
    }

    /// Whether a set of one gets a second data node while this one is replaced.
    public boolean needsStandIn(String node) {
        return needsNewVolume(node) || changingSecret.contains(node);
    }
}
