package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.replication.MemberReplication;
import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.NodeMembership;
import io.redisreplicaset.datanode.membership.Outcome;
import io.redisreplicaset.datanode.membership.PeerAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Handles heartbeat replies from peers, and detects when a peer has timed out.
final class MemberPeers implements Heartbeats.Listener {
    private final Clock clock;
    private final NodeLog log;
    private final MemberMachine machine;
    private final MemberBusy busy;
    private final MemberElection election;
    private long nextSuspicionNanos = Long.MAX_VALUE;

    /// By peer name: when its heartbeat connection first failed. Holds only peers that have not answered since.
    private final Map<String, Long> lostAtNanos = new HashMap<>();

    /// The latest replies that [#findMaster] has not seen.
    private final Map<PeerAddress, HeartbeatAnswer> newAnswers = new HashMap<>();

    MemberPeers(Clock clock, NodeLog log, MemberMachine machine, MemberBusy busy, MemberElection election) {
        this.election = election;
        this.busy = busy;
        this.clock = clock;
        this.log = log;
        this.machine = machine;
    }

    /// Resumes the permit and the heartbeats of the previous process.
    void restore(String setId) {
        election.restore();
        NodeMembership membership = machine.membership();
        machine.saved().restore(SavedState.Part.PEERS, membership.nodeId(), text -> {
            switch (membership.commands().peers(setId, SavedPeers.parse(text))) {
                case Outcome.Accepted(List<Effect> effects) -> machine.applyEffects(effects);
                case Outcome.Refused(String error) -> throw new IllegalArgumentException(error);
            }
        });
    }

    @Override
    public List<String> requestArguments() {
        var status = machine.membership().status(clock.nanos());
        return List.of(status.setId(), status.nodeId(), status.name(), Long.toString(status.promisedEpoch()));
    }

    @Override
    public void answered(String peerName, long askedAtNanos, HeartbeatAnswer answer) {
        long now = clock.nanos();
        NodeMembership membership = machine.membership();
        machine.applyEffects(membership.heartbeatAnswered(peerName, askedAtNanos, answer, now));
        election.peerAnswered(answer, now);
        Long lostAt = lostAtNanos.remove(peerName);
        for (PeerAddress peer : membership.peerAddresses()) {
            if (peer.name().equals(peerName)) {
                if (lostAt != null) {
                    machine.ports().replication().peerIsBack(peer, lostAt);
                }
                machine.ports().replication().peerAnswered(peer, answer);
                machine.shard().ifPresent(shard -> shard.peerAnswered(answer));
                newAnswers.put(peer, answer);
                if (answer.name().equals(peerName)) {
                    machine.types().announced(peerName, answer.nodeId(), answer.types());
                }
            }
        }
        if (answer.isBusy()) {
            busy.extendReplyTimeouts(now);
        }
        if (now < nextSuspicionNanos) {
            // Update the next heartbeat deadline. An expired deadline is left as it is, so that `endOfIteration` still
            // reports that timeout.
            nextSuspicionNanos = membership.nextSuspicionNanos(now);
        }
    }

    @Override
    public void disconnected(String peerName) {
        lostAtNanos.putIfAbsent(peerName, clock.nanos());
        machine.applyEffects(machine.membership().peerDisconnected(peerName));
    }

    /// Follows a master that no coordinator has assigned. Replies also arrive during a script, which must not see a
    /// change of role, so this runs between event-loop iterations.
    void findMaster(long nowNanos) {
        if (newAnswers.isEmpty()) {
            return;
        }
        MemberReplication replication = machine.ports().replication();
        if (!replication.isReplacingData()) {
            boolean hasLink = replication.link().isOpen();
            newAnswers.forEach((peer, answer) -> {
                List<Effect> effects = machine.membership().finder().peerAnswered(peer, answer, hasLink, nowNanos);
                if (!effects.isEmpty()) {
                    log.notice("Following " + peer.name() + ", the master of epoch " + answer.epoch()
                            + ", without the operator");
                    machine.applyEffects(effects);
                }
            });
        }
        newAnswers.clear();
    }

    /// The earliest time at which another node will count as down if it answers no heartbeat; `Long.MAX_VALUE` for
    /// never.
    long nextSuspicionNanos() {
        return nextSuspicionNanos;
    }

    /// Notifies the subscribers to this node's status if another node's heartbeat has just timed out.
    void endOfIteration(long nowNanos) {
        if (nowNanos >= nextSuspicionNanos) {
            machine.watchers().push("peer");
            nextSuspicionNanos = machine.membership().nextSuspicionNanos(nowNanos);
        }
    }
}
