package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.Action.Emit;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Instant;
import java.util.List;

/// Why an election's winner may lack acknowledged writes. Every such election is reported.
///
/// @param isReplicated whether there is reason to think that writes which a majority had are missing, and not only a
///     master's unreplicated ones
record PossibleLoss(String how, boolean isReplicated) {
    static PossibleLoss ofReplicatedData(String how) {
        return new PossibleLoss(how, true);
    }

    static PossibleLoss ofLastWrites(String winner) {
        return new PossibleLoss(
                winner + " may lack the last writes of the previous master, which replicated asynchronously", false);
    }

    static PossibleLoss ofUnknownMode(String winner) {
        return new PossibleLoss(
                winner + " may lack the last writes of the previous master if it ran Async, which the status no longer"
                        + " shows. If it ran Quorum or QuorumFsync, nothing is lost",
                false);
    }

    /// The same report without the critical alert. See [StoppedFollowers].
    PossibleLoss asUnlikely() {
        return new PossibleLoss(how + ". That is unlikely: they followed it until their pods were deleted", false);
    }

    SetRecord recordedIn(SetRecord record, long epoch, Instant now) {
        long replicatedLossEpoch = isReplicated ? epoch : record.replicatedLossEpoch();
        return record.withLastDataLoss(new DataLoss(epoch, how, now, replicatedLossEpoch));
    }

    List<Emit> events() {
        return DataLoss.events(how, isReplicated);
    }
}
