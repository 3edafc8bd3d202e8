package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.PeerReport;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// The failure detector for the recorded master.
///
/// The master's own reply takes precedence: if it reports another role, as after a restart, no vote is needed.
/// Otherwise there are three signals, based on the detection timeout:
///
/// | signal | reports "down" if |
/// |---|---|
/// | votes of the other voters | the connection to the master closed, or heartbeats or link failed for the timeout |
/// | readiness | the pod is missing, terminating, not ready, or restarted |
/// | probe | the coordinator has received no status for the timeout |
///
/// With three or more voters, the master is dead on a majority of the other votes plus readiness or probe. The votes
/// alone suffice after twice the timeout, since no replica can replicate from such a master. Two voters need all three
/// signals; one voter needs readiness and probe. Readiness never deposes a master that its replicas still reach.
///
/// Silence before the current epoch does not count: a re-elected but unreachable master gets twice the timeout again,
/// which prevents back-to-back elections.
///
/// A long command can fail the readiness probe, block a new replication link, or stop a voter from reading heartbeats,
/// so these are ignored during and just after one. A master that stays in one command past the busy timeout is dead.
final class MasterHealth {
    /// The failure detector's result.
    sealed interface Verdict {
        record Healthy() implements Verdict {}

        record Suspected(String why) implements Verdict {}

        /// Enough signals agree that the master is down.
        ///
        /// @param silentMillis the time since the voters that report it down last reached it;
        ///     [LastFailover#UNKNOWN] if none ever did
        record Dead(String why, long silentMillis) implements Verdict {}

        /// The recorded master reports that it is no longer master, or no master was ever elected.
        record Vacant(String why) implements Verdict {}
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
        return judge(view, memory.mastershipAge(view.now()), memory.recentlyBusy());
    }

    /// @param age the time since the coordinator first observed this master's epoch
    /// @param recentlyBusy see [CoordinatorState#recentlyBusy]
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
                    master.node().name() + " " + what, status.get().activity().busyMillis());
        }
        SetRecord record = view.record();
        VoterGroup electorate =
                record.config().isEmpty() ? record.unfinished().orElse(VoterGroup.NONE) : record.config();
        List<Voter> others = electorate.voters().stream()
                .filter(voter -> !voter.equals(master.node()))
                .toList();
        boolean probeFails = status.isEmpty();
        Optional<String> readiness = readinessFault(probeFails);
        List<Long> downMillis = new ArrayList<>();
        List<Long> silences = new ArrayList<>();
        for (Voter voter : others) {
            OptionalLong down = view.fresh(voter)
                    .map(known -> downMillis(known, probeFails, recentlyBusy.contains(voter.name())))
                    .orElse(OptionalLong.empty());
            if (down.isPresent()) {
                downMillis.add(down.getAsLong());
                // Use the longer of heartbeat silence and link downtime: a voter may still get heartbeats from a master
                // that it cannot replicate from.
                MasterSilence.seenBy(view, view.observed().disk(voter).orElseThrow())
                        .ifPresent(millis -> silences.add(Math.max(millis, down.getAsLong())));
            }
        }
        long silentMillis = silences.stream().min(Long::compare).orElse(LastFailover.UNKNOWN);
        return weigh(others.size(), downMillis, silentMillis, readiness, probeFails);
    }

    private Verdict weigh(
            int others, List<Long> downMillis, long silentMillis, Optional<String> readiness, boolean probeFails) {
        int needed = others / 2 + 1;
        boolean votedDown = downMillis.size() >= needed;
        boolean votedDownForLong = downMillis.stream()
                        .filter(millis -> Math.min(millis, ageMillis) >= 2 * timeoutMillis)
                        .count()
                >= needed;
        boolean isDead = switch (others) {
            case 0 -> readiness.isPresent() && probeFails;
            case 1 -> votedDown && readiness.isPresent() && probeFails;
            default -> votedDownForLong || (votedDown && (readiness.isPresent() || probeFails));
        };
        List<String> witnesses = new ArrayList<>();
        if (!downMillis.isEmpty()) {
            witnesses.add(downMillis.size() + " of " + others + " other voters cannot reach it");
        }
        readiness.ifPresent(witnesses::add);
        if (probeFails) {
            witnesses.add("it does not answer");
        }
        String why = master.node().name() + ": " + String.join(", ", witnesses);
        if (isDead) {
            return new Verdict.Dead(why, silentMillis);
        }
        return witnesses.isEmpty() ? new Verdict.Healthy() : new Verdict.Suspected(why);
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

    private Optional<String> readinessFault(boolean probeFails) {
        if (node.isEmpty()) {
            return Optional.of("it does not exist");
        }
        ObservedNode seen = node.get();
        if (seen.deleting()) {
            return Optional.of("it is being deleted");
        }
        if (seen.restarted()) {
            return Optional.of("its process has restarted");
        }
        return seen.isReady() || (masterWasBusy() && !probeFails) ? Optional.empty() : Optional.of("it is not ready");
    }

    /// Returns how long this voter has been unable to reach the master; empty if it can, or does not know.
    ///
    /// @param probeFails whether the coordinator cannot reach the master either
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
            // The voter has never reached the master: it just started, started after the master died, or had the
            // deleted master removed from its peers. This vote counts only if the probe fails too, because a brand-new
            // master is also unready and unknown to its peers. A link to another replica is no evidence about the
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
