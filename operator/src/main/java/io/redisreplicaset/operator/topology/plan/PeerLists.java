package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.PeerReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Gives each data node the current addresses of all others, to which it sends heartbeats.
final class PeerLists {

    private PeerLists() {}

    static List<Action> updates(ClusterView view) {
        Map<String, String> addresses = new HashMap<>();
        for (ObservedNode node : view.observed().nodes()) {
            node.address().ifPresent(address -> addresses.put(node.name(), address.toString()));
        }
        List<Action> actions = new ArrayList<>();
        for (ObservedNode node : view.observed().nodes()) {
            boolean isOutdated = view.fresh(node)
                    .filter(status -> !isCurrent(node, status.peers(), addresses))
                    .isPresent();
            if (isOutdated && !view.wasRefusedLately(node, "PEERS")) {
                actions.add(new Action.Peers(node.name(), desired(view, node)));
            }
        }
        return actions;
    }

    private static boolean isCurrent(ObservedNode node, List<PeerReport> peers, Map<String, String> addresses) {
        for (PeerReport peer : peers) {
            if (peer.name().equals(node.name()) || !peer.address().equals(addresses.get(peer.name()))) {
                return false;
            }
        }
        return peers.size() == addresses.size() - (node.address().isPresent() ? 1 : 0);
    }

    private static List<Action.Peer> desired(ClusterView view, ObservedNode node) {
        return view.observed().nodes().stream()
                .filter(other -> !other.name().equals(node.name()))
                .flatMap(other -> other.address().map(address -> new Action.Peer(other.name(), address)).stream())
                .toList();
    }
}
