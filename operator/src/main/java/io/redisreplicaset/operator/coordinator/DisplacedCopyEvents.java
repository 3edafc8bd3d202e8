package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.ReplicationReport.DisplacedCopy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Names the files in which a data node has kept writes that the set may have lost.
///
/// A data node also keeps its files if it merely cannot prove that the master has their writes. So a file is named
/// only if the set has recorded a loss after its last write. An AOF without a position is always named: the user must
/// know of it before approving a loss.
final class DisplacedCopyEvents {
    /// The copies of each data node that this operator process has named, and that still exist.
    private final Map<String, List<DisplacedCopy>> named = new HashMap<>();

    /// Returns an Event for each copy that is not named yet. After a self-election, the loss is recorded later than the
    /// copy appears.
    List<Action.Emit> observe(String node, List<DisplacedCopy> copies, Optional<DataLoss> lastLoss) {
        long lossEpoch = lastLoss.map(DataLoss::epoch).orElse(0L);
        List<DisplacedCopy> before = named.getOrDefault(node, List.of());
        List<DisplacedCopy> relevant = copies.stream()
                .filter(copy -> hasNoPosition(copy) || copy.epoch() < lossEpoch)
                .toList();
        named.put(node, relevant);
        return relevant.stream()
                .filter(copy -> !before.contains(copy))
                .map(copy -> Action.emit(Reason.DISPLACED_DATA_KEPT, message(node, copy), node))
                .toList();
    }

    private static boolean hasNoPosition(DisplacedCopy copy) {
        return copy.epoch() == 0;
    }

    private static String message(String node, DisplacedCopy copy) {
        return node + " has kept " + copy.name() + " in its data directory, "
                + (hasNoPosition(copy)
                        ? "because these AOF files had no manifest or no proven offset. If the set lacks data, copy"
                        : "which may hold lost writes. Copy")
                + " it elsewhere: it is deleted when its space is needed";
    }
}
