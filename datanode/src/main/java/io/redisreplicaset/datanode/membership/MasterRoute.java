package io.redisreplicaset.datanode.membership;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Where a client belongs that asks for the master of the set.
public sealed interface MasterRoute {
    /// This node is the master.
    record Here() implements MasterRoute {}

    /// Another node is, as far as this one has heard; that node is asked before it gets a byte of the client's.
    ///
    /// @param epoch a master of a lower one is none
    record There(long epoch, String host, int port) implements MasterRoute {}

    /// Nobody is known: an election is under way, or this node has only just started.
    record Nowhere() implements MasterRoute {}

    /// Whether this names a master, and not the node that `earlier` has named.
    default boolean leadsAwayFrom(There earlier) {
        return switch (this) {
            case Here() -> true;
            case There(long epoch, String host, int port) ->
                epoch > earlier.epoch() && !(host.equals(earlier.host()) && port == earlier.port());
            case Nowhere() -> false;
        };
    }

    /// The route from a node that is not the master.
    ///
    /// @param newestEpoch the highest that this node has promised or followed. Whoever was master in a lower one is
    ///     master no more
    /// @param upstream whom it follows: in a chain that may be another replica, which says so when it is asked
    static MasterRoute fromElsewhere(long newestEpoch, Optional<Upstream> upstream, List<PeerStatus> peers) {
        Optional<There> heard = peers.stream()
                .filter(peer -> peer.connected() && peer.role().equals(Role.MASTER.word()))
                .filter(peer -> peer.epoch() >= newestEpoch)
                .max(Comparator.comparingLong(PeerStatus::epoch))
                .map(peer -> new There(
                        peer.epoch(), peer.address().host(), peer.address().port()));
        // Heartbeats are a moment behind: a node that was just told to follow a new master knows more than they do.
        Optional<There> told = upstream.filter(known -> known.epoch() >= newestEpoch)
                .filter(known ->
                        heard.filter(master -> master.epoch() >= known.epoch()).isEmpty())
                .map(known -> new There(known.epoch(), known.host(), known.port()));
        return told.or(() -> heard).<MasterRoute>map(there -> there).orElseGet(Nowhere::new);
    }
}
