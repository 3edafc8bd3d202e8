package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.PeerReport;
import io.redisreplicaset.operator.topology.model.Reachability;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Decides whether the current master has failed.
///
/// If the master itself reports another role, as after a restart, that settles it. Otherwise there are three signals.
/// "The timeout" is `detectionTimeoutMillis`.
///
/// | signal | reports "down" if |
/// |---|---|
/// | peers (other voting nodes) | their connection closed, or heartbeats or replication failed for the timeout |
/// | readiness | the pod is missing, terminating, not ready, or restarted |
/// | probe | the operator has received no status for the timeout |
///
/// Which signals must agree depends on the number of voting nodes:
///
/// - Three or more: a majority of the peers, plus readiness or probe. After twice the timeout the peers alone suffice,
///   since no replica can replicate from such a master.
/// - Two: all three signals.
/// - One: readiness and probe.
///
/// If too many peers are down themselves, readiness and probe suffice after [Deadlines#MISSING_WITNESSES], provided
/// that no data node hears the master. The set is then blocked, and the user can approve an election. A suspected
/// master also counts as dead if it is a [StrandedMaster].
///
/// A failed readiness probe does not count if the master answers and either lacks a majority or was elected within the
/// timeout.
///
/// So readiness never removes a master that its replicas still reach. The doubled timeout restarts when a master is
/// re-elected, which prevents back-to-back elections.
///
/// A long command can fail the readiness probe, block a new replication link, or stop a node from reading heartbeats.
/// These symptoms are ignored during and just after one. A master that stays in one command beyond `busyTimeoutMillis`
/// counts as dead.
final class MasterHealth {
    /// The failure detector's result.
    sealed interface Verdict {
        record Healthy() implements Verdict {}

        /// @param isOnlyUnready whether the master answers and no voter reports it down. Its pod is then not ready for
        ///     a reason that a repair may fix, such as lost voters or a failing sidecar
        record Suspected(String why, boolean isOnlyUnready) implements Verdict {}

        /// The master is confirmed to be down.
        ///
        /// @param silentMillis the time since the nodes that report it down last heard from it;
        ///     [LastFailover#UNKNOWN] if they never did
        record Dead(String why, long silentMillis) implements Verdict {}

        /// There is no master. Either none was ever elected, or the node named in the status reports that it no
        /// longer has that role.
        record Vacant(String why) implements Verdict {}
    }

    private enum ReadinessFault {
        MISSING("it does not exist"),
        DELETING("it is being deleted"),
        RESTARTED("its process has restarted"),
        NOT_READY("it is not ready");

        private final String message;

        ReadinessFault(String message) {
            this.message = message;
        }
    }

    private final ClusterView view;
    private final MasterRecord master;
    private final Optional<ObservedNode> node;
    private final long timeoutMillis;
    private final long ageMillis;
    private final Set<String> recentlyBusy;

    private MasterHealth(ClusterView view, MasterRecord master, Duration age, Set<String> recentlyBusy) {
        this.view = view;
        this.master = master;
        this.node = view.observed().node(master.node().name());
        this.timeoutMillis = view.intent().detectionTimeout().toMillis();
        this.ageMillis = age.toMillis();
        this.recentlyBusy = recentlyBusy;
    }

    static Verdict judge(ClusterView view, CoordinatorState memory) {
        Verdict verdict = judge(view, memory.mastershipAge(view.now()), memory.recentlyBusy());
        if (!(verdict instanceof Verdict.Suspected suspected)) {
            return verdict;
        }
        boolean isGone = memory.outage().hasLasted(Deadlines.MISSING_WITNESSES, view.now()) && showsNoSignOfLife(view);
        return (isGone ? Optional.of(suspected.why()) : new StrandedMaster(view, memory).reason())
                .<Verdict>map(why -> new Verdict.Dead(why, LastFailover.UNKNOWN))
                .orElse(verdict);
    }

    private static boolean showsNoSignOfLife(ClusterView view) {
        return view.observed()
                .node(view.record().master().orElseThrow().node().name())
                .map(node -> (!node.isReady() || node.deleting()) && new Reachability(view).isUnreachable(node))
                .orElse(true);
    }

    /// Decides whether the master is healthy, suspected to be down, or gone.
    ///
    /// @param age how long ago the operator learned of this master's election
    /// @param recentlyBusy the nodes that recently ran a long command; see [CoordinatorState#recentlyBusy]
    static Verdict judge(ClusterView view, Duration age, Set<String> recentlyBusy) {
        return view.record()
                .master()
                .map(master -> new MasterHealth(view, master, age, recentlyBusy).verdict())
                .orElseGet(() -> new Verdict.Vacant("the set has no master yet"));
    }

    private Verdict verdict() {
        Optional<NodeStatus> status = node.flatMap(view::fresh);
        Optional<String> denial = status.flatMap(this::deniesMastership);
        if (denial.isPresent()) {
            return new Verdict.Vacant(denial.get());
        }
        if (status.filter(view.busyNodes()::isOverdue).isPresent()) {
            String what = view.busyNodes().describe(status.get()).orElseThrow();
            return new Verdict.Dead(
                    master.node().name() + " " + what, view.busyNodes().elapsedMillis(status.get()));
        }
        SetRecord record = view.record();
        VoterGroup electorate =
                record.config().isEmpty() ? record.unfinished().orElse(VoterGroup.NONE) : record.config();
        List<Voter> others = electorate.voters().stream()
                .filter(voter -> !voter.equals(master.node()))
                .toList();
        boolean probeFails = status.isEmpty();
        Optional<ReadinessFault> readiness = readinessFault(probeFails);
        List<Long> downMillis = new ArrayList<>();
        List<Long> silences = new ArrayList<>();
        for (Voter voter : others) {
            OptionalLong down = view.fresh(voter)
                    .map(known -> downMillis(known, probeFails, recentlyBusy.contains(voter.name())))
                    .orElse(OptionalLong.empty());
            if (down.isPresent()) {
                downMillis.add(down.getAsLong());
                // Measure this node's outage from its last heartbeat or from when its replication link broke, whichever
                // is earlier. Heartbeats from the master can still arrive while replication is broken.
                MasterSilence.seenBy(view, view.observed().disk(voter).orElseThrow())
                        .ifPresent(millis -> silences.add(Math.max(millis, down.getAsLong())));
            }
        }
        long silentMillis = silences.stream().min(Long::compare).orElse(LastFailover.UNKNOWN);
        return weigh(others.size(), downMillis, silentMillis, readiness, probeFails);
    }

    private Verdict weigh(
            int others,
            List<Long> downMillis,
            long silentMillis,
            Optional<ReadinessFault> readiness,
            boolean probeFails) {
        int needed = others / 2 + 1;
        boolean votedDown = downMillis.size() >= needed;
        boolean votedDownForLong = downMillis.stream()
                        .filter(millis -> Math.min(millis, ageMillis) >= 2 * timeoutMillis)
                        .count()
                >= needed;
        boolean isDead = switch (others) {
            case 0 -> readiness.isPresent() && probeFails;
            case 1 -> votedDown && readiness.isPresent() && probeFails;
            default ->
                votedDownForLong
                        || (votedDown && (readiness.filter(this::isIndependent).isPresent() || probeFails));
        };
        List<String> witnesses = new ArrayList<>();
        if (!downMillis.isEmpty()) {
            witnesses.add(downMillis.size() + " of " + others + " other voters cannot reach it");
        }
        readiness.ifPresent(fault -> witnesses.add(fault.message));
        if (probeFails) {
            witnesses.add("it does not answer");
        }
        String why = master.node().name() + ": " + String.join(", ", witnesses);
        if (isDead) {
            return new Verdict.Dead(why, silentMillis);
        }
        return witnesses.isEmpty()
                ? new Verdict.Healthy()
                : new Verdict.Suspected(
                        why,
                        downMillis.isEmpty() && !probeFails && readiness.equals(Optional.of(ReadinessFault.NOT_READY)));
    }

    /// A master without a majority fails its readiness probe, which only repeats what its peers report. Counting both
    /// would start an election before it counts as partitioned, and it would win one after another.
    /// Nor does the probe count during a master's first timeout: after a restart, the kubelet has yet to see it.
    private boolean isIndependent(ReadinessFault fault) {
        return fault != ReadinessFault.NOT_READY
                || view.servingMaster()
                        .filter(status -> status.lacksMajority() || ageMillis < timeoutMillis)
                        .isEmpty();
    }

    private Optional<String> deniesMastership(NodeStatus status) {
        String name = master.node().name();
        if (!status.nodeId().equals(master.node().nodeId())) {
            return Optional.of(name + " restarted with a different disk");
        }
        return status.isMasterOf(master.epoch())
                ? Optional.empty()
                : Optional.of(name + " reports that it is " + status.role().word() + " and not master of epoch "
                        + master.epoch());
    }

    private boolean masterWasBusy() {
        return recentlyBusy.contains(master.node().name());
    }

    private Optional<ReadinessFault> readinessFault(boolean probeFails) {
        if (node.isEmpty()) {
            return Optional.of(ReadinessFault.MISSING);
        }
        ObservedNode seen = node.get();
        if (seen.deleting()) {
            return Optional.of(ReadinessFault.DELETING);
        }
        if (seen.restarted()) {
            return Optional.of(ReadinessFault.RESTARTED);
        }
        return seen.isReady() || (masterWasBusy() && !probeFails)
                ? Optional.empty()
                : Optional.of(ReadinessFault.NOT_READY);
    }

    /// Returns how long the node `voter` has been unable to reach the master. Empty if it reaches the master, or
    /// cannot tell.
    ///
    /// @param probeFails whether the operator's own status requests to the master fail
    private OptionalLong downMillis(NodeStatus voter, boolean probeFails, boolean voterWasBusy) {
        if (voterWasBusy && !probeFails) {
            return OptionalLong.empty();
        }
        Optional<PeerReport> peer = voter.peer(master.node().name());
        boolean followsIt = node.flatMap(ObservedNode::address)
                .map(Object::toString)
                .equals(voter.link().upstream());
        boolean linkIsDown =
                voter.role() == NodeRole.REPLICA && followsIt && voter.link().status() == LinkStatus.DOWN;
        boolean wasEverReached = peer.filter(known -> known.heardMillis() >= 0).isPresent();
        boolean isConnected = peer.filter(PeerReport::connected).isPresent();
        if (wasEverReached) {
            long silent = peer.get().heardMillis();
            if (!isConnected || silent > timeoutMillis) {
                return OptionalLong.of(silent);
            }
        } else if (probeFails && !isConnected && !(followsIt && hasLink(voter))) {
            // This node has no record of any contact with the master. It may have just started, or the master was
            // already dead or deleted. A healthy new master looks the same, so this counts as "down" only if the
            // operator cannot reach the master either. Replicating from another replica proves nothing about the
            // master.
            return OptionalLong.of(Math.max(0, voter.link().downMillis()));
        }
        return linkIsDown && !masterWasBusy() && voter.link().downMillis() > timeoutMillis
                ? OptionalLong.of(voter.link().downMillis())
                : OptionalLong.empty();
    }

    private static boolean hasLink(NodeStatus voter) {
        return voter.link().status() == LinkStatus.UP || voter.link().status() == LinkStatus.SYNC;
    }
}
