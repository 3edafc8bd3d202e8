package io.redisreplicaset.datanode.membership;

import java.util.List;

/// The state shared by the membership classes: role, epoch, promises, replication position and peers.
final class NodeState {
    final MembershipConfig config;
    final PromiseStore promises;
    final Mastership mastership;
    final LocalHistory history;
    final PeerTable peers = new PeerTable();

    /// The commit offset that the upstream has reported for the replication stream that this node holds.
    long upstreamCommitOffset;

    private Role role = Role.JOINING;
    /// For a master or fenced former master, the epoch of its promotion. For a replica, that of its link or last
    /// FOLLOW.
    private long epoch;

    NodeState(MembershipConfig config, NodeMeta onDisk, LoadedHistory loaded, boolean isIntact) {
        this.config = config;
        promises = new PromiseStore(onDisk);
        long loadedEpoch = loaded.marker().map(HistoryMarker::epoch).orElse(0L);
        if (promises.isTooFarAhead(loadedEpoch)) {
            throw new IllegalArgumentException(
                    "epoch of the data: expected at most " + promises.maxAcceptedEpoch() + ", got " + loadedEpoch);
        }
        promises.change(meta -> meta.running().havingSeen(loadedEpoch));
        mastership = new Mastership(config);
        history = new LocalHistory(loaded, isIntact, promises.promisedEpoch());
    }

    String nodeId() {
        return promises.meta().nodeId();
    }

    Role role() {
        return role;
    }

    long epoch() {
        return epoch;
    }

    /// The highest replication offset that this node may acknowledge.
    long ackableOffset() {
        return config.waitsForDisk() ? history.storedOffset() : history.offset();
    }

    boolean isMaster() {
        return role == Role.MASTER;
    }

    boolean isReplica() {
        return role == Role.REPLICA;
    }

    /// Changes the role without changing the epoch.
    void setRole(Role another) {
        role = another;
    }

    void setEpoch(long anotherEpoch) {
        epoch = anotherEpoch;
    }

    /// Steps down as master. Clients block until the node's next role is known.
    List<Effect> depose(long nowNanos) {
        role = Role.FENCED;
        return mastership.depose(nowNanos);
    }

    /// Recomputes a master's lease after the voters changed or a heartbeat reply arrived.
    void refreshIsolation() {
        if (role == Role.MASTER) {
            List<String> voters = history.voters();
            mastership.renewLease(voters.size(), peers.majorityContactNanos(voters, nodeId()));
        }
    }
}
