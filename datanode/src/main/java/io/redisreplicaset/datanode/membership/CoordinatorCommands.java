package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Effect.AppendMarker;
import io.redisreplicaset.datanode.membership.Effect.CloseUpstream;
import io.redisreplicaset.datanode.membership.Effect.ConnectUpstream;
import io.redisreplicaset.datanode.membership.Effect.ExchangeHeartbeats;
import io.redisreplicaset.datanode.membership.Effect.Notify;
import io.redisreplicaset.datanode.membership.Effect.ShiftReplicationId;
import io.redisreplicaset.datanode.membership.Outcome.Accepted;
import io.redisreplicaset.datanode.membership.Outcome.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Handles the `REPLICASET` commands that the operator sends to this data node. They request its vote in an election,
/// make it a master or a replica, and set its heartbeat peers.
public final class CoordinatorCommands {
    private final NodeState node;

    CoordinatorCommands(NodeState node) {
        this.node = node;
    }

    /// Handles `REPLICASET FENCE`, the operator's request for a vote in epoch `newEpoch`. From then on, this node
    /// refuses to be a master or replica in any earlier epoch.
    public Outcome fence(String setId, long newEpoch, String coordinator, long nowNanos) {
        return fence(setId, newEpoch, coordinator, Optional.empty(), nowNanos);
    }

    /// @param next the permit for the epochs after `newEpoch`, so that the voters can elect if this election fails
    public Outcome fence(String setId, long newEpoch, String coordinator, Optional<Ballot.Grant> next, long nowNanos) {
        Optional<Refused> refusal = refusalToFence(setId, newEpoch, coordinator, next);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        List<Effect> effects = new ArrayList<>(
                newEpoch == node.promises.promisedEpoch()
                        ? node.promises.writeIfNeeded()
                        : promise(newEpoch, coordinator, nowNanos));
        next.map(node.permits::renew).ifPresent(effects::addAll);
        return new Accepted(effects);
    }

    /// Whether [#fence] would cast a vote, rather than refuse or repeat one.
    public boolean asksForNewPromise(String setId, long newEpoch, String coordinator, Optional<Ballot.Grant> next) {
        return refusalToFence(setId, newEpoch, coordinator, next).isEmpty()
                && newEpoch != node.promises.promisedEpoch();
    }

    private Optional<Refused> refusalToFence(
            String setId, long newEpoch, String coordinator, Optional<Ballot.Grant> next) {
        return node.config
                .refusalOf(setId)
                .or(() -> node.promises.refusalToPromise(newEpoch, coordinator))
                .or(() -> node.permits.refusalToFence(newEpoch, next));
    }

    List<Effect> promise(long newEpoch, String coordinator, long nowNanos) {
        List<Effect> effects = new ArrayList<>();
        switch (node.role()) {
            case MASTER -> effects.addAll(node.depose(nowNanos));
            case REPLICA -> {
                if (node.epoch() < newEpoch) {
                    effects.add(new CloseUpstream());
                }
            }
            case JOINING -> node.setRole(Role.FENCED);
            case FENCED -> {}
        }
        effects.addAll(node.promises.promise(newEpoch, coordinator));
        effects.add(new Notify(StatusEvent.ROLE));
        return effects;
    }

    /// Checks that the vote cast in [#fence] is still current, since a newer election may have started while the
    /// vote was being written to disk. Call it just before replying. Returns the error reply, or empty if the vote
    /// stands.
    public Optional<Refused> recheckPromise(long promisedEpoch, String coordinator) {
        return node.promises.refusalToPromise(promisedEpoch, coordinator);
    }

    /// Handles `REPLICASET PROMOTE`, which makes this node the master for epoch `newEpoch`. The same operator
    /// process must first have obtained this node's vote for that epoch with `REPLICASET FENCE`.
    public Outcome promote(String setId, long newEpoch, String coordinator, int writeQuorum, List<String> voters) {
        return promote(setId, newEpoch, coordinator, writeQuorum, voters, Optional.empty());
    }

    /// Promotes this node, which accepts no write at any moment if `closedAs` applies: see [SourceMark#first].
    public Outcome promote(
            String setId,
            long newEpoch,
            String coordinator,
            int writeQuorum,
            List<String> voters,
            Optional<SourceStage> closedAs) {
        Optional<Refused> refusal = node.config
                .refusalOf(setId)
                .or(() -> node.promises.refusalToBegin(newEpoch))
                .or(() -> PromiseStore.refusalOf(coordinator));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (node.isMaster() && node.epoch() == newEpoch && node.promises.isPromisedOnDisk(newEpoch, coordinator)) {
            return new Accepted(List.of());
        }
        Optional<Refused> noPromise = node.promises.refusalToPromote(newEpoch, coordinator);
        if (noPromise.isPresent()) {
            return noPromise.get();
        }
        if (!voters.contains(node.nodeId())) {
            return new Refused("ERR voters: expected this node's id " + node.nodeId() + " among them, got " + voters);
        }
        try {
            return new Accepted(becomeMaster(newEpoch, writeQuorum, voters, closedAs));
        } catch (IllegalArgumentException e) {
            return new Refused("ERR " + e.getMessage());
        }
    }

    List<Effect> becomeMaster(long newEpoch, int writeQuorum, List<String> voters) {
        return becomeMaster(newEpoch, writeQuorum, voters, Optional.empty());
    }

    private List<Effect> becomeMaster(
            long newEpoch, int writeQuorum, List<String> voters, Optional<SourceStage> closedAs) {
        long rootEpoch = node.history.rootEpoch() == 0 ? newEpoch : node.history.rootEpoch();
        long offset = node.history.offset();
        Optional<SourceMark> source =
                SourceMark.first(node.history.marker().flatMap(last -> last.sourceAt(offset)), closedAs, offset);
        var marker = new HistoryMarker(node.config.setId(), newEpoch, voters, writeQuorum, rootEpoch, source);
        // An uninterrupted master is still the only writer under its replication ID, so it keeps the ID and its links.
        boolean continuesOwnStream = node.isOrWasMaster();
        List<Effect> effects = new ArrayList<>();
        if (node.isReplica()) {
            effects.add(new CloseUpstream());
        }
        node.setRole(Role.MASTER);
        node.setEpoch(marker.epoch());
        node.promises.consumePromotion();
        node.history.setOwnMarker(marker);
        node.upstreamCommitOffset = 0;
        node.wasPromotedUnderPermit = node.permits.unrevoked().isPresent();
        List<Effect> release = node.mastership.begin(marker, node.nodeId());
        node.refreshIsolation();
        if (!continuesOwnStream) {
            effects.add(new ShiftReplicationId());
        }
        effects.add(new AppendMarker(marker));
        effects.addAll(release);
        effects.add(new Notify(StatusEvent.ROLE));
        return effects;
    }

    /// `REPLICASET FOLLOW`: replicate from that address.
    public Outcome follow(String setId, long newEpoch, String host, int port) {
        Optional<Refused> refusal = node.config.refusalOf(setId).or(() -> node.promises.refusalToBegin(newEpoch));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (node.isMaster() && newEpoch == node.epoch()) {
            return new Refused("ERR This node is the master of epoch " + newEpoch + "; FOLLOW requires a later epoch");
        }
        Upstream upstream;
        try {
            upstream = new Upstream(newEpoch, host, port);
        } catch (IllegalArgumentException e) {
            return new Refused("ERR " + e.getMessage());
        }
        return new Accepted(becomeReplica(upstream));
    }

    private List<Effect> becomeReplica(Upstream upstream) {
        boolean isAlreadyLinked = node.isReplica()
                && node.epoch() >= upstream.epoch()
                && node.promises
                        .meta()
                        .upstream()
                        .filter(known -> known.isAt(upstream.host(), upstream.port()))
                        .isPresent();
        List<Effect> effects = new ArrayList<>();
        if (node.isMaster() || node.mastership.readsAreParked()) {
            effects.addAll(node.mastership.demote());
        }
        node.setRole(Role.REPLICA);
        node.promises.consumePromotion();
        // Save the new epoch to disk before acknowledging any of its writes. After a crash, `Intactness` uses the saved
        // epoch to decide how far this node must catch up.
        effects.addAll(
                node.promises.change(meta -> meta.havingSeen(upstream.epoch()).following(upstream)));
        if (!isAlreadyLinked) {
            node.setEpoch(upstream.epoch());
            effects.add(new ConnectUpstream(upstream));
            effects.add(new Notify(StatusEvent.ROLE));
        }
        return effects;
    }

    /// Handles `REPLICASET EXPECT`, which checks that this node belongs to the given replica set. It changes no
    /// failover state.
    public Outcome expect(String setId) {
        return node.config.refusalOf(setId).<Outcome>map(refused -> refused).orElseGet(() -> new Accepted(List.of()));
    }

    /// Handles `REPLICASET PAUSE`, which blocks writes for at most `millis`. A value of 0 resumes writes.
    ///
    /// If this master has stepped down for an election but its vote is not on disk yet, 0 also makes it the master
    /// again.
    public Outcome pause(String setId, long millis, long nowNanos) {
        Optional<Refused> refusal = node.config.refusalOf(setId);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (millis < 0 || millis > MembershipConfig.MAX_PAUSE_MILLIS) {
            return new Refused("ERR millis: expected 0 to " + MembershipConfig.MAX_PAUSE_MILLIS + ", got " + millis);
        }
        if (millis == 0 && canUndoFence()) {
            node.setRole(Role.MASTER);
            List<Effect> effects = new ArrayList<>(node.mastership.resume(nowNanos));
            effects.add(new Notify(StatusEvent.ROLE));
            return new Accepted(effects);
        }
        if (!node.isMaster()) {
            return new Refused(
                    "ERR PAUSE is for a master; this node is " + node.role().word());
        }
        return new Accepted(
                millis == 0
                        ? node.mastership.endPause(nowNanos)
                        : node.mastership.pause(nowNanos + millis * 1_000_000));
    }

    /// Whether this node, which stepped down for an election, may simply resume as master. That is safe while its
    /// vote is not on disk, because no election can have counted the vote yet. A peer's later promise rules it
    /// out: that heartbeat reply would have deposed a master, and must not renew its lease.
    private boolean canUndoFence() {
        return node.role() == Role.FENCED
                && node.epoch() > 0
                && !node.history.isLost()
                && node.promises.durable().promisedEpoch() <= node.epoch()
                && node.promises.isPromiseUnwritten()
                && !node.promises.hasStopped()
                && !node.peers.anyPromised(epoch -> epoch > node.epoch() && !node.promises.isTooFarAhead(epoch));
    }

    /// `REPLICASET PEERS`: sets the data nodes to exchange heartbeats with.
    public Outcome peers(String setId, List<PeerAddress> addresses) {
        Optional<Refused> refusal = node.config.refusalOf(setId);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (addresses.size() > IdentifierRules.MAX_PEERS) {
            return new Refused(
                    "ERR peers: expected at most " + IdentifierRules.MAX_PEERS + ", got " + addresses.size());
        }
        if (addresses.stream().map(PeerAddress::name).distinct().count() != addresses.size()) {
            return new Refused("ERR peers: expected each name once, got " + addresses);
        }
        node.peers.replaceWith(addresses);
        node.refreshIsolation();
        return new Accepted(List.of(new ExchangeHeartbeats(addresses)));
    }
}
