package io.redisreplicaset.datanode.membership;

import java.util.List;
import java.util.Optional;

/// Makes a data node follow the master that its heartbeats show, when no coordinator has done so.
///
/// It runs the ordinary `FOLLOW`, which a coordinator's delayed message could run at any time, so promises and the
/// [FullSyncGuard] apply unchanged. It first waits long enough for a working coordinator to act.
///
/// Without a permit, discarding acknowledged writes is left to the coordinator: the user may have paused the set to
/// rescue them, which a cut-off data node cannot know. A data node that may hold such writes only proxies its clients.
public final class MasterFinder {
    private static final int DELAY_DETECTION_TIMEOUTS = 3;
    private static final long MIN_DELAY_NANOS = 6_000_000_000L;

    private final NodeState node;
    private final CoordinatorCommands commands;
    private Optional<Wait> wait = Optional.empty();

    /// The upstream that this node last left, until it answers. A coordinator that assigns it again meanwhile is
    /// obeyed, or the two would undo each other's choice forever.
    private Optional<Upstream> bypassed = Optional.empty();

    /// Since when the master of `epoch` has been known without being followed. A new assignment begins a new wait.
    private record Wait(long epoch, Optional<Upstream> assigned, long sinceNanos) {}

    MasterFinder(NodeState node, CoordinatorCommands commands) {
        this.node = node;
        this.commands = commands;
    }

    /// Call this after [NodeMembership#heartbeatAnswered], unless the data node would refuse `FOLLOW` as busy.
    ///
    /// @param hasLink whether the replication link is up or in a full sync
    /// @return the effects of following `peer`; empty if nothing changes
    public List<Effect> peerAnswered(PeerAddress peer, HeartbeatAnswer answer, boolean hasLink, long nowNanos) {
        // Another member may have taken over the peer's IP address.
        if (!answer.name().equals(peer.name())) {
            return List.of();
        }
        bypassed = bypassed.filter(relay -> !relay.isAt(peer.host(), peer.port()));
        if (!node.history.isContainedIn(answer) && !mayDiscardWritesFor(answer)) {
            return List.of();
        }
        if (isNewWinner(answer)) {
            return follow(peer, answer.epoch());
        }
        if (!isLatestMaster(answer)) {
            return List.of();
        }
        if (keepsUpstream(peer, answer.epoch(), hasLink, nowNanos) || !mayGiveUpData(answer)) {
            wait = Optional.empty();
            return List.of();
        }
        return hasWaited(answer.epoch(), nowNanos) ? follow(peer, answer.epoch()) : List.of();
    }

    /// A master that passes on its permit knows of no pause. Once its marker is committed, no safe election can bring
    /// back the writes that it lacks.
    private boolean mayDiscardWritesFor(HeartbeatAnswer master) {
        return (node.permits.grantOf(master).isPresent() && master.committedEpoch() == master.epoch())
                || hasAcceptedElectionOf(master);
    }

    /// Below a permit's limit every election keeps the writes that a quorum acknowledged. In
    /// `Async`, a voter has accepted the loss with its vote, and the winner cannot serve without it.
    private boolean hasAcceptedElectionOf(HeartbeatAnswer master) {
        return permitCovering(master).filter(permit -> !permit.isSuspended()).isPresent()
                && (node.config.holdsReplies()
                        || node.promises.isPromisedOnDisk(master.epoch(), PromiseStore.CANDIDATE + master.nodeId()));
    }

    private Optional<Permit> permitCovering(HeartbeatAnswer master) {
        return node.permits.unrevoked().filter(permit -> master.epoch() < permit.limit());
    }

    /// The winner of a [SelfElection] is followed at once: it needs its voters to commit, and no coordinator is acting.
    private boolean isNewWinner(HeartbeatAnswer answer) {
        return answer.isOfSelfElectedMaster()
                && answer.epoch() > node.epoch()
                && answer.epoch() >= node.promises.promisedEpoch()
                && permitCovering(answer).isPresent()
                && (node.history.isIntact() || answer.committedEpoch() == answer.epoch());
    }

    private boolean isLatestMaster(HeartbeatAnswer answer) {
        return answer.isOfMaster()
                && answer.epoch() >= node.promises.promisedEpoch()
                && !node.peers.anyPromised(epoch -> epoch > answer.epoch() && !node.promises.isTooFarAhead(epoch));
    }

    /// Whether the assigned upstream leads to the master, or is the coordinator's choice for that epoch. A link to a
    /// dead machine stays up for a minute, so a peer is judged by its heartbeats.
    private boolean keepsUpstream(PeerAddress master, long masterEpoch, boolean hasLink, long nowNanos) {
        Upstream upstream = node.upstream().orElse(null);
        if (upstream == null || node.promises.promisedEpoch() > node.epoch()) {
            return false;
        }
        if (upstream.isAt(master.host(), master.port())) {
            return true;
        }
        boolean isCurrent = upstream.epoch() >= masterEpoch;
        if (isCurrent && bypassed.equals(Optional.of(upstream))) {
            return true;
        }
        return (isCurrent || hasLink) && !isLostRelay(upstream, nowNanos);
    }

    private boolean isLostRelay(Upstream upstream, long nowNanos) {
        boolean isPeer = node.peers.addresses().stream().anyMatch(peer -> upstream.isAt(peer.host(), peer.port()));
        return isPeer
                && node.peers
                        .lastReplyOf(upstream)
                        .filter(reply -> nowNanos - reply.sentAtNanos() < node.config.detectionTimeoutNanos())
                        .filter(reply -> reply.answer().role().equals(Role.REPLICA.word()))
                        .isEmpty();
    }

    /// Following may need a full sync. Until the master's marker is committed, an election may still need this
    /// node's data, so it follows only if it keeps that data during the sync. A new disk may hold a restored
    /// backup, and is left to the coordinator.
    private boolean mayGiveUpData(HeartbeatAnswer master) {
        boolean isNewDisk = node.promises.promisedEpoch() == 0;
        boolean isIntactVoter = node.history.isIntact() && node.history.voters().contains(node.nodeId());
        return !isNewDisk && (master.committedEpoch() == master.epoch() || isIntactVoter);
    }

    private boolean hasWaited(long masterEpoch, long nowNanos) {
        Wait current = wait.filter(known -> known.epoch == masterEpoch && known.assigned.equals(node.upstream()))
                .orElseGet(() -> new Wait(masterEpoch, node.upstream(), nowNanos));
        wait = Optional.of(current);
        return nowNanos - current.sinceNanos
                >= Math.max(MIN_DELAY_NANOS, DELAY_DETECTION_TIMEOUTS * node.config.detectionTimeoutNanos());
    }

    private List<Effect> follow(PeerAddress master, long epoch) {
        wait = Optional.empty();
        bypassed = node.upstream();
        return switch (commands.follow(node.config.setId(), epoch, master.host(), master.port())) {
            case Outcome.Accepted(List<Effect> effects) -> effects;
            case Outcome.Refused _ -> List.of();
        };
    }
}
