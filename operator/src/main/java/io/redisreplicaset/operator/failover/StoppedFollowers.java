package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.StorageKind;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The voters that seemed to stop for good before they could have voted for a successor of the master.
///
/// A voter takes part in a self-election only after 2.5 detection timeouts without a serving master. One that followed
/// such a master, and that exits within that time, has acknowledged no other. Without volumes it never runs again.
///
/// This is no proof. It rests on the rates of clocks, and takes a refused connection to a terminating pod for an exit,
/// although a firewall or a proxy can refuse for a process that still runs. It therefore only lowers the severity of a
/// loss report, and never omits one.
///
/// @param epoch the master's epoch
/// @param followingSince by voter, since when every step has seen it follow a serving master
/// @param loyalUntil by voter, the time before which it cannot vote
record StoppedFollowers(
        long epoch, Map<Voter, Instant> followingSince, Map<Voter, Instant> loyalUntil, Set<Voter> stopped) {
    static final StoppedFollowers NONE = new StoppedFollowers(0, Map.of(), Map.of(), Set.of());

    /// A voter's wait, less the half timeout by which its last heartbeat may precede its status.
    private static final int LOYAL_TIMEOUTS = 2;

    StoppedFollowers observing(ClusterView view) {
        if (!view.record().hasOpenPermit() || view.intent().disks() != StorageKind.EMPTY_DIR) {
            return NONE;
        }
        long masterEpoch = view.record().masterEpoch();
        StoppedFollowers before = masterEpoch == epoch ? this : NONE;
        Duration timeout = view.intent().detectionTimeout();
        Map<Voter, Instant> since = new HashMap<>();
        Map<Voter, Instant> until = new HashMap<>(before.loyalUntil);
        Set<Voter> ended = new HashSet<>(before.stopped);
        for (Voter voter : view.record().config().voters()) {
            seenFollowing(voter, view).ifPresent(at -> {
                Instant first = before.followingSince.getOrDefault(voter, at);
                since.put(voter, first);
                // Just after a partition, the voter may not have heard yet that the master serves again.
                if (!first.plus(timeout).isAfter(at)) {
                    until.put(voter, at.plus(timeout.multipliedBy(LOYAL_TIMEOUTS)));
                }
            });
            if (view.now().isBefore(until.getOrDefault(voter, Instant.MIN)) && hasExited(voter, view)) {
                ended.add(voter);
            }
        }
        return new StoppedFollowers(masterEpoch, Map.copyOf(since), Map.copyOf(until), Set.copyOf(ended));
    }

    /// Returns the time at which the voter followed a master that reached a majority, if the latest statuses show that.
    private static Optional<Instant> seenFollowing(Voter voter, ClusterView view) {
        Optional<ObservedNode> master = view.record()
                .master()
                .filter(_ -> view.servingMaster()
                        .filter(status -> hearsMajority(status, view))
                        .isPresent())
                .flatMap(recorded -> view.observed().disk(recorded.node()));
        return master.flatMap(serving -> view.observed()
                .disk(voter)
                .filter(view::hasDesiredPod)
                .filter(node -> view.fresh(node)
                        .filter(status -> follows(status, serving.name(), view))
                        .isPresent())
                .map(node -> Collections.min(
                        List.of(node.status().at(), serving.status().at()))));
    }

    private static boolean hearsMajority(NodeStatus master, ClusterView view) {
        long heard = view.record().config().voters().stream()
                .filter(voter -> view.record().isMaster(voter.name()) || hears(master, voter.name(), view))
                .count();
        return heard >= view.record().config().majority();
    }

    private static boolean follows(NodeStatus status, String master, ClusterView view) {
        return view.isStreaming(status)
                && status.promisedEpoch() <= view.record().masterEpoch()
                && hears(status, master, view)
                && status.peer(master).filter(peer -> !peer.isNotServing()).isPresent();
    }

    private static boolean hears(NodeStatus status, String name, ClusterView view) {
        long maxMillis = view.intent().detectionTimeout().toMillis() / 2;
        return status.peer(name)
                .filter(peer -> peer.heardMillis() >= 0 && peer.isHeardWithin(maxMillis))
                .isPresent();
    }

    /// A pod that is merely gone or silent may still run, on a Kubernetes node that is cut off.
    private static boolean hasExited(Voter voter, ClusterView view) {
        return view.observed()
                .node(voter.name())
                .filter(node -> node.deleting()
                        && node.status() instanceof Observation.Unknown<NodeStatus> unknown
                        && unknown.isRefused())
                .isPresent();
    }
}
