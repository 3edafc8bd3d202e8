package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.PeerLinks;
import io.redisreplicaset.operator.topology.model.PeerReport;
import io.redisreplicaset.operator.topology.plan.SwitchoverTargets;
import java.time.Duration;
import java.util.Optional;

/// Detects a running master that cannot take writes while another voter could.
///
/// [MasterHealth] needs a majority of the other voters to report the master down. They may be too few for that, and
/// still leave it without a quorum, because further voters are dead or have failing disks.
final class StrandedMaster {
    private final ClusterView view;
    private final CoordinatorState memory;
    private final PeerLinks links;
    private final String master;

    /// The record must name a master.
    StrandedMaster(ClusterView view, CoordinatorState memory) {
        this.view = view;
        this.memory = memory;
        this.links = new PeerLinks(view);
        this.master = view.record().master().orElseThrow().node().name();
    }

    /// Returns why the master must be replaced; empty if it may work, or if no election would find a better one.
    Optional<String> reason() {
        if (!isOlderThan(view.intent().detectionTimeout().multipliedBy(2))) {
            return Optional.empty();
        }
        return fault().flatMap(
                        fault -> successor().map(name -> master + " " + fault + ", and " + name + " reaches a quorum"));
    }

    private Optional<String> fault() {
        if (!links.hasQuorum(master, this::mayFollow)) {
            return Optional.of((isStalled() ? "completes no writes and " : "")
                    + "has too few replicas that reach it and can acknowledge writes");
        }
        if (view.servingMaster().isEmpty() && !links.hasQuorum(master, voter -> mayFollow(voter) && !hasLeft(voter))) {
            return Optional.of("does not answer and no longer serves according to its replicas");
        }
        return view.servingMaster()
                .filter(status -> cannotStore(status)
                        && SwitchoverTargets.all(view).stream().noneMatch(target -> links.reachesQuorum(target.name())))
                .map(_ -> "has a failing disk and no replica to switch over to");
    }

    /// Whether the voter has given up on a master that it may still hear: the voter has promised a later epoch, or the
    /// master has stepped down, has restarted or is stalled.
    private boolean hasLeft(String voter) {
        return view.fresh(voter)
                .filter(status -> status.promisedEpoch() > view.record().masterEpoch()
                        || status.peer(master).stream().anyMatch(PeerReport::isNotServing))
                .isPresent();
    }

    /// Whether a voter that still hears the master reports it as stalled or in another role. An older report may show
    /// its role before the election.
    private boolean isStalled() {
        return view.record().voters().stream()
                .flatMap(voter -> view.fresh(voter).stream())
                .flatMap(status -> status.peer(master).stream())
                .anyMatch(report -> report.isNotServing()
                        && report.isHeardWithin(view.intent().detectionTimeout().toMillis()));
    }

    private boolean mayFollow(String voter) {
        return (!links.isLost(master, voter) || mayHaveJustLoaded(voter))
                && view.fresh(voter).map(status -> !cannotStore(status)).orElseGet(this::silentVotersMayFollow);
    }

    /// A voter learns its peers only after loading its data, so the age of its process does not show for how long it
    /// has tried to reach the master. Its replication link or its readiness does.
    private boolean mayHaveJustLoaded(String voter) {
        Duration wait = view.intent().detectionTimeout().multipliedBy(2);
        return view.fresh(voter)
                .filter(status -> status.link().downMillis() < wait.toMillis())
                .flatMap(status -> status.peer(master))
                .filter(report -> report.heardMillis() < 0)
                .flatMap(_ -> view.observed().node(voter))
                .filter(node -> !view.hasBeenReady(node, wait))
                .isPresent();
    }

    /// Whether the data node's disk keeps it from acknowledging the master's writes.
    private boolean cannotStore(NodeStatus status) {
        return !status.hasHealthyDisk()
                && (view.durability() == Durability.QUORUM_FSYNC
                        || (view.durability().waitsForQuorum()
                                && status.promisedEpoch() < view.record().masterEpoch()));
    }

    /// Only the master's status, or else its readiness, shows whether the voters that do not answer follow it. One
    /// that hears a stalled master may replicate from a relay that does not, and the operator cannot repoint it.
    private boolean silentVotersMayFollow() {
        return view.servingMaster()
                .map(status -> (status.writes().committedEpoch() == status.epoch() && !isStalled())
                        || !view.durability().waitsForQuorum()
                        || !isOlderThan(Deadlines.VOTER_COMMIT_TIMEOUT))
                .orElseGet(() -> view.observed()
                        .node(master)
                        .filter(ObservedNode::isReady)
                        .isPresent());
    }

    private boolean isOlderThan(Duration age) {
        return memory.mastershipAge(view.now()).compareTo(age) >= 0;
    }

    private Optional<String> successor() {
        return Election.failover(view, memory.outage(), Optional.empty()).forecast() instanceof ElectionResult.Won won
                ? Optional.of(won.target().name()).filter(name -> !name.equals(master) && links.reachesQuorum(name))
                : Optional.empty();
    }
}
