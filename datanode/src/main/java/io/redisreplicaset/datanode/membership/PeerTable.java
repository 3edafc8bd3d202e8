package io.redisreplicaset.datanode.membership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/// Stores each peer's last heartbeat reply, and when that heartbeat was *sent*.
///
/// A reply's age is measured from the send time. Otherwise a master that wakes from a long pause could read old replies
/// from its sockets, and wrongly conclude that it still reaches a majority.
final class PeerTable {
    static final long NEVER = Long.MIN_VALUE;

    /// Returned by `majorityContactNanos` if this is the only voting node, which is always a majority by itself.
    static final long ALWAYS = Long.MAX_VALUE;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Map<String, Peer> byName = new LinkedHashMap<>();
    private long masterEpoch;
    private long masterContactNanos = NEVER;

    private static final class Peer {
        final PeerAddress address;
        boolean connected;
        long sentAtNanos = NEVER;
        long repliedAtNanos = NEVER;
        HeartbeatAnswer answer = new HeartbeatAnswer("", "", 0, "", 0, 0);

        Peer(PeerAddress address) {
            this.address = address;
        }
    }

    /// Replaces the peer list, keeping the state of peers whose address is unchanged.
    void replaceWith(List<PeerAddress> addresses) {
        Map<String, Peer> before = Map.copyOf(byName);
        byName.clear();
        for (PeerAddress address : addresses) {
            Peer known = before.get(address.name());
            byName.put(address.name(), known != null && known.address.equals(address) ? known : new Peer(address));
        }
    }

    List<PeerAddress> addresses() {
        return byName.values().stream().map(peer -> peer.address).toList();
    }

    /// Records the reply to a heartbeat sent at `sentAtNanos`. Unknown peers are ignored.
    ///
    /// If the reply carries the wrong node name, another pod has taken over the IP address, and the peer is marked
    /// as disconnected.
    void answered(String name, long sentAtNanos, HeartbeatAnswer answer, long nowNanos) {
        Peer peer = byName.get(name);
        if (peer == null) {
            return;
        }
        if (!answer.name().equals(name)) {
            peer.connected = false;
            return;
        }
        peer.connected = true;
        peer.repliedAtNanos = nowNanos;
        // Replies on two connections may be reordered. Keep the reply to the later heartbeat.
        if (sentAtNanos >= peer.sentAtNanos) {
            peer.sentAtNanos = sentAtNanos;
            peer.answer = answer;
        }
    }

    /// Records that a master answered the heartbeat sent at `sentAtNanos`. The reply is ignored if a more recently
    /// elected master has already answered.
    void masterAnswered(long epoch, long sentAtNanos) {
        if (epoch >= masterEpoch) {
            masterEpoch = epoch;
            masterContactNanos = sentAtNanos;
        }
    }

    /// A heartbeat reply, and when that heartbeat was sent.
    record Reply(HeartbeatAnswer answer, long sentAtNanos) {}

    Optional<Reply> lastReplyOf(Upstream upstream) {
        return byName.values().stream()
                .filter(peer -> peer.sentAtNanos != NEVER && upstream.isAt(peer.address.host(), peer.address.port()))
                .findFirst()
                .map(peer -> new Reply(peer.answer, peer.sentAtNanos));
    }

    /// The last reply of each connected peer, if it answers a heartbeat that was sent since then.
    List<HeartbeatAnswer> answersSince(long nanos) {
        return byName.values().stream()
                .filter(peer -> peer.connected && peer.sentAtNanos >= nanos)
                .map(peer -> peer.answer)
                .toList();
    }

    boolean heardMasterAfter(long epoch) {
        return masterEpoch > epoch;
    }

    boolean anyPromised(LongPredicate epoch) {
        return byName.values().stream().anyMatch(peer -> epoch.test(peer.answer.promisedEpoch()));
    }

    boolean anyConnected(Predicate<HeartbeatAnswer> matches) {
        return byName.values().stream().anyMatch(peer -> peer.connected && matches.test(peer.answer));
    }

    HeardMaster heardMaster(long nowNanos) {
        return masterContactNanos == NEVER
                ? HeardMaster.NONE
                : new HeardMaster(masterEpoch, (nowNanos - masterContactNanos) / NANOS_PER_MILLI);
    }

    /// Moves each peer's last reply time forward by `nanos`, so that peers do not look dead just because this node
    /// sent no heartbeats. This does not extend the time for which a master may accept writes.
    void excuseSilence(long nanos, long nowNanos) {
        for (Peer peer : byName.values()) {
            if (peer.repliedAtNanos != NEVER) {
                peer.repliedAtNanos = Math.min(nowNanos, peer.repliedAtNanos + nanos);
            }
        }
    }

    /// Marks a peer as disconnected. Returns true if it was connected.
    boolean disconnected(String name) {
        Peer peer = byName.get(name);
        if (peer == null || !peer.connected) {
            return false;
        }
        peer.connected = false;
        return true;
    }

    /// When this node was last in contact with a majority of `voters`, counting itself. Contact is dated by when an
    /// answered heartbeat was sent. Returns [#NEVER] if no majority has answered, and [#ALWAYS] if this is the only
    /// voter.
    long majorityContactNanos(List<String> voters, String ownNodeId) {
        int othersNeeded = voters.size() / 2;
        if (othersNeeded == 0) {
            return ALWAYS;
        }
        // Count by node ID, because two names may resolve to the same node.
        Map<String, Long> askedAtByDisk = new HashMap<>();
        for (Peer peer : byName.values()) {
            String nodeId = peer.answer.nodeId();
            if (peer.sentAtNanos != NEVER && !nodeId.equals(ownNodeId) && voters.contains(nodeId)) {
                askedAtByDisk.merge(nodeId, peer.sentAtNanos, Math::max);
            }
        }
        if (askedAtByDisk.size() < othersNeeded) {
            return NEVER;
        }
        List<Long> askedAt = new ArrayList<>(askedAtByDisk.values());
        askedAt.sort((a, b) -> Long.compare(b, a));
        return askedAt.get(othersNeeded - 1);
    }

    /// The next time at which a peer will time out, by not having replied for `silenceNanos`. Returns
    /// `Long.MAX_VALUE` if no timeout is pending.
    long nextSuspicionNanos(long silenceNanos, long nowNanos) {
        long next = Long.MAX_VALUE;
        for (Peer peer : byName.values()) {
            if (peer.repliedAtNanos != NEVER && peer.repliedAtNanos + silenceNanos > nowNanos) {
                next = Math.min(next, peer.repliedAtNanos + silenceNanos);
            }
        }
        return next;
    }

    List<PeerStatus> statuses(Predicate<HeartbeatAnswer> isStalledMaster, long nowNanos) {
        return byName.values().stream()
                .map(peer -> new PeerStatus(
                        peer.address,
                        peer.answer.nodeId(),
                        peer.connected,
                        peer.repliedAtNanos == NEVER ? -1 : (nowNanos - peer.repliedAtNanos) / NANOS_PER_MILLI,
                        peer.answer.promisedEpoch(),
                        peer.answer.role(),
                        peer.answer.epoch(),
                        peer.answer.busyMillis(),
                        peer.answer.stalledMillis(),
                        isStalledMaster.test(peer.answer)))
                .toList();
    }
}
