package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.Durability;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/// Derives from the heartbeats which data nodes reach each other, and so which could take writes as master.
///
/// A link is up, lost, or neither, as just after a restart or a failure. These results only choose among safe
/// decisions: a wrong one costs time, and never makes an election valid.
public record PeerLinks(ClusterView view) {
    /// Whether the voter could take writes as master, with followers that the operator can command.
    public boolean reachesQuorum(String name) {
        return view.record().groups().stream().anyMatch(group -> reachesQuorum(name, group));
    }

    /// The same for one group of voters, which the record need not have yet.
    public boolean reachesQuorum(String name, VoterGroup group) {
        return canAcknowledge(name) && hasQuorum(group, name, other -> canAcknowledge(other) && isUp(name, other));
    }

    /// Whether a voter that answers the operator gets heartbeat replies from a quorum.
    public boolean anyVoterHearsQuorum() {
        return view.record().voters().stream()
                .map(Voter::name)
                .anyMatch(name -> hasQuorum(name, other -> hears(name, other)));
    }

    /// Whether too few of the voter's links are lost to rule out that it takes writes as master.
    public boolean mayReachQuorum(String name) {
        return hasQuorum(name, other -> !isLost(name, other));
    }

    /// Whether the voter would make a master that takes no writes. In the quorum modes, a follower that the operator
    /// cannot reach does not count: it may need a `FOLLOW` to give up writes that the master lacks.
    public boolean isCutOff(String name) {
        return view.durability().waitsForQuorum()
                ? !canAcknowledge(name) || !hasQuorum(name, other -> canAcknowledge(other) && !isLost(name, other))
                : !mayReachQuorum(name);
    }

    /// Whether `master` and its followers are enough for its lease and its commits, in one of its groups of voters.
    /// Voters count by name, because a new disk under that name gets the vote.
    public boolean hasQuorum(String master, Predicate<String> isFollower) {
        return view.record().groups().stream().anyMatch(group -> hasQuorum(group, master, isFollower));
    }

    private boolean hasQuorum(VoterGroup group, String master, Predicate<String> isFollower) {
        int needed = Math.max(group.majority(), view.durability().waitsForQuorum() ? group.writeQuorum() : 0);
        long members = group.voters().stream()
                .map(Voter::name)
                .filter(name -> name.equals(master) || isFollower.test(name))
                .count();
        return group.named(master).isPresent() && members >= needed;
    }

    /// Whether `follower` has not reached `master` for twice the detection timeout. Always false if `master` has
    /// restarted and met no master since, because the others may have had no time to reconnect to it.
    public boolean isLost(String master, String follower) {
        long millis = 2 * timeoutMillis();
        boolean hasJustStarted = view.fresh(master)
                .filter(status -> status.timing().heardMasterEpoch() == 0 && !status.isUnbrokenMasterOf(status.epoch()))
                .isPresent();
        return !hasJustStarted
                && (canJudge(follower, master) ? misses(follower, master, millis) : misses(master, follower, millis));
    }

    /// Whether the status of `witness` says anything about its link to `peer`. That of a data node that is isolated
    /// since its start does not, because it looks the same before its first heartbeat.
    private boolean canJudge(String witness, String peer) {
        return view.fresh(witness)
                .filter(status -> status.peers().stream()
                        .anyMatch(report ->
                                report.connected() || (report.name().equals(peer) && report.heardMillis() >= 0)))
                .isPresent();
    }

    /// Whether `witness` has had no reply from `peer` for that long. A peer that has never replied is missed once
    /// another one has, which shows that the witness sends heartbeats, and both processes have run for that long.
    public boolean misses(String witness, String peer, long millis) {
        return view.fresh(witness)
                .flatMap(status -> status.peer(peer)
                        .filter(report -> report.heardMillis() >= 0
                                ? report.heardMillis() >= millis
                                : status.peers().stream().anyMatch(PeerReport::connected)
                                        && hadRunAtStatus(witness, witness, millis)
                                        && hadRunAtStatus(peer, witness, millis)))
                .isPresent();
    }

    /// Whether the process of `name` was that old when `witness` last reported. A new address means a new process.
    private boolean hadRunAtStatus(String name, String witness, long millis) {
        Optional<Instant> due =
                view.observed().node(name).map(node -> node.seenSince().plusMillis(millis));
        return due.isEmpty()
                || view.observed()
                        .node(witness)
                        .flatMap(node -> node.status().since(due.get()))
                        .isPresent();
    }

    private boolean isUp(String one, String other) {
        return hears(one, other) && hears(other, one);
    }

    /// Half the timeout tells the links that failed together with a master from those that work, by the time that
    /// the master counts as dead.
    private boolean hears(String witness, String peer) {
        return view.fresh(witness)
                .flatMap(status -> status.peer(peer))
                .filter(report -> report.isHeardWithin(timeoutMillis() / 2))
                .isPresent();
    }

    /// Whether the data node answers the operator, and its disk lets it acknowledge writes in a new epoch.
    private boolean canAcknowledge(String name) {
        Optional<NodeStatus> status = view.fresh(name).filter(NodeStatus::canPromise);
        return status.isPresent() && (status.get().hasHealthyDisk() || view.durability() != Durability.QUORUM_FSYNC);
    }

    private long timeoutMillis() {
        return view.intent().detectionTimeout().toMillis();
    }
}
