package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What the Sentinels of a group settle among themselves: that the master is down (ODOWN), and who fails it over. One
/// question serves for both, IS-MASTER-DOWN-BY-ADDR: a candidate adds its id.
final class Agreement {
    /// All Sentinels see a killed master go at the same moment. They stand for election in the order of their ids, so
    /// far apart that the first one's request arrives before the second one's turn.
    private static final long TURN_MILLIS = 150;

    /// Others come to the same judgement within moments: they are asked this often while the judgement is new.
    private static final long EAGER_MILLIS = 50;

    private static final long MAX_JITTER_MILLIS = 1000;

    enum Result {
        OPEN,
        WON,
        /// Another Sentinel leads, or still may.
        LOST,
        /// The votes are so divided that nobody can lead this epoch.
        SPLIT
    }

    /// On disk before anybody hears of it.
    Vote vote = Vote.NONE;

    long agreedAt = Self.NEVER;

    private final Group group;
    private final Self self;
    private long standsNotBefore = Self.NEVER;

    Agreement(Group group) {
        this.group = group;
        this.self = group.self;
    }

    boolean masterIsDown() {
        return agreedAt != Self.NEVER;
    }

    void judge() {
        long voices = group.master.isDown
                ? 1 + group.peers.stream().filter(Peer::saysMasterIsDown).count()
                : 0;
        boolean isAgreed = voices >= group.quorum();
        if (isAgreed && !masterIsDown()) {
            agreedAt = self.now;
            group.warn("+odown", group.master.label() + " #quorum " + voices + "/" + group.quorum());
        } else if (!isAgreed && masterIsDown()) {
            agreedAt = Self.NEVER;
            group.warn("-odown", group.master.label());
        }
    }

    /// Whether to stand for election now.
    boolean isOwnTurn() {
        if (!masterIsDown() || self.now < standsNotBefore) {
            return false;
        }
        long ahead = group.peers.stream()
                .filter(peer -> peer.saysMasterIsDown() && peer.id.compareTo(self.id) < 0)
                .count();
        return self.since(agreedAt) >= ahead * TURN_MILLIS;
    }

    void ask() {
        Server master = group.master;
        if (!master.isDown) {
            return;
        }
        Failover own = group.failover;
        Vote wanted =
                own != null && own.wantsVotes() ? new Vote(self.id, own.epoch) : new Vote(Vote.NOBODY, self.epoch);
        long periodMillis = self.millis(Period.ASK_PERIOD);
        boolean isNews = self.since(master.judgedAt) < periodMillis;
        Address address = master.shown();
        for (Peer peer : group.peers) {
            long pauseMillis = isNews && !peer.saysMasterIsDown() ? EAGER_MILLIS : periodMillis;
            if (peer.pulse.hasRoom() && self.since(peer.askedAt) >= pauseMillis) {
                peer.askedAt = self.now;
                peer.pulse.link.send(
                        reply -> answered(peer, master, reply),
                        "SENTINEL",
                        "is-master-down-by-addr",
                        address.host(),
                        Integer.toString(address.port()),
                        Long.toString(wanted.epoch()),
                        wanted.leader());
            }
        }
    }

    /// @param about a late answer about an earlier master says nothing of the present one
    private void answered(Peer peer, Server about, RespValue reply) {
        if (about.isMaster()
                && reply instanceof RespValue.Sequence(List<RespValue> parts)
                && parts.size() == 3
                && parts.get(0) instanceof RespValue.Whole(long isDown)
                && parts.get(2) instanceof RespValue.Whole(long epoch)) {
            peer.saidDownAt = isDown == 1 ? self.now : Self.NEVER;
            String leader = parts.get(1).asText();
            if (Hello.isId(leader)) {
                peer.vote = new Vote(leader, epoch);
            }
            group.stir();
        }
    }

    /// Gives the vote of an epoch to the first who asks. Whoever gets it has time for a whole failover before this
    /// Sentinel tries one.
    ///
    /// @return whether the vote was given now
    boolean grant(Vote wanted) {
        if (!self.reach(wanted.epoch(), group) || wanted.epoch() <= Math.max(vote.epoch(), group.configEpoch)) {
            return false;
        }
        Vote before = vote;
        vote = wanted;
        if (!self.save()) {
            // A vote that a restart would forget could be given twice.
            vote = before;
            return false;
        }
        group.warn("+vote-for-leader", wanted.leader() + " " + wanted.epoch());
        standBack(2 * group.failoverTimeoutMillis());
        return true;
    }

    void standBack(long millis) {
        standsNotBefore = self.now + millis + self.random.nextLong(MAX_JITTER_MILLIS);
    }

    /// How the election stands in which this Sentinel is a candidate.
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
                // Counting on those who are down would only put off the next election, which is always safe.
                unknown++;
            }
        }
        long needed = Math.max(group.majority(), group.quorum());
        int most = Collections.max(votes.values());
        if (most >= needed) {
            return votes.getOrDefault(self.id, 0) == most ? Result.WON : Result.LOST;
        }
        int cast = votes.values().stream().mapToInt(Integer::intValue).sum();
        return cast >= needed && most + unknown < needed ? Result.SPLIT : Result.OPEN;
    }

    /// The group has another master.
    void beginAnew() {
        agreedAt = Self.NEVER;
        standsNotBefore = Self.NEVER;
        group.peers.forEach(peer -> peer.saidDownAt = Self.NEVER);
    }
}
