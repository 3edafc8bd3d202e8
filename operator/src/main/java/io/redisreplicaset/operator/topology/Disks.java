package io.redisreplicaset.operator.topology;

/// What the nodes' disks are, and so what it means when one is missing.
public enum Disks {
    /// They outlive the nodes, and the data is meant to last.
    VOLUMES,

    /// The same, taken over from an earlier set: they are expected to hold its data.
    INHERITED_VOLUMES,

    /// The same, of a set that has yet to begin: one of them is a copy of a volume of another set.
    RESTORED_VOLUMES,

    /// Of a cache on this machine: they outlive the processes, and may be removed.
    FOLDERS,

    /// Of a cache in a cluster: each is gone for good together with its node. A process that is started again in the
    /// same pod finds it.
    IN_THE_POD;

    /// A node that is deleted and made again comes back with its disk.
    boolean outliveNodes() {
        return this != IN_THE_POD;
    }

    /// The user can do without the data: where all of it is lost, nobody needs to be asked.
    boolean holdCache() {
        return this == FOLDERS || this == IN_THE_POD;
    }
}
