package io.redisreplicaset.datanode.membership;

/// A node's reply to `REPLICASET HEARTBEAT`. Older releases omit the last four fields, or the last two.
///
/// @param role the node's role name; an unknown name counts as no role
/// @param busyMillis how long the node's main thread has been busy; 0 if it is not
/// @param stalledMillis how long the node has lagged without applying any replicated data; 0 if it is not stuck
/// @param committedEpoch the highest epoch whose marker the node knows to be committed. Replicas pass it on, for a
///     peer that cannot reach the master
/// @param savedSlots a digest of the hash slots on its disk; -1 until they are saved, and 0 if it saves none
public record HeartbeatAnswer(
        String nodeId,
        String name,
        long promisedEpoch,
        String role,
        long epoch,
        long offset,
        long busyMillis,
        long stalledMillis,
        long committedEpoch,
        long savedSlots) {

    /// Creates the reply of a release that reports no `committedEpoch`. Its master's epoch counts as committed.
    public HeartbeatAnswer(
            String nodeId,
            String name,
            long promisedEpoch,
            String role,
            long epoch,
            long offset,
            long busyMillis,
            long stalledMillis) {
        this(
                nodeId,
                name,
                promisedEpoch,
                role,
                epoch,
                offset,
                busyMillis,
                stalledMillis,
                role.equals(Role.MASTER.word()) ? epoch : 0,
                0);
    }

    /// Creates a heartbeat reply with `busyMillis` and `stalledMillis` set to 0.
    public HeartbeatAnswer(String nodeId, String name, long promisedEpoch, String role, long epoch, long offset) {
        this(nodeId, name, promisedEpoch, role, epoch, offset, 0, 0);
    }

    public HeartbeatAnswer withCommittedEpoch(long reported) {
        return new HeartbeatAnswer(
                nodeId, name, promisedEpoch, role, epoch, offset, busyMillis, stalledMillis, reported, savedSlots);
    }

    public HeartbeatAnswer withSavedSlots(long digest) {
        return new HeartbeatAnswer(
                nodeId, name, promisedEpoch, role, epoch, offset, busyMillis, stalledMillis, committedEpoch, digest);
    }

    public boolean isOfMaster() {
        return role.equals(Role.MASTER.word());
    }

    public boolean isBusy() {
        return busyMillis > 0;
    }
}
