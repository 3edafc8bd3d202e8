package io.redisreplicaset.operator.page;

import io.redisreplicaset.operator.topology.model.HistoryPosition;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// Computes a lower bound on a replica's replication lag. Thread-safe.
///
/// Data nodes are polled at different times, so the difference of their latest offsets would mostly measure the writes
/// between the polls. A replica's offset is therefore compared with the master's last sample before it.
final class LagGauge {
    private static final int MAX_SAMPLES = 8;

    private final NavigableMap<Instant, HistoryPosition> master = new TreeMap<>();

    synchronized void recordMasterPosition(HistoryPosition position, Instant at) {
        master.put(at, position);
        if (master.size() > MAX_SAMPLES) {
            master.pollFirstEntry();
        }
    }

    /// Returns the replica's lag in bytes, relative to the master's last offset sampled at or before `at`.
    ///
    /// @return empty if there is no such sample, or if the two offsets belong to different epochs
    synchronized Optional<Long> bytesBehind(HistoryPosition replica, Instant at) {
        return Optional.ofNullable(master.floorEntry(at))
                .map(Map.Entry::getValue)
                .filter(held -> held.historyEpoch() == replica.historyEpoch())
                .map(held -> Math.max(0, held.offset() - replica.offset()));
    }
}
