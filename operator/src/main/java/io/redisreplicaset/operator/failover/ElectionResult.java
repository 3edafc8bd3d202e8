package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Optional;

/// The current outcome of an election.
sealed interface ElectionResult {
    /// The election has a winner, to be promoted with the given voters.
    ///
    /// @param rootEpoch the epoch in which the winner's replication history began, or will begin
    /// @param votersBefore how later elections treat the previous voters
    /// @param dataLoss why data may be lost; empty if it cannot be
    record Won(
            Voter target,
            VoterGroup votersToBe,
            long rootEpoch,
            VotersBefore votersBefore,
            String how,
            Optional<String> dataLoss)
            implements ElectionResult {}

    /// Whether the previous voters still count in elections after the winner is promoted with new voters.
    enum VotersBefore {
        /// Elections need a quorum of both the old and the new voters, until a write quorum of the new ones has
        /// replicated the membership change.
        ARE_ASKED,

        /// The previous voters are ignored: there were none, the new ones hold all their writes, or the user allowed
        /// data loss.
        ARE_DISMISSED,

        /// The previous voters are unknown. Elections need a larger quorum until a write quorum of the new
        /// voters has replicated the membership change.
        ARE_UNKNOWN
    }

    /// No node can be elected yet.
    ///
    /// @param isRisk true if waiting cannot help and proceeding could lose data, so the user must decide
    record Lacking(String why, boolean isRisk) implements ElectionResult {}

    /// A node has already voted in a later epoch, so this election is void.
    record Superseded(long epoch) implements ElectionResult {}
}
