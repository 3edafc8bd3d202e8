package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.ReplicationReport;
import java.util.List;
import java.util.Optional;

/// Names the files in which a data node has kept writes that the set may have lost. Pure.
///
/// A data node also keeps its files if it merely cannot prove that the master has their writes. So a file is named
/// only if the set has recorded a loss after its last write.
final class DisplacedCopyEvents {
    private DisplacedCopyEvents() {}

    /// @param before [ReplicationReport#NONE] for the first report that this operator process sees
    static List<Action.Emit> between(
            ReplicationReport before, ReplicationReport after, String node, Optional<DataLoss> lastLoss) {
        long lossEpoch = lastLoss.map(DataLoss::epoch).orElse(0L);
        return after.displaced().stream()
                .filter(copy -> copy.epoch() < lossEpoch && !before.displaced().contains(copy))
                .map(copy -> Action.emit(
                        Reason.DISPLACED_DATA_KEPT,
                        node + " has kept " + copy.name() + " in its data directory, which may hold lost writes."
                                + " Copy it elsewhere: it is deleted when its space is needed",
                        node))
                .toList();
    }
}
