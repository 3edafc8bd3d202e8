package io.redisreplicaset.datanode.membership;

/// A node's reply to `REPLICASET HEARTBEAT`. Older releases omit the two durations, which then count as 0.
///
/// @param role the node's role name; an unknown name counts as no role
/// @param busyMillis how long the node's main thread has been busy; 0 if it is not
/// @param stalledMillis how long the node has lagged without applying any replicated data; 0 if it is not stuck
public record HeartbeatAnswer(
        String nodeId,
        String name,
        long promisedEpoch,
        String role,
        long epoch,
        long offset,
        long busyMillis,
        long stalledMillis) {

    /// Creates a heartbeat reply with `busyMillis` and `stalledMillis` set to 0.
    public HeartbeatAnswer(String nodeId, String name, long promisedEpoch, String role, long epoch, long offset) {
        this(nodeId, name, promisedEpoch, role, epoch, offset, 0, 0);
    }

    public boolean isOfMaster() {
        return role.equals(Role.MASTER.word());
    }

    public boolean isBusy() {
        return busyMillis > 0;
    }
}
