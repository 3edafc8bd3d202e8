package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Action.Emit;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// An election that is about to start: an [Attempt] without its epoch, coordinator and start time.
record AttemptDraft(
        FailoverKind kind,
        FailoverStage stage,
        Optional<Voter> from,
        Optional<Voter> target,
        Optional<VoterGroup> votersToBe,
        String reason,
        long detectMillis) {
    /// The number of epochs to skip if the status may be outdated and a node is unreachable. That node may have seen
    /// higher epochs, which must not be reused. The gap exceeds what a master could start on its own.
    private static final long SKIPPED_EPOCHS = 1_000;

    /// Starts an election by writing a new epoch, higher than any known one, to the replica set's status. Nothing else
    /// happens until that write succeeds.
    FailoverStep begin(ClusterView view, CoordinatorState memory, List<Emit> events) {
        return reserve(view, memory, events, false);
    }

    /// Like [#begin], for an election that keeps the voters, and so can be a [PermitRenewal].
    FailoverStep beginAmongSameVoters(ClusterView view, CoordinatorState memory, List<Emit> events) {
        return reserve(view, memory, events, PermitRenewal.isPossible(view, memory));
    }

    private FailoverStep reserve(ClusterView view, CoordinatorState memory, List<Emit> events, boolean renewsPermit) {
        SetRecord record = view.record();
        long highest = view.observed().nodes().stream()
                .flatMap(node -> node.status().known().stream())
                .mapToLong(NodeStatus::highestEpoch)
                .max()
                .orElse(0);
        long leftOut =
                LatestMarker.mayHaveUnknownEpochs(view) || mayDismissPermitHolders(view, memory) ? SKIPPED_EPOCHS : 0;
        long next = Math.max(record.epoch(), highest) + leftOut + 1;
        // The `allow-data-loss` annotation approves data loss for one epoch. If it already names the next epoch, it is
        // left over from an earlier replica set. Skip that epoch, so that the old approval does not apply.
        boolean isAllowedTooEarly = view.intent().allowDataLoss().equals(OptionalLong.of(next));
        Attempt attempt = new Attempt(
                isAllowedTooEarly ? next + 1 : next,
                memory.coordinator(),
                kind,
                stage,
                from,
                target,
                votersToBe,
                reason,
                detectMillis,
                view.now());
        List<Emit> all = new ArrayList<>(events);
        if (leftOut > 0) {
            all.add(Action.emit(
                    Reason.EPOCHS_SKIPPED,
                    "Continuing with epoch " + attempt.epoch() + ": a data node may know epochs"
                            + " that the status does not, so " + leftOut + " are skipped. No action is needed"));
        }
        SetRecord begun = record.withAttempt(Optional.of(attempt));
        SetRecord reserved = renewsPermit ? PermitGrant.withNextBlock(begun, view.intent()) : begun;
        return new FailoverStep(
                List.of(new Action.SaveRecord(record.version(), reserved, all)),
                memory,
                OpenAttempt.phase(view, attempt),
                reason);
    }

    /// Voters that an approved loss leaves out may hold a permit that a restored status lacks. Their master must not
    /// outrank the new one.
    private static boolean mayDismissPermitHolders(ClusterView view, CoordinatorState memory) {
        return (view.intent().selfElection() || view.record().permitLimit() > 0)
                && DataLossElection.mayBeHeld(view, memory);
    }
}
