package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.replication.Capabilities;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The state that the failover classes share: this node's role, epoch, votes, replication position and peers.
final class NodeState {
    final MembershipConfig config;
    final PromiseStore promises;
    final Mastership mastership;
    final LocalHistory history;
    final PeerTable peers = new PeerTable();
    final ReceivedCopy copy = new ReceivedCopy();
    final CommittedVote vote;
    final ReplicaCatchUp catchUp;
    final Permits permits;

    /// On a replica, the replication offset that a quorum has acknowledged, as last reported by its upstream.
    long upstreamCommitOffset;

    /// On a master, whether it held a permit when it was promoted. The operator's record may then never name it.
    boolean wasPromotedUnderPermit;

    private Role role = Role.JOINING;
    /// The current epoch. On a master, even one that has stepped down, it is the epoch in which it was promoted. On
    /// a replica, it is the epoch of its upstream.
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
        vote = new CommittedVote(onDisk.nodeId());
        mastership = new Mastership(config);
        history = new LocalHistory(loaded, isIntact, promises.promisedEpoch());
        catchUp = new ReplicaCatchUp(history, config);
        permits = new Permits(config, promises, history);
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

    /// The highest epoch that this node knows to be committed, as its master or from a peer.
    long knownCommittedEpoch() {
        return Math.max(mastership.committedEpoch(), vote.committedEpoch());
    }

    boolean isMaster() {
        return role == Role.MASTER;
    }

    boolean isSelfElected() {
        return isMaster() && promises.candidate().equals(nodeId());
    }

    HeartbeatAnswer heartbeatAnswer(Optional<Ballot> ballot) {
        return new HeartbeatAnswer(
                nodeId(),
                config.name(),
                promises.durable().promisedEpoch(),
                role.word(),
                epoch,
                history.offset(),
                0,
                0,
                knownCommittedEpoch(),
                0,
                ballot,
                isMaster() ? history.ancestry() : Ancestry.UNKNOWN,
                Capabilities.NONE);
    }

    boolean isOrWasMaster() {
        return isMaster() || (role == Role.FENCED && epoch > 0);
    }

    Optional<Upstream> upstream() {
        return isReplica() ? promises.meta().upstream() : Optional.empty();
    }

    boolean isReplica() {
        return role == Role.REPLICA;
    }

    void setRole(Role another) {
        role = another;
    }

    void setEpoch(long anotherEpoch) {
        epoch = anotherEpoch;
    }

    /// Steps down as master. Client commands wait briefly, in case this node is elected again.
    List<Effect> depose(long nowNanos) {
        role = Role.FENCED;
        return mastership.depose(nowNanos);
    }

    /// Steps down as master without a promise, and notifies the operator.
    List<Effect> resign(long nowNanos) {
        List<Effect> effects = new ArrayList<>(depose(nowNanos));
        effects.add(new Effect.Notify(StatusEvent.ROLE));
        return effects;
    }

    /// Recomputes how long this master may keep accepting writes, based on when a majority last answered its
    /// heartbeats. Call it after a heartbeat reply or a change of voters.
    void refreshIsolation() {
        if (role == Role.MASTER) {
            List<String> voters = history.voters();
            // So that the operator cannot overlook the writes of a master that its record does not name, that master
            // acknowledges none before a majority has its marker, even in `Async`.
            if (!config.holdsReplies() && wasPromotedUnderPermit && mastership.committedEpoch() != epoch) {
                mastership.withholdLease();
            } else {
                mastership.renewLease(voters.size(), peers.majorityContactNanos(voters, nodeId()));
            }
        }
    }
}
