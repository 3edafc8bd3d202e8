package io.redisreplicaset.operator.torture;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Tracks killed nodes until the status shows a new, intact process for them, because the status may predate the kill.
/// Thread-safe.
final class Recoveries {
    /// The run id of each killed process, by node name.
    private final Map<String, String> ended = new ConcurrentHashMap<>();

    void expect(List<String> nodes, Optional<StatusView> before) {
        nodes.forEach(
                node -> ended.put(node, before.map(shown -> shown.runId(node)).orElse("")));
    }

    /// @param wanted the desired nodes; a node removed by a scale-down never recovers
    /// @return the nodes that have not recovered yet
    List<String> missedIn(Optional<StatusView> picture, List<String> wanted) {
        ended.keySet().retainAll(wanted);
        picture.ifPresent(shown -> ended.entrySet()
                .removeIf(entry -> shown.isNodeHealthy(entry.getKey())
                        && !shown.runId(entry.getKey()).equals(entry.getValue())));
        return List.copyOf(ended.keySet());
    }
}
