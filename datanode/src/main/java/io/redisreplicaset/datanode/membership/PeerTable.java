package io.redisreplicaset.datanode.membership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Each peer's last heartbeat reply, and when that heartbeat was *sent*.
///
/// Freshness counts from the send time. So a reply that sat in a socket while this process was paused is stale, and
/// cannot renew the lease when the process resumes.
final class PeerTable {
    static final long NEVER = Long.MIN_VALUE;

    /// The majority contact time for a single voter, which is always its own majority.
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
    /// IP addresses are reused, so if a different node replies, the peer counts as disconnected.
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

    /// Records that the master of `epoch` answered the heartbeat sent at `sentAtNanos`. Masters of older epochs are
    /// ignored.
    void masterAnswered(long epoch, long sentAtNanos) {
        if (epoch >= masterEpoch) {
            masterEpoch = epoch;
            masterContactNanos = sentAtNanos;
        }
    }

    HeardMaster heardMaster(long nowNanos) {
        return masterContactNanos == NEVER
                ? HeardMaster.NONE
                : new HeardMaster(masterEpoch, (nowNanos - masterContactNanos) / NANOS_PER_MILLI);
    }

    /// Discounts `nanos`, during which this node sent no heartbeats, from each peer's silence. The send times, on which
    /// the lease depends, are unchanged.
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

    /// The latest heartbeat send time that a majority of `voters`, including this node, has confirmed. [#NEVER] if
    /// there is none, [#ALWAYS] if this node alone is a majority.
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

    /// When the next responsive peer will have been silent for `silenceNanos`; `Long.MAX_VALUE` for never.
    long nextSuspicionNanos(long silenceNanos, long nowNanos) {
        long next = Long.MAX_VALUE;
        for (Peer peer : byName.values()) {
            if (peer.repliedAtNanos != NEVER && peer.repliedAtNanos + silenceNanos > nowNanos) {
                next = Math.min(next, peer.repliedAtNanos + silenceNanos);
            }
        }
        return next;
    }

    List<PeerStatus> statuses(long nowNanos) {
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
                        peer.answer.stalledMillis()))
                .toList();
    }
}
