package io.redisreplicaset.datanode.membership;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Where to route a client that wants the replica set's master.
public sealed interface MasterRoute {
    /// This node is the master.
    record Here() implements MasterRoute {}

    /// The master is believed to be at `host:port`. That node must confirm its role before client commands are
    /// forwarded to it.
    ///
    /// @param epoch the node is accepted only as master of this epoch or a later one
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

    /// Finds the master to forward clients to, when this node is not the master itself.
    ///
    /// @param newestEpoch the latest epoch that this node has taken part in; masters of earlier epochs are ignored
    /// @param upstream the node that this one replicates from; if that is a replica too, it will reject forwarded
    ///     clients
    static MasterRoute fromElsewhere(long newestEpoch, Optional<Upstream> upstream, List<PeerStatus> peers) {
        Optional<There> fromHeartbeats = peers.stream()
                .filter(peer -> peer.connected() && peer.role().equals(Role.MASTER.word()))
                .filter(peer -> peer.epoch() >= newestEpoch)
                .max(Comparator.comparingLong(PeerStatus::epoch))
                .map(peer -> new There(
                        peer.epoch(), peer.address().host(), peer.address().port()));
        // Heartbeats may still show the previous master. If this node was told to replicate from a node in a later
        // epoch, route to that node instead.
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
