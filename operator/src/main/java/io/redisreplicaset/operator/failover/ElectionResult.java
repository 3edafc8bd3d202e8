package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Optional;

/// The current outcome of an election.
sealed interface ElectionResult {
    /// The election has a winner: `target` becomes master, with `votersToBe` as the voting nodes.
    ///
    /// @param rootEpoch the epoch in which the winner's data set was first created, or will be
    /// @param votersBefore whether the previous voting nodes still count in later elections
    /// @param dataLoss why data may be lost; empty if it cannot be
    /// @param absentWriters the [LastWriters] that may hold more than `target`, and may still vote
    record Won(
            Voter target,
            VoterGroup votersToBe,
            long rootEpoch,
            VotersBefore votersBefore,
            String how,
            Optional<PossibleLoss> dataLoss,
            List<Voter> absentWriters)
            implements ElectionResult {
        Won withVoters(VoterGroup voters, VotersBefore before) {
            return new Won(target, voters, rootEpoch, before, how, dataLoss, absentWriters);
        }
    }

    /// An election can change which nodes have voting rights. This says whether later elections still need votes
    /// from the previous group.
    enum VotersBefore {
        /// Later elections need a quorum of both the old and the new voting nodes. This lasts until a majority
        /// of the new ones has replicated the change.
        ARE_ASKED,

        /// Later elections ignore the previous voting nodes. Used if there were none, if the new ones already
        /// hold all their writes, or if the user approved data loss.
        ARE_DISMISSED,

        /// It is unknown which nodes had voting rights before. To be safe, elections need extra votes until a
        /// majority of the new voting nodes has replicated the change.
        ARE_UNKNOWN
    }

    /// No node can be elected yet.
    ///
    /// @param isRisk true if waiting cannot help and proceeding could lose data, so the user must decide
    record Lacking(String why, boolean isRisk) implements ElectionResult {}

    /// There are enough votes, but the election waits a limited time for a [StoppedMaster].
    record Delayed(String why) implements ElectionResult {}

    /// This election is void, because a node has already voted in a newer one, numbered `epoch`.
    record Superseded(long epoch) implements ElectionResult {}

    /// Returns why the election has to wait.
    default Optional<String> obstacle() {
        return switch (this) {
            case Lacking lacking -> Optional.of(lacking.why());
            case Delayed delayed -> Optional.of(delayed.why());
            case Won _, Superseded _ -> Optional.empty();
        };
    }
}
