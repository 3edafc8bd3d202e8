package io.redisreplicaset.operator.topology.model;

/// The kind of storage that the data nodes use, which determines how a missing disk is handled.
public enum StorageKind {
    /// Persistent volumes, which outlive the data nodes. The data must be preserved.
    VOLUMES,

    /// Persistent volumes adopted from an earlier set, and expected to hold its data.
    INHERITED_VOLUMES,

    /// Persistent volumes of a set that has not started yet. One is restored from another set's VolumeSnapshot.
    RESTORED_VOLUMES,

    /// Local directories of a cache. They outlive the processes, but may be deleted.
    FOLDERS,

    /// Ephemeral pod storage of a cache. It survives a container restart, but is lost with the pod.
    IN_THE_POD;

    /// Whether a deleted and re-created data node gets its disk back.
    boolean outliveNodes() {
        return this != IN_THE_POD;
    }

    /// Whether the data is expendable, so that restarting empty after a total loss needs no approval.
    boolean holdCache() {
        return this == FOLDERS || this == IN_THE_POD;
    }
}
