package io.redisreplicaset.operator.placement;

import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Whether the set would still take writes after the loss of any one Kubernetes node or zone.
///
/// @param isMultiZone whether the cluster has more than one zone. In a cluster of one zone, only nodes are considered
public record FaultDomains(ClusterView view, List<Member> members, boolean isMultiZone) {
    public FaultDomains {
        members = List.copyOf(members);
    }

    public boolean isConcentrated() {
        return concentration().isPresent();
    }

    /// Finds a Kubernetes node that runs so many voting data nodes that losing it would lose the quorum. Returns
    /// those data nodes, or an empty list.
    List<Member> crowdedKubernetesNode() {
        return crowded(Member::kubernetesNode);
    }

    /// Finds a zone that holds so many voting data nodes that losing it would lose the quorum. Returns those data
    /// nodes, or an empty list.
    List<Member> crowdedZone() {
        return isMultiZone ? crowded(Member::zone) : List.of();
    }

    private List<Member> crowded(Function<Member, Optional<String>> domain) {
        VoterGroup voters = view.record().config();
        int spare = voters.size() - needed(voters);
        return members.stream()
                .filter(member -> voters.named(member.name()).isPresent())
                .filter(member -> domain.apply(member).isPresent())
                .collect(Collectors.groupingBy(
                        member -> domain.apply(member).orElseThrow(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(together -> together.size() > Math.max(1, spare))
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    /// Returns how many voting data nodes must survive for writes and elections to work. With only two data nodes,
    /// either can continue alone.
    private static int needed(VoterGroup voters) {
        return voters.size() < Bounds.MIN_REPLICAS_FOR_QUORUM
                ? 1
                : Math.max(voters.writeQuorum(), voters.electionQuorum());
    }

    /// Builds the `FaultTolerant` status condition: whether the set survives the loss of any one Kubernetes node or
    /// zone.
    public SetCondition condition(long generation) {
        Finding finding = concentration()
                .or(this::shortage)
                .orElseGet(() -> new Finding(
                        true,
                        "VotersSpread",
                        "The set survives the loss of any one Kubernetes node" + (isMultiZone ? " or zone" : "")));
        return SetCondition.of(
                ConditionType.FAULT_TOLERANT,
                finding.isTolerant(),
                finding.reason(),
                finding.message(),
                view.now(),
                generation);
    }

    private record Finding(boolean isTolerant, String reason, String message) {}

    private Optional<Finding> concentration() {
        return concentration(
                        crowdedKubernetesNode(),
                        member ->
                                "on Kubernetes node " + member.kubernetesNode().orElseThrow(),
                        "If this lasts, add Kubernetes nodes that the pods can run on")
                .or(() -> concentration(
                        crowdedZone(),
                        member -> "in zone " + member.zone().orElseThrow(),
                        "Use three zones, and set spec.topology.zoneSpread"));
    }

    private static Optional<Finding> concentration(
            List<Member> together, Function<Member, String> where, String remedy) {
        String names = together.stream().map(Member::name).sorted().collect(Collectors.joining(", "));
        return together.stream()
                .findFirst()
                .map(member -> new Finding(
                        false,
                        Reason.VOTERS_CONCENTRATED.word(),
                        names + " run " + where.apply(member) + ", whose loss would block the set. " + remedy));
    }

    private Optional<Finding> shortage() {
        if (view.intent().replicas() == 1) {
            return Optional.of(new Finding(
                    false, "SingleReplica", "The set has one data node. Set spec.replicas to 3 to survive its loss"));
        }
        VoterGroup voters = view.record().config();
        List<Member> available = members.stream()
                .filter(member ->
                        voters.named(member.name()).flatMap(view::fresh).isPresent())
                .toList();
        long worstLoss = Math.max(
                largest(available, Member::kubernetesNode), isMultiZone ? largest(available, Member::zone) : 1);
        return available.size() - worstLoss >= needed(voters)
                ? Optional.empty()
                : Optional.of(new Finding(
                        false,
                        "VotersMissing",
                        available.size() + " of " + view.intent().replicas()
                                + " data nodes are reachable voters, so one more loss can block the set"));
    }

    private static long largest(List<Member> members, Function<Member, Optional<String>> domain) {
        return members.stream()
                .flatMap(member -> domain.apply(member).stream())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
                .values()
                .stream()
                .reduce(1L, Math::max);
    }
}
