package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.UnreplicatedWrites;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Faults of earlier releases, put back between the coordinator's state machine and its environment.
enum RecoveryBug implements Mutation {
    /// The recorded master completes a voter change, although a later election has chosen a winner.
    STALE_MASTER_ENDS_A_VOTER_CHANGE {
        @Override
        public FailoverStep decided(FailoverStep step, ClusterView view) {
            SetRecord record = view.record();
            return view.servingMaster()
                    .filter(master -> record.attempt().isEmpty() && master.epoch() < record.targetedEpoch())
                    .filter(master -> master.writes().committedEpoch() == master.epoch())
                    .flatMap(master -> record.unfinished()
                            .filter(group -> group.nodeIds()
                                    .equals(Set.copyOf(master.history().marker().voters()))))
                    .map(group -> new Action.SaveRecord(
                            record.version(), record.withVoters(group, Optional.empty()), List.of()))
                    .map(save -> withActions(step, List.of(save)))
                    .orElse(step);
        }
    },

    /// A master whose pod is not ready gets no change of voters.
    UNREADY_MASTER_KEEPS_ITS_VOTERS {
        @Override
        public FailoverStep decided(FailoverStep step, ClusterView view) {
            SetRecord record = view.record();
            boolean isUnready = record.master()
                    .flatMap(master -> view.observed().disk(master.node()))
                    .filter(node -> !node.isReady())
                    .isPresent();
            boolean beginsChange = record.attempt().isEmpty()
                    && record.unfinished().isEmpty()
                    && step.actions().stream()
                            .anyMatch(action -> action instanceof Action.SaveRecord save
                                    && save.record()
                                            .attempt()
                                            .filter(open -> open.kind() == FailoverKind.VOTERS)
                                            .isPresent());
            return isUnready && beginsChange ? withActions(step, List.of()) : step;
        }
    },

    /// A set with a master is `Running`, whether or not that master takes writes.
    ANY_MASTER_MEANS_RUNNING {
        @Override
        public FailoverStep decided(FailoverStep step, ClusterView view) {
            return view.servingMaster().isPresent()
                    ? new FailoverStep(step.actions(), step.memory(), Phase.RUNNING, step.phaseReason())
                    : step;
        }
    },

    /// An `Async` election counts as lossless, like one in `Quorum`.
    ASYNC_LOSS_IS_NOT_RECORDED {
        @Override
        public ClusterView seen(ClusterView view) {
            return WINNING_PROVES_EVERY_WRITE.seen(
                    view.with(view.record().withDurability(Optional.of(Durability.QUORUM))));
        }
    },

    /// An election in a quorum mode counts as lossless, although no write quorum has some of the writes.
    WINNING_PROVES_EVERY_WRITE {
        @Override
        public ClusterView seen(ClusterView view) {
            return view.with(view.record().withUnreplicated(UnreplicatedWrites.NONE));
        }
    };

    private static FailoverStep withActions(FailoverStep step, List<Action> actions) {
        return new FailoverStep(actions, step.memory(), step.phase(), step.phaseReason());
    }
}
