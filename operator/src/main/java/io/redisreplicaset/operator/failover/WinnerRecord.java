package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.failover.ElectionResult.VotersBefore;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.UnreplicatedWrites;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Optional;

/// Computes the record that is saved before an election's winner is promoted. The winner may acknowledge writes before
/// the record names it as master, so the record must already hold all that a later election needs to know.
record WinnerRecord(ClusterView view, ElectionResult.Won won) {
    SetRecord of(Attempt attempt) {
        SetRecord record = view.record();
        VoterGroup votersToBe = won.votersToBe();
        // The election rule is that of the strongest mode in which writes may have been acknowledged.
        SetRecord next = record.withTarget(attempt.promoting(won.target(), votersToBe), won.rootEpoch())
                .withDurability(winnersMode().filter(Durability::waitsForQuorum));
        next = next.withUnreplicated(new UnreplicatedWrites(inherited(), mayBeAsyncUnder(next)));
        return switch (won.votersBefore()) {
            case ARE_ASKED ->
                votersToBe.isSameAs(record.config()) ? next : next.withVoters(record.config(), Optional.of(votersToBe));
            case ARE_DISMISSED -> next.withVoters(VoterGroup.NONE, Optional.of(votersToBe));
            case ARE_UNKNOWN -> LatestMarker.withoutPredecessor(next, votersToBe);
        };
    }

    private Optional<NodeStatus> winner() {
        return view.observed().statusOf(won.target());
    }

    private Optional<Durability> winnersMode() {
        return winner().flatMap(NodeStatus::durability);
    }

    /// The report of a loss follows the weakest mode: that of the earlier masters, or the winner's.
    private boolean mayBeAsyncUnder(SetRecord next) {
        boolean hadAsyncMaster = view.mayHaveAsyncWrites()
                && winner().filter(NodeStatus::hasHistory).isPresent();
        return view.with(next).durability().waitsForQuorum()
                && (hadAsyncMaster || winnersMode().equals(Optional.of(Durability.ASYNC)));
    }

    /// If the winner lacks what an earlier one inherited, this election reports that, and only the rest stays
    /// protected.
    private Optional<HistoryPosition> inherited() {
        Optional<HistoryPosition> held = winner().filter(NodeStatus::hasHistory).map(NodeStatus::position);
        return bringsDataToNewVoters()
                ? held
                : view.record()
                        .unreplicated()
                        .inherited()
                        .flatMap(earlier -> held.map(own -> own.compareTo(earlier) < 0 ? own : earlier));
    }

    /// A restored backup has no position until its first master has written a marker, so the second election is the
    /// first that can record one. The data on [RecycledVolumes] is obsolete.
    private boolean bringsDataToNewVoters() {
        return won.votersBefore() == VotersBefore.ARE_DISMISSED
                ? !RecycledVolumes.isFirstElection(view)
                : view.record().config().isEmpty() && VoteCount.backupWasNeverCopied(view);
    }
}
