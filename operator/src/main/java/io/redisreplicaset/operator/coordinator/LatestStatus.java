package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.MasterSign;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The latest status of one data node. Thread-safe.
///
/// A healthy node repeats its status every second, and its set is reconciled once a minute. So a repeated status is
/// parsed only if it is read.
final class LatestStatus {
    private Observation<NodeStatus> parsed;
    private @Nullable Supplier<NodeStatus> unparsed;
    private Instant at;
    private Optional<MasterSign> masterSign = Optional.empty();

    LatestStatus(Observation<NodeStatus> first) {
        parsed = first;
        at = first.at();
    }

    synchronized Observation<NodeStatus> get() {
        if (unparsed != null) {
            parsed = new Observation.Known<>(unparsed.get(), at);
            unparsed = null;
        }
        return parsed;
    }

    /// Returns the time of the latest status, without parsing it.
    synchronized Instant at() {
        return at;
    }

    /// Stores a status.
    ///
    /// @return the previous one, possibly with outdated values in the fields that [StatusDiff] ignores
    synchronized Observation<NodeStatus> replace(Observation<NodeStatus> status) {
        Observation<NodeStatus> before = parsed;
        masterSign = masterSign();
        parsed = status;
        unparsed = null;
        at = status.at();
        return before;
    }

    /// Stores a status that differs from the previous one only in fields that [StatusDiff] ignores.
    synchronized void repeat(Supplier<NodeStatus> status, Instant arrived) {
        unparsed = status;
        at = arrived;
    }

    /// Returns the time and the epoch of the last status in which the node was master.
    synchronized Optional<MasterSign> masterSign() {
        return parsed.known()
                .filter(known -> known.role() == NodeRole.MASTER)
                .map(master -> new MasterSign(master.epoch(), at))
                .or(() -> masterSign);
    }
}
