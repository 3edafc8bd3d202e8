package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.replication.Capabilities;
import java.util.Optional;

/// A node's reply to `REPLICASET HEARTBEAT`. Older releases omit up to seven fields at the end.
///
/// @param role the node's role name; an unknown name counts as no role
/// @param busyMillis how long the node's main thread has been busy; 0 if it is not
/// @param stalledMillis how long the node has lagged without applying any replicated data; 0 if it is not stuck
/// @param committedEpoch the highest epoch whose marker the node knows to be committed. Replicas pass it on, for a
///     peer that cannot reach the master
/// @param savedSlots a digest of the hash slots on its disk; -1 until they are saved, and 0 if it saves none
/// @param ballot present while the node holds a permit for self-election, or is a stalled master
/// @param ancestry sent only by a master
/// @param types the data types that its release can hold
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
        long savedSlots,
        Optional<Ballot> ballot,
        Ancestry ancestry,
        Capabilities types) {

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
                0,
                Optional.empty(),
                Ancestry.UNKNOWN,
                Capabilities.NONE);
    }

    /// Creates a heartbeat reply with `busyMillis` and `stalledMillis` set to 0.
    public HeartbeatAnswer(String nodeId, String name, long promisedEpoch, String role, long epoch, long offset) {
        this(nodeId, name, promisedEpoch, role, epoch, offset, 0, 0);
    }

    public HeartbeatAnswer withCommittedEpoch(long reported) {
        return with(reported, savedSlots, ballot, ancestry, types);
    }

    public HeartbeatAnswer withSavedSlots(long digest) {
        return with(committedEpoch, digest, ballot, ancestry, types);
    }

    public HeartbeatAnswer withBallot(Optional<Ballot> shown) {
        return with(committedEpoch, savedSlots, shown, ancestry, types);
    }

    public HeartbeatAnswer withAncestry(Ancestry reported) {
        return with(committedEpoch, savedSlots, ballot, reported, types);
    }

    public HeartbeatAnswer withTypes(Capabilities reported) {
        return with(committedEpoch, savedSlots, ballot, ancestry, reported);
    }

    private HeartbeatAnswer with(
            long committedEpoch, long savedSlots, Optional<Ballot> ballot, Ancestry ancestry, Capabilities types) {
        return new HeartbeatAnswer(
                nodeId,
                name,
                promisedEpoch,
                role,
                epoch,
                offset,
                busyMillis,
                stalledMillis,
                committedEpoch,
                savedSlots,
                ballot,
                ancestry,
                types);
    }

    public boolean isOfSelfElectedMaster() {
        return isOfMaster()
                && ballot.filter(shown -> shown.candidate().equals(nodeId)).isPresent();
    }

    public boolean isOfMaster() {
        return role.equals(Role.MASTER.word());
    }

    public boolean isBusy() {
        return busyMillis > 0;
    }
}
