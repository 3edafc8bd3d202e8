package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.Optional;

/// A step of the protocol at which faults can be aimed. Each lasts milliseconds, so timed faults rarely hit one.
enum Transition {
    EPOCH_RESERVED,
    /// The record names a target that is not the master.
    SUCCESSOR_CHOSEN,
    /// The record has a second group of voters.
    VOTER_CHANGE_BEGUN,
    /// The master has committed a change of voters, and no coordinator knows yet.
    VOTER_CHANGE_COMMITTED,
    VOTER_CHANGE_FINISHED,
    MASTER_RECORDED,
    /// Also what a coordinator does first after it has taken over an election.
    ATTEMPT_ABORTED;

    static Optional<Transition> between(SetRecord before, SetRecord after) {
        if (before.master().isEmpty()) {
            return Optional.empty();
        }
        if (before.unfinished().isPresent() != after.unfinished().isPresent()) {
            return Optional.of(after.unfinished().isPresent() ? VOTER_CHANGE_BEGUN : VOTER_CHANGE_FINISHED);
        }
        if (!before.master().equals(after.master())) {
            return Optional.of(MASTER_RECORDED);
        }
        if (isPromoting(after) && !isPromoting(before)) {
            return after.attempt()
                    .flatMap(Attempt::target)
                    .filter(target -> !after.isMaster(target.name()))
                    .map(_ -> SUCCESSOR_CHOSEN);
        }
        if (after.epoch() > before.epoch()) {
            return after.attempt().map(_ -> EPOCH_RESERVED);
        }
        return before.attempt().filter(_ -> after.attempt().isEmpty()).map(_ -> ATTEMPT_ABORTED);
    }

    private static boolean isPromoting(SetRecord record) {
        return record.attempt()
                .filter(open -> open.stage() == FailoverStage.PROMOTING)
                .isPresent();
    }
}
