package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.StorageKind;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Elects the first master of a replica set that is new, or whose voting nodes have all lost their disks.
///
/// @param preferred the data node that held data when the election began
/// @param promisers the nodes that have voted in this election, sorted by ordinal
record BootstrapElection(ClusterView view, Optional<Voter> preferred, List<Candidate> promisers) {
    /// Returns the first reason to wait, or else the winner. Empty if the data has voters, whose votes then decide.
    ///
    /// @param hasUnrecordedVoters whether the voters were recovered from the nodes' data
    /// @param isWaitOver whether the election may go ahead without all nodes
    Optional<ElectionResult> result(boolean hasUnrecordedVoters, boolean isWaitOver) {
        if (view.intent().disks() == StorageKind.RESTORED_VOLUMES) {
            return Optional.of(restored());
        }
        // Recorded voters of which none has voted have all lost their disks; see `LostDisks`.
        boolean hasVoters = hasUnrecordedVoters
                || promisers.stream()
                        .anyMatch(candidate ->
                                view.record().isVoter(candidate.voter().nodeId()));
        return waitForAll(hasUnrecordedVoters, isWaitOver)
                .or(() -> risk().filter(_ -> !DataLossElection.isApproved(view))
                        .map(risk -> new ElectionResult.Lacking(risk, true)))
                .or(() -> hasVoters ? Optional.empty() : Optional.of(withNewVoters()));
    }

    /// Waits a limited time until all nodes are up, because a late node may have the newest data.
    private Optional<ElectionResult> waitForAll(boolean hasUnrecordedVoters, boolean isWaitOver) {
        int wanted = view.intent().replicas();
        int atLeast = hasUnrecordedVoters ? 0 : wanted / 2 + 1;
        int needed = isWaitOver && !RecycledVolumes.needsNoApproval(view) ? atLeast : wanted;
        return promisers.size() >= needed
                ? Optional.empty()
                : Optional.of(new ElectionResult.Lacking(
                        "bootstrap waits for " + needed + " of " + wanted + " nodes, " + promisers.size()
                                + " available",
                        false));
    }

    /// Returns a data-loss risk that needs the user's approval, or empty if there is none.
    private Optional<String> risk() {
        if (view.record().isInitialized()) {
            return Optional.empty();
        }
        Set<Long> rootEpochs = promisers.stream()
                .map(Candidate::status)
                .filter(NodeStatus::hasHistory)
                .map(NodeStatus::rootEpoch)
                .collect(Collectors.toSet());
        boolean expectsData =
                view.intent().disks() == StorageKind.INHERITED_VOLUMES || RecycledVolumes.lacksNodes(view);
        if (rootEpochs.isEmpty() && expectsData) {
            return Optional.of(view.intent().setName()
                    + " continues with the volumes of an earlier set, but those that answer hold no"
                    + " data; restore them");
        }
        if (rootEpochs.size() > 1) {
            return Optional.of("the data nodes hold " + rootEpochs.size() + " unrelated data sets, with root epochs "
                    + rootEpochs);
        }
        return promisers.stream()
                .filter(candidate -> rootEpochs.isEmpty() && mayHaveLostData(candidate.status()))
                .findFirst()
                .map(BootstrapElection::describeEmpty)
                .or(() -> forgottenMaster()
                        .filter(_ -> !isCacheWithoutOtherCopy())
                        .map(why -> why + "; if a data node that was scaled away has it, raise spec.replicas first"));
    }

    /// Clients are routed only to a recorded winner. If the status names none, it was lost, and the data may be on a
    /// node that does not answer or was scaled away. A backup that is restored again has no root epoch.
    private Optional<String> forgottenMaster() {
        return view.observed()
                .endpoint()
                .filter(endpoint -> endpoint.wasRouted() && view.record().targetedEpoch() == 0)
                .filter(_ -> promisers.stream()
                        .noneMatch(candidate -> candidate.status().rootEpoch() > 0))
                .map(_ -> view.intent().setName()
                        + " had a master before its status was lost, and no data node that answers has its data");
    }

    /// A cache has no volumes, so no wait can bring its data back once all of its pods answer.
    private boolean isCacheWithoutOtherCopy() {
        return view.intent().isCache()
                && view.observed().nodes().stream()
                        .allMatch(node -> view.fresh(node)
                                .filter(status -> status.rootEpoch() == 0)
                                .isPresent());
    }

    /// Whether the replica set may have run before. True if the node has voted in an election that the status does not
    /// know, because its winner may have acknowledged writes that no other node received.
    private boolean mayHaveLostData(NodeStatus status) {
        return status.promisedEpoch() > view.record().epoch();
    }

    /// Whether the first election must wait for node 0, which is still downloading the backup to restore. Any other
    /// node would become a master without data.
    private boolean lacksTheBackup() {
        return view.intent().isRestored()
                && !view.record().isInitialized()
                && promisers.stream()
                        .noneMatch(candidate -> candidate.status().hasHistory()
                                || candidate.voter().name().equals(view.intent().name(0)));
    }

    static String waitingFor(Voter holder) {
        return "bootstrap waits for " + holder.name() + ", which holds data";
    }

    private ElectionResult withNewVoters() {
        if (preferred.isPresent()
                && promisers.stream().noneMatch(candidate -> candidate.status().hasHistory())) {
            return new ElectionResult.Lacking(waitingFor(preferred.get()), false);
        }
        if (lacksTheBackup()) {
            return new ElectionResult.Lacking(
                    "bootstrap waits for " + view.intent().name(0) + ", which restores the backup", false);
        }
        return promisers.stream()
                .min(new CandidateOrder(preferred))
                .map(winner -> won(
                        winner,
                        winner.status().hasHistory() ? "holds data" : "seeds an empty set",
                        dataLoss().map(PossibleLoss::ofReplicatedData)))
                .orElseGet(() -> new ElectionResult.Lacking("no data node answers", false));
    }

    /// Elects the first master after a VolumeSnapshot restore. Waits for the restored node, so that no empty node
    /// wins.
    ///
    /// The list of voting nodes on the restored volume is ignored. It belongs to the original replica set, and this
    /// one has no acknowledged writes to protect yet.
    private ElectionResult restored() {
        int needed = view.intent().replicas() / 2 + 1;
        return promisers.stream()
                .filter(candidate -> candidate.status().hasHistory() && promisers.size() >= needed)
                .min(new CandidateOrder(preferred))
                .map(winner -> won(winner, "holds the data of the VolumeSnapshot", Optional.empty()))
                .orElseGet(() -> new ElectionResult.Lacking(
                        "bootstrap waits for " + needed + " nodes, including "
                                + view.intent().name(0) + " with the data of the VolumeSnapshot",
                        false));
    }

    private Optional<String> dataLoss() {
        if (RecycledVolumes.isFirstElection(view)) {
            return risk().map(_ -> RecycledVolumes.loss().how());
        }
        return view.record().isInitialized()
                ? Optional.of("the disks of all "
                        + view.record().groups().getLast().size() + " voters of this cache are gone")
                : risk().or(this::approvedEmptyStart)
                        .or(this::approvedNewVolumes)
                        .map(risk -> DataLoss.APPROVED + "; " + risk)
                        .or(this::forgottenMaster);
    }

    /// A re-created set without its PVCs is approved before it has pods, so no data node shows the loss.
    private Optional<String> approvedNewVolumes() {
        boolean isEmpty = !view.intent().isRestored()
                && promisers.stream().noneMatch(candidate -> candidate.status().hasHistory());
        return DataLossElection.isApproved(view) && isEmpty
                ? Optional.of("it starts empty, because no data node has data")
                : Optional.empty();
    }

    /// Voting overwrites the promise that showed the risk, so only the approval is left of it.
    private Optional<String> approvedEmptyStart() {
        return promisers.stream()
                .filter(candidate ->
                        DataLossElection.isApproved(view) && !candidate.status().intact())
                .findFirst()
                .map(BootstrapElection::describeEmpty);
    }

    private ElectionResult won(Candidate winner, String how, Optional<PossibleLoss> loss) {
        VoterGroup voters =
                view.intent().groupOf(promisers.stream().map(Candidate::voter).toList());
        return new ElectionResult.Won(
                winner.voter(),
                voters,
                winner.rootEpoch(view.record()),
                ElectionResult.VotersBefore.ARE_DISMISSED,
                how,
                loss,
                List.of());
    }

    private static String describeEmpty(Candidate candidate) {
        NodeStatus status = candidate.status();
        String past = status.epoch() > 0 ? "it had a master" : "it voted in an earlier election";
        return candidate.voter().name() + " is empty and may have lost data: "
                + (status.intact() ? past : "its process was killed");
    }
}
