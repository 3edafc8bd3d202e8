package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.PeerLinks;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.plan.EpochChangeRequest;
import java.util.Optional;

/// Keeps the operator from disrupting self-election for a master that may take no writes.
///
/// The voters may include a connected majority of which the operator reaches only a part. Each election of the operator
/// makes that majority wait again. One that is no [PermitRenewal] even revokes the permit, and only a master that
/// commits gets a new one.
final class PermitRevocation {
    /// How long the voters get for their own election, in detection timeouts. It covers several failed rounds.
    private static final int SELF_ELECTION_TIMEOUTS = 15;

    private PermitRevocation() {}

    /// Returns why the election of `winner` must not start; empty if it may.
    static Optional<String> obstacle(Voter winner, ClusterView view, CoordinatorState memory) {
        PeerLinks links = new PeerLinks(view);
        boolean mayStart = !view.record().hasOpenPermit()
                || !view.intent().wantsPermit()
                || DataLossElection.mayBeHeld(view, memory)
                || links.reachesQuorum(winner.name())
                || (hasSelfElectionFailed(view, memory)
                        && (links.mayReachQuorum(winner.name()) || !links.anyVoterHearsQuorum()));
        return mayStart
                ? Optional.empty()
                : Optional.of(winner.name() + " reaches too few of the voters that answer the operator, so the "
                        + "election is left to the data nodes");
    }

    /// The same for a planned election. A change of voters may give the winner a quorum that it lacks now.
    static Optional<String> obstacle(
            EpochChangeRequest request, Voter winner, ClusterView view, CoordinatorState memory) {
        return request instanceof EpochChangeRequest.ChangeVoters change
                        && new PeerLinks(view).reachesQuorum(winner.name(), change.group())
                ? Optional.empty()
                : obstacle(winner, view, memory);
    }

    private static boolean hasSelfElectionFailed(ClusterView view, CoordinatorState memory) {
        return memory.outage()
                        .hasLasted(view.intent().detectionTimeout().multipliedBy(SELF_ELECTION_TIMEOUTS), view.now())
                && !SelfElectedMaster.isHeard(view);
    }
}
