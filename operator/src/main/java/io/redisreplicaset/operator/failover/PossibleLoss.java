package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Action.Emit;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Instant;
import java.util.List;

/// Why an election's winner may lack acknowledged writes. Every such election is reported.
///
/// @param isReplicated whether writes that a majority had may be missing, and not only a master's unreplicated ones
public record PossibleLoss(String how, boolean isReplicated) {
    static PossibleLoss ofReplicatedData(String how) {
        return new PossibleLoss(how, true);
    }

    SetRecord recordedIn(SetRecord record, long epoch, Instant now) {
        long replicatedLossEpoch = isReplicated ? epoch : record.replicatedLossEpoch();
        return record.withLastDataLoss(new DataLoss(epoch, how, now, replicatedLossEpoch));
    }

    List<Emit> events() {
        return events(how, isReplicated);
    }

    /// The Events that report a loss, whether an election, a sharded set or a restore found it.
    public static List<Emit> events(String how, boolean isReplicated) {
        Emit lost = Action.emit(Reason.DATA_LOST, "Acknowledged writes may be lost: " + how);
        return isReplicated
                ? List.of(
                        lost,
                        Action.emit(
                                Reason.REPLICATED_DATA_LOST,
                                "The loss may include data that a majority had. Check the data, and refill it or restore a backup"))
                : List.of(lost);
    }
}
