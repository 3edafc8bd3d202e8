package io.redisreplicaset.operator.torture;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The nodes that a fault affects. Resolved at injection, because the master is unknown when a schedule is generated.
enum Target {
    MASTER,
    /// The first replica.
    REPLICA,
    /// The last replica.
    OTHER_REPLICA,
    /// The master and the first replica.
    SEVERAL,
    ALL;

    /// @param nodes all nodes, by ordinal
    /// @param master the master's name; if it is empty, the first node is used instead
    List<String> of(List<String> nodes, String master) {
        String first = nodes.contains(master) ? master : nodes.getFirst();
        List<String> replicas = new ArrayList<>(nodes);
        replicas.remove(first);
        if (replicas.isEmpty()) {
            return List.of(first);
        }
        return switch (this) {
            case MASTER -> List.of(first);
            case REPLICA -> List.of(replicas.getFirst());
            case OTHER_REPLICA -> List.of(replicas.getLast());
            case SEVERAL -> List.of(first, replicas.getFirst());
            case ALL -> List.copyOf(nodes);
        };
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Target of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
