package io.redisreplicaset.datanode.engine.propagation;

/// Where this node's term as master began in the replication stream.
///
/// @param replicationId the id of this master's stream
/// @param previousId the id of the stream that it continues
/// @param previousEnd the last offset that it shares with that stream
public record Succession(String replicationId, String previousId, long previousEnd) {
    static final Succession NONE = new Succession("", "", -1);

    /// Whether this master has the stream `id` up to `offset`. An offset alone proves nothing after two changes of
    /// master.
    public boolean includes(String id, long offset) {
        return id.equals(replicationId) || (id.equals(previousId) && offset <= previousEnd);
    }
}
