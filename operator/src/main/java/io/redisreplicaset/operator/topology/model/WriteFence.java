package io.redisreplicaset.operator.topology.model;

/// Whether a new master must begin read-only although its data does not say so. A set records that it has yielded, or
/// follows a source, with its data. The status remembers it too, because the data can be lost.
public enum WriteFence {
    NONE,

    /// The set follows a source, and may have just cut over. A master that still has its data knows best.
    AFTER_DATA_LOSS,

    /// Not even a master with older data may reopen the set.
    ALWAYS;

    /// Whether to promote this data node read-only.
    public boolean closes(NodeStatus winner) {
        return winner.source().record().isKept()
                && (this == ALWAYS || (this == AFTER_DATA_LOSS && !winner.hasHistory()));
    }
}
