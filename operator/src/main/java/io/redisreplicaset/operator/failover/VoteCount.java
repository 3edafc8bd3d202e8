package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The votes that the recorded voters have cast in one election, and whether they are enough.
///
/// @param unrecorded the voters as the data nodes' own data names them, if the status was lost or is outdated
/// @param voters those that have voted, by node id
record VoteCount(ClusterView view, Optional<LatestMarker> unrecorded, Map<String, Candidate> voters) {
    static VoteCount of(ClusterView view, Optional<LatestMarker> unrecorded, Map<String, Candidate> promisers) {
        return new VoteCount(view, unrecorded, promisers)
                .only(candidate -> view.record().isVoter(candidate.voter().nodeId()));
    }

    VoteCount only(Predicate<Candidate> isCounted) {
        Map<String, Candidate> counted = new LinkedHashMap<>(voters);
        counted.values().removeIf(isCounted.negate());
        return new VoteCount(view, unrecorded, counted);
    }

    /// Returns the first reason for which these votes may not elect a master; empty if they may.
    Optional<String> reasonToWait() {
        ElectionRule rule = rule();
        List<VoterGroup> groups = view.record().groups();
        boolean allAreAccountedFor = groups.stream().allMatch(rule::allAreAccountedFor);
        boolean noOtherNodeIsAhead = view.durability() == Durability.ASYNC && allAreAccountedFor;
        return tooFewForUnknownVoters(rule)
                .filter(_ -> !noOtherNodeIsAhead)
                .or(() -> rule.lacking(groups))
                .or(() -> Optional.of("the reachable voters are empty, and other nodes may hold data")
                        .filter(_ -> allAreEmpty()
                                && (!allAreAccountedFor || learnersHoldData() || backupWasNeverCopied(view))));
    }

    /// Returns why the votes are too few for `rule`, or empty if they are enough.
    Optional<String> lacking(ElectionRule rule) {
        return tooFewForUnknownVoters(rule).or(() -> rule.lacking(view.record().groups()));
    }

    /// A lost or outdated status may omit some voters, so more votes are needed.
    private Optional<String> tooFewForUnknownVoters(ElectionRule rule) {
        return unrecorded
                .filter(_ -> !rule.latestMasterPromised())
                .flatMap(marker -> marker.lacking(rule.promisedIntact(), view.intent()));
    }

    ElectionRule rule() {
        Set<String> intact = voters.entrySet().stream()
                .filter(entry -> entry.getValue().status().intact())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        Set<String> gone = view.record().voters().stream()
                .filter(view::isGone)
                .map(Voter::nodeId)
                .collect(Collectors.toSet());
        boolean latestMaster = new LastWriters(view, voters).latestMasterPromised();
        Optional<HistoryPosition> missing = view.record()
                .unreplicated()
                .inherited()
                .filter(inherited -> voters.values().stream()
                        .filter(voter -> voter.isOfLineage(rootEpoch()))
                        .allMatch(voter -> voter.position().compareTo(inherited) < 0));
        return new ElectionRule(view.durability(), intact, voters.keySet(), gone, latestMaster, missing);
    }

    boolean allAreEmpty() {
        return voters.values().stream()
                .noneMatch(candidate -> candidate.status().hasHistory());
    }

    /// Whether a restored backup may have been lost with the first master, before any replica copied it. Called
    /// only when all nodes that voted are empty.
    static boolean backupWasNeverCopied(ClusterView view) {
        SetRecord record = view.record();
        return view.intent().isRestored()
                && record.master()
                        .filter(master -> master.epoch() > record.rootEpoch())
                        .isEmpty();
    }

    /// Whether a node without voting rights holds data. Electing an empty node as master would wipe that data.
    private boolean learnersHoldData() {
        return view.observed().nodes().stream()
                .flatMap(node -> node.status().known().stream())
                .anyMatch(status -> !view.record().isVoter(status.nodeId()) && status.hasHistory());
    }

    /// Returns the voters whose data belongs to this set.
    List<Candidate> ofLineage() {
        return voters.values().stream()
                .filter(candidate -> candidate.isOfLineage(rootEpoch()))
                .toList();
    }

    /// Returns those of [#ofLineage] that hold the most.
    List<Candidate> mostUpToDate() {
        List<Candidate> own = ofLineage();
        return own.stream()
                .filter(candidate ->
                        own.stream().allMatch(other -> other.position().compareTo(candidate.position()) <= 0))
                .toList();
    }

    long rootEpoch() {
        return unrecorded.map(LatestMarker::rootEpoch).orElse(view.record().rootEpoch());
    }
}
