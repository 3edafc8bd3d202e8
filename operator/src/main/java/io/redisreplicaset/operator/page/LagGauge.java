package io.redisreplicaset.operator.page;

import io.redisreplicaset.operator.topology.Position;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// How far a replica is behind at least.
///
/// Each node is asked at moments of its own. The plain difference of two answers would be mostly what was written in
/// between, so a replica is compared with the last answer that the master gave before it. Any thread may call.
final class LagGauge {
    private static final int MOST_SAMPLES = 8;

    private final NavigableMap<Instant, Position> master = new TreeMap<>();

    synchronized void masterHeld(Position position, Instant at) {
        master.put(at, position);
        if (master.size() > MOST_SAMPLES) {
            master.pollFirstEntry();
        }
    }

    /// @return empty where the master is not known to have had the same history by then
    synchronized Optional<Long> bytesBehind(Position replica, Instant at) {
        return Optional.ofNullable(master.floorEntry(at))
                .map(Map.Entry::getValue)
                .filter(held -> held.historyEpoch() == replica.historyEpoch())
                .map(held -> Math.max(0, held.offset() - replica.offset()));
    }
}
