package io.redisreplicaset.datanode.engine.propagation;

/// The point in the replication stream at which this node became master.
///
/// @param replicationId the replication ID since the promotion
/// @param previousId the replication ID before the promotion
/// @param previousEnd the last offset that this node has under the previous ID
public record Succession(String replicationId, String previousId, long previousEnd) {
    static final Succession NONE = new Succession("", "", -1);

    /// Whether this master has all writes up to `offset` of the replication ID `id`. The ID is needed because the
    /// same offset can mean different writes under different masters.
    public boolean includes(String id, long offset) {
        return id.equals(replicationId) || (id.equals(previousId) && offset <= previousEnd);
    }
}
