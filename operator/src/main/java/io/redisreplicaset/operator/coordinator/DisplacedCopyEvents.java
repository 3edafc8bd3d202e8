package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.ReplicationReport;
import io.redisreplicaset.operator.topology.model.ReplicationReport.DisplacedCopy;
import java.util.List;
import java.util.Optional;

/// Names the files in which a data node has kept writes that the set may have lost. Pure.
///
/// A data node also keeps its files if it merely cannot prove that the master has their writes. So a file is named
/// only if the set has recorded a loss after its last write. An AOF that had no manifest is always named: the user must
/// know of it before approving a loss.
final class DisplacedCopyEvents {
    private DisplacedCopyEvents() {}

    /// @param before [ReplicationReport#NONE] for the first report that this operator process sees
    static List<Action.Emit> between(
            ReplicationReport before, ReplicationReport after, String node, Optional<DataLoss> lastLoss) {
        long lossEpoch = lastLoss.map(DataLoss::epoch).orElse(0L);
        return after.displaced().stream()
                .filter(copy -> !before.displaced().contains(copy))
                .filter(copy -> hadNoManifest(copy) || copy.epoch() < lossEpoch)
                .map(copy -> Action.emit(Reason.DISPLACED_DATA_KEPT, message(node, copy), node))
                .toList();
    }

    private static boolean hadNoManifest(DisplacedCopy copy) {
        return copy.epoch() == 0;
    }

    private static String message(String node, DisplacedCopy copy) {
        return node + " has kept " + copy.name() + " in its data directory, "
                + (hadNoManifest(copy)
                        ? "and has not loaded it, because these AOF files had no manifest. If the set lacks data, copy"
                        : "which may hold lost writes. Copy")
                + " it elsewhere: it is deleted when its space is needed";
    }
}
