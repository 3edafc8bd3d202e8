package io.redisreplicaset.operator.clusterimport;

import java.util.List;
import java.util.Optional;

/// The result of visiting every node of the source once.
///
/// @param nodes each reachable node as it describes itself, since what it knows of the others may be outdated
/// @param failures one message for each node that is unreachable, or on which `kind` failed
/// @param unsavedNodes how many nodes were closed but refused `CONFIG REWRITE`
/// @param isNamedNodeUp whether the node in `spec.source` listed these nodes, which proves that it is one of them
public record SourceSurvey(
        Kind kind, List<SourceNode> nodes, List<String> failures, int unsavedNodes, boolean isNamedNodeUp) {
    /// What a survey does on each node.
    public enum Kind {
        /// Reads its role and slots.
        READ,
        /// The same, for a decision that no earlier `READ` is recent enough for.
        REREAD,
        /// Also tests whether it can be closed.
        CHECK,
        /// Makes it refuse writes. Roles and slots are read after all nodes are closed.
        CLOSE
    }

    public SourceSurvey {
        nodes = List.copyOf(nodes);
        failures = List.copyOf(failures);
    }

    /// The result of a survey that reached no node.
    public static SourceSurvey failed(Kind kind, String why) {
        return new SourceSurvey(kind, List.of(), List.of(why), 0, false);
    }

    Optional<String> failure() {
        String more = failures.size() > 1 ? " (and " + (failures.size() - 1) + " more)" : "";
        return failures.stream().findFirst().map(first -> first + more);
    }
}
