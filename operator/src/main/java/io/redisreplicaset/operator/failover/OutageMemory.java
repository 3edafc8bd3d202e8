package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.MasterSign;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The in-memory record of an outage, used to report a failover and act after it. It can delay an election, but
/// never makes one safe.
///
/// @param masterSign when a master last replied to this operator
/// @param hibernatedEpoch the master's epoch when the replica set was last seen hibernated; 0 for never
/// @param promoting the last election that chose a winner; that node may become master even after the election is
///     aborted
/// @param masterlessSince since when no master has served; empty while one does
/// @param halfAnswerSince since when, in that outage, at least half of the data nodes have answered
/// @param noSuccessorEpoch the epoch of the last master that began to shut down without a successor; 0 for none
public record OutageMemory(
        Optional<MasterSign> masterSign,
        long hibernatedEpoch,
        Optional<Attempt> promoting,
        Optional<Instant> masterlessSince,
        Optional<Instant> halfAnswerSince,
        long noSuccessorEpoch,
        Optional<LossCountdown> lossCountdown,
        StoppedFollowers followers) {
    static final OutageMemory NONE = new OutageMemory(
            Optional.empty(),
            0,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            0,
            Optional.empty(),
            StoppedFollowers.NONE);

    static OutageMemory hibernated(SetRecord record) {
        return new OutageMemory(
                Optional.empty(),
                record.masterEpoch(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                Optional.empty(),
                StoppedFollowers.NONE);
    }

    OutageMemory with(Optional<MasterSign> sign) {
        return new OutageMemory(
                sign,
                hibernatedEpoch,
                promoting,
                masterlessSince,
                halfAnswerSince,
                noSuccessorEpoch,
                lossCountdown,
                followers);
    }

    OutageMemory with(LossCountdown countdown) {
        return new OutageMemory(
                masterSign,
                hibernatedEpoch,
                promoting,
                masterlessSince,
                halfAnswerSince,
                noSuccessorEpoch,
                Optional.of(countdown),
                followers);
    }

    /// Returns the countdown if `acceptDataLossAfterSeconds` has passed.
    Optional<LossCountdown> dueLoss(ClusterView view) {
        return lossCountdown.filter(countdown -> countdown.delayHasPassed(view));
    }

    OutageMemory observing(SetRecord record) {
        Optional<Attempt> open = record.attempt().filter(attempt -> attempt.stage() == FailoverStage.PROMOTING);
        // Another winner has the stopped master's writes, or their loss is reported, so that wait is over.
        boolean hasSuccessor = !open.map(Attempt::epoch).equals(promoting.map(Attempt::epoch))
                && open.flatMap(Attempt::target)
                        .filter(winner -> !record.isMaster(winner.name()))
                        .isPresent();
        return new OutageMemory(
                masterSign,
                hibernatedEpoch,
                open.or(() -> promoting),
                masterlessSince,
                halfAnswerSince,
                hasSuccessor ? 0 : noSuccessorEpoch,
                lossCountdown,
                followers);
    }

    OutageMemory observingMaster(ClusterView view) {
        Optional<LossCountdown> countdown =
                lossCountdown.filter(running -> running.isCurrent(view)).map(running -> running.observing(view));
        Optional<NodeStatus> master = view.servingMaster();
        if (master.isPresent()) {
            boolean isStranded = master.get().shuttingDown()
                    && (stoppedWithoutSuccessor(view.record()) || StoppedMaster.lacksSuccessor(view));
            return new OutageMemory(
                    masterSign,
                    hibernatedEpoch,
                    promoting,
                    Optional.empty(),
                    Optional.empty(),
                    isStranded ? master.get().epoch() : 0,
                    countdown,
                    followers.observing(view));
        }
        long answering = view.observed().nodes().stream()
                .filter(node -> view.fresh(node).isPresent())
                .count();
        return new OutageMemory(
                masterSign,
                hibernatedEpoch,
                promoting,
                Optional.of(masterlessSince.orElse(view.now())),
                Optional.of(halfAnswerSince.orElse(view.now()))
                        .filter(_ -> 2 * answering
                                >= Math.min(
                                        view.intent().replicas(),
                                        view.record().config().size()))
                        .filter(_ -> answering > 0),
                StoppedMaster.allAreStopping(view) ? view.record().masterEpoch() : noSuccessorEpoch,
                countdown,
                followers.observing(view));
    }

    /// Returns the winner of the last election that had one, if this process saw it.
    Optional<Voter> lastTarget(SetRecord record) {
        return promoting
                .filter(attempt -> attempt.epoch() == record.targetedEpoch())
                .flatMap(Attempt::target);
    }

    boolean hasLasted(Duration duration, Instant now) {
        return masterlessSince
                .filter(since -> !since.plus(duration).isAfter(now))
                .isPresent();
    }

    boolean stoppedWithoutSuccessor(SetRecord record) {
        return record.master()
                .filter(master -> master.epoch() == noSuccessorEpoch)
                .isPresent();
    }

    /// Whether the set is resuming from hibernation: its last master was shut down on purpose and did not fail.
    boolean isWaking(SetRecord record) {
        return record.master()
                .filter(master -> master.epoch() == hibernatedEpoch)
                .isPresent();
    }
}
