package io.redisreplicaset.datanode.membership;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Where to route a client that wants the replica set's master.
public sealed interface MasterRoute {
    /// This node is the master.
    record Here() implements MasterRoute {}

    /// Another node is believed to be the master. It must confirm that before any client data is forwarded.
    ///
    /// @param epoch the lowest epoch that the master must have
    record There(long epoch, String host, int port) implements MasterRoute {}

    /// No master is known: an election is in progress, or this node has just started.
    record Nowhere() implements MasterRoute {}

    /// Whether this route leads to a different master than `earlier`.
    default boolean leadsAwayFrom(There earlier) {
        return switch (this) {
            case Here() -> true;
            case There(long epoch, String host, int port) ->
                epoch > earlier.epoch() && !(host.equals(earlier.host()) && port == earlier.port());
            case Nowhere() -> false;
        };
    }

    /// Computes the route on a node that is not the master.
    ///
    /// @param newestEpoch the highest epoch that this node has promised or followed; masters of lower epochs are
    ///     stale
    /// @param upstream this node's upstream; in a chain it may be a replica, which then rejects the client
    static MasterRoute fromElsewhere(long newestEpoch, Optional<Upstream> upstream, List<PeerStatus> peers) {
        Optional<There> fromHeartbeats = peers.stream()
                .filter(peer -> peer.connected() && peer.role().equals(Role.MASTER.word()))
                .filter(peer -> peer.epoch() >= newestEpoch)
                .max(Comparator.comparingLong(PeerStatus::epoch))
                .map(peer -> new There(
                        peer.epoch(), peer.address().host(), peer.address().port()));
        // Heartbeats lag, so prefer an upstream assigned in a later epoch than any master that they show.
        Optional<There> assigned = upstream.filter(known -> known.epoch() >= newestEpoch)
                .filter(known -> fromHeartbeats
                        .filter(master -> master.epoch() >= known.epoch())
                        .isEmpty())
                .map(known -> new There(known.epoch(), known.host(), known.port()));
        return assigned.or(() -> fromHeartbeats)
                .<MasterRoute>map(there -> there)
                .orElseGet(Nowhere::new);
    }
}
