package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.Reason;
import java.time.Instant;
import java.util.List;

/// The last time that the replica set continued although acknowledged writes may be missing.
///
/// @param epoch the epoch of the first master without them
/// @param how the user approval or rule that allowed the loss
/// @param replicatedLossEpoch the last epoch that may have begun without writes that a majority had; 0 for none. An
///     ordinary `Async` failover leaves it unchanged
public record DataLoss(long epoch, String how, Instant at, long replicatedLossEpoch) {
    /// The start of `how` for a loss that the user has approved.
    public static final String APPROVED = "allow-data-loss";

    /// The Events that report a loss, whether an election, a sharded set or a restore found it.
    public static List<Action.Emit> events(String how, boolean isReplicated) {
        Action.Emit lost = Action.emit(Reason.DATA_LOST, "Acknowledged writes may be lost: " + how);
        return isReplicated
                ? List.of(
                        lost,
                        Action.emit(
                                Reason.REPLICATED_DATA_LOST,
                                "The loss may include data that a majority had. Check the data first. To keep later writes, refill"
                                        + " what is missing, for example from a backup restored into another set"))
                : List.of(lost);
    }

    public boolean isApproved() {
        return how.startsWith(APPROVED);
    }
}
