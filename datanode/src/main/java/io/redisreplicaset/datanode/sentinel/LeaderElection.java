package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// ODOWN detection and leader election among the Sentinels of one master. Both use IS-MASTER-DOWN-BY-ADDR, to which a
/// candidate adds its id to request a vote.
final class LeaderElection {
    /// Sentinels start their elections this far apart, in id order. Otherwise they would all start as soon as the
    /// master dies, and split the vote. The delay lets one vote request arrive before the next Sentinel starts.
    private static final long STAGGER_MILLIS = 150;

    /// Just after marking the master SDOWN, a Sentinel asks the others this often whether they agree. The interval
    /// is short because they probably will soon.
    private static final long EAGER_MILLIS = 50;

    private static final long MAX_JITTER_MILLIS = 1000;

    enum Result {
        OPEN,
        WON,
        /// Another Sentinel has won, or may still win.
        LOST,
        /// A split vote: no candidate can win this epoch.
        SPLIT
    }

    /// This Sentinel's latest vote, which is persisted before it is sent.
    Vote vote = Vote.NONE;

    long agreedAt = SentinelContext.NEVER;

    private final MonitoredMaster group;
    private final SentinelContext self;
    private long earliestCandidacyAt = SentinelContext.NEVER;

    LeaderElection(MonitoredMaster group) {
        this.group = group;
        this.self = group.self;
    }

    boolean masterIsDown() {
        return agreedAt != SentinelContext.NEVER;
    }

    void updateOdown() {
        long downReports = group.master.isDown
                ? 1 + group.peers.stream().filter(Peer::reportsMasterDown).count()
                : 0;
        boolean isAgreed = downReports >= group.quorum();
        if (isAgreed && !masterIsDown()) {
            agreedAt = self.now;
            group.warn("+odown", group.master.label() + " #quorum " + downReports + "/" + group.quorum());
        } else if (!isAgreed && masterIsDown()) {
            agreedAt = SentinelContext.NEVER;
            group.warn("-odown", group.master.label());
        }
    }

    /// Whether this Sentinel should start an election now.
    boolean shouldStartElection() {
        if (!masterIsDown() || self.now < earliestCandidacyAt) {
            return false;
        }
        long ahead = group.peers.stream()
                .filter(peer -> peer.reportsMasterDown() && peer.id.compareTo(self.id) < 0)
                .count();
        return self.since(agreedAt) >= ahead * STAGGER_MILLIS;
    }

    void queryPeers() {
        Server master = group.master;
        if (!master.isDown) {
            return;
        }
        Failover own = group.failover;
        Vote requested =
                own != null && own.wantsVotes() ? new Vote(self.id, own.epoch) : new Vote(Vote.NO_LEADER, self.epoch);
        long periodMillis = self.millis(SentinelTimer.ASK_PERIOD);
        boolean isRecent = self.since(master.sdownChangedAt) < periodMillis;
        Address address = master.announcedAddress();
        for (Peer peer : group.peers) {
            long pauseMillis = isRecent && !peer.reportsMasterDown() ? EAGER_MILLIS : periodMillis;
            if (peer.pingMonitor.canSend() && self.since(peer.askedAt) >= pauseMillis) {
                peer.askedAt = self.now;
                peer.pingMonitor.link.send(
                        reply -> answered(peer, master, reply),
                        "SENTINEL",
                        "is-master-down-by-addr",
                        address.host(),
                        Integer.toString(address.port()),
                        Long.toString(requested.epoch()),
                        requested.leader());
            }
        }
    }

    /// Records another Sentinel's reply to IS-MASTER-DOWN-BY-ADDR, including any vote.
    ///
    /// @param about the master that the query concerned, so that a late reply about a former master is ignored
    private void answered(Peer peer, Server about, RespValue reply) {
        if (about.isMaster()
                && reply instanceof RespValue.Sequence(List<RespValue> parts)
                && parts.size() == 3
                && parts.get(0) instanceof RespValue.Int(long isDown)
                && parts.get(2) instanceof RespValue.Int(long epoch)) {
            peer.reportedDownAt = isDown == 1 ? self.now : SentinelContext.NEVER;
            String leader = parts.get(1).asText();
            if (Hello.isId(leader)) {
                peer.vote = new Vote(leader, epoch);
            }
            group.scheduleStep();
        }
    }

    /// Grants an epoch's vote to the first candidate that asks. This Sentinel then delays its own candidacy long enough
    /// for that failover to finish.
    ///
    /// @return whether this call granted the vote
    boolean grant(Vote requested) {
        if (!self.advanceEpoch(requested.epoch(), group)
                || requested.epoch() <= Math.max(vote.epoch(), group.configEpoch)) {
            return false;
        }
        Vote before = vote;
        vote = requested;
        if (!self.save()) {
            // Undo the vote, because it could not be saved. A restart would forget it, and this Sentinel could then
            // vote twice in one epoch.
            vote = before;
            return false;
        }
        group.warn("+vote-for-leader", requested.leader() + " " + requested.epoch());
        delayCandidacy(2 * group.failoverTimeoutMillis());
        return true;
    }

    void delayCandidacy(long millis) {
        earliestCandidacyAt = self.now + millis + self.random.nextLong(MAX_JITTER_MILLIS);
    }

    /// Tallies the election in which this Sentinel is a candidate.
    Result count(long epoch) {
        if (vote.epoch() > epoch) {
            return Result.LOST;
        }
        Map<String, Integer> votes = new HashMap<>(Map.of(self.id, 1));
        int unknown = 0;
        for (Peer peer : group.peers) {
            if (peer.vote.epoch() == epoch) {
                votes.merge(peer.vote.leader(), 1, Integer::sum);
            } else if (!peer.isDown) {
                // This Sentinel is up and may still vote. Sentinels that are down are not counted, because waiting for
                // their votes would only delay a new election, and holding one is always safe.
                unknown++;
            }
        }
        long needed = Math.max(group.majority(), group.quorum());
        int max = Collections.max(votes.values());
        if (max >= needed) {
            return votes.getOrDefault(self.id, 0) == max ? Result.WON : Result.LOST;
        }
        int cast = votes.values().stream().mapToInt(Integer::intValue).sum();
        return cast >= needed && max + unknown < needed ? Result.SPLIT : Result.OPEN;
    }

    /// Resets the ODOWN state and the election delay after the master has changed.
    void reset() {
        agreedAt = SentinelContext.NEVER;
        earliestCandidacyAt = SentinelContext.NEVER;
        group.peers.forEach(peer -> peer.reportedDownAt = SentinelContext.NEVER);
    }
}
