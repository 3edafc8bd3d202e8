package io.redisreplicaset.operator.placement;

import io.redisreplicaset.operator.api.NodeFailureSpec;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.SetIntent;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Chooses a pod to move when so many data nodes share a Kubernetes node or zone that losing it would lose the quorum.
/// Not thread-safe.
///
/// Only the scheduler knows whether the pod fits elsewhere, so it may be scheduled in the same place again. The move is
/// then retried after a backoff, or as soon as another Kubernetes node is available.
public final class Rebalancer {
    static final Duration FIRST_BACKOFF = Duration.ofMinutes(15);
    private static final Duration MAX_BACKOFF = Duration.ofDays(1);

    /// A ready Kubernetes node that the set's pods may be scheduled on.
    public record Destination(String kubernetesNode, Optional<String> zone) {}

    /// A decision to move a data node's pod to another Kubernetes node.
    ///
    /// @param replacesVolume whether the pod also gets a new volume. This is needed if an earlier move ended on the
    ///     same Kubernetes node, which shows that the volume is tied to that node
    public record Move(Member member, Destination to, boolean replacesVolume) {}

    private final Set<Destination> tried = new HashSet<>();
    private @Nullable Move last;
    private int moves;
    private Instant notBefore = Instant.MIN;

    /// Returns the next pod to move, if any. Call only while the replica set is healthy and idle, and too many of
    /// its data nodes share a Kubernetes node or zone.
    ///
    /// @param spreadsOverZones whether the scheduler tries to spread these pods over zones
    public Optional<Move> next(
            FaultDomains domains, List<Destination> destinations, boolean spreadsOverZones, NodeFailureSpec spec) {
        if (hasArrived(domains.members())) {
            resetBackoff();
        }
        List<Member> crowded = domains.crowdedKubernetesNode();
        List<Destination> better = lessCrowded(
                domains, destinations, crowded, Member::kubernetesNode, to -> Optional.of(to.kubernetesNode()));
        if (better.isEmpty() && spreadsOverZones) {
            crowded = domains.crowdedZone();
            better = lessCrowded(domains, destinations, crowded, Member::zone, Destination::zone);
        }
        Optional<Member> member = choose(domains.view(), crowded);
        return !spec.rebalance() || better.isEmpty() || member.isEmpty()
                ? Optional.empty()
                : moveWithBackoff(member.get(), better, domains.view(), spec);
    }

    private boolean hasArrived(List<Member> members) {
        Move move = last;
        return move != null
                && members.stream()
                        .filter(member -> member.name().equals(move.member().name()))
                        .filter(member ->
                                !member.kubernetesNode().equals(move.member().kubernetesNode()))
                        .anyMatch(member -> tried.stream()
                                .anyMatch(to -> member.kubernetesNode().equals(Optional.of(to.kubernetesNode()))));
    }

    private void resetBackoff() {
        tried.clear();
        last = null;
        moves = 0;
    }

    /// Returns the destinations where a moved pod would share its Kubernetes node (or zone) with fewer data nodes
    /// than it does now.
    private static List<Destination> lessCrowded(
            FaultDomains domains,
            List<Destination> destinations,
            List<Member> crowded,
            Function<Member, Optional<String>> domain,
            Function<Destination, Optional<String>> domainOfDestination) {
        return destinations.stream()
                .filter(to -> domainOfDestination.apply(to).isPresent())
                .filter(to -> domains.members().stream()
                                .filter(member -> domain.apply(member).equals(domainOfDestination.apply(to)))
                                .count()
                        < crowded.size() - 1)
                .toList();
    }

    /// Chooses the data node with the fewest restrictions on moving it. In a tie, prefers a replica to the master,
    /// and then the highest ordinal.
    private static Optional<Member> choose(ClusterView view, List<Member> crowded) {
        return crowded.stream()
                .filter(member -> member.mobility() != Member.Mobility.NONE)
                .filter(member -> !view.intent().fences(member.name()))
                .max(Comparator.comparing(Member::mobility)
                        .thenComparing(member -> !view.record().isMaster(member.name()))
                        .thenComparingInt(member -> SetIntent.ordinalOf(member.name())));
    }

    private Optional<Move> moveWithBackoff(
            Member member, List<Destination> better, ClusterView view, NodeFailureSpec spec) {
        Instant now = view.now();
        Move before = last;
        if (before != null && before.member().equals(member)) {
            // The pod that was chosen last time has not been re-created yet, so repeat the decision to move it.
            return Optional.of(before);
        }
        boolean cameBack = before != null
                && before.member().name().equals(member.name())
                && before.member().kubernetesNode().equals(member.kubernetesNode());
        boolean replacesVolume = cameBack
                && !view.record().isMaster(member.name())
                && member.mobility() == Member.Mobility.POD_AND_VOLUME
                && spec.replaceVolumeAfterSeconds() > 0;
        if (!replacesVolume && tried.containsAll(better) && now.isBefore(notBefore)) {
            return Optional.empty();
        }
        tried.addAll(better);
        notBefore = now.plus(Deadlines.doubled(FIRST_BACKOFF, moves++, MAX_BACKOFF));
        Move move = new Move(member, better.getFirst(), replacesVolume);
        last = move;
        return Optional.of(move);
    }
}
