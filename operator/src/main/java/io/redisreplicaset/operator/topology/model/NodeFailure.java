package io.redisreplicaset.operator.topology.model;

/// The reason why a data node is not running.
///
/// @param sentence a message that starts with the node's name, and is stable while the cause is
/// @param isRefusal whether the process exited with an error, which a restart with the same configuration would repeat
/// @param staysDown whether the data node's process is not expected to run soon. False after a single kill, and if only
///     a sidecar fails
public record NodeFailure(String sentence, boolean isRefusal, boolean staysDown) {
    public NodeFailure(String sentence, boolean isRefusal) {
        this(sentence, isRefusal, isRefusal);
    }
}
