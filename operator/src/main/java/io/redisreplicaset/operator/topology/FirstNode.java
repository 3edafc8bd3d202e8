package io.redisreplicaset.operator.topology;

import java.util.List;

/// A new set whose user wrote some of the configuration: one node tries it, and the others are made as soon as that one
/// answers. What it refuses is then one node's trouble and not that of all. Where the user wrote none there is nothing
/// to refuse, and all begin at once.
///
/// A set that has data needs no such care: there a new configuration comes by [RollingUpdate], which goes no further
/// than the first node that does not serve.
final class FirstNode {
    private FirstNode() {}

    /// The wanted nodes that do not exist and may be made now.
    static List<String> missing(ClusterView view) {
        List<String> missing = view.intent().names().stream()
                .filter(name -> view.observed().node(name).isEmpty())
                .toList();
        if (!isTrying(view)) {
            return missing;
        }
        return view.observed().nodes().isEmpty() ? missing.subList(0, 1) : List.of();
    }

    /// Those that can't run as they were specified, and the user has changed that since: they refused the
    /// configuration, found no host or no image, or wait for a volume or a Secret. They serve nobody, and make room
    /// for the next try. A set that has begun mends its nodes by [RollingUpdate].
    static List<Action> replacements(ClusterView view) {
        return view.observed().nodes().stream()
                .filter(_ -> isNew(view) && view.record().attempt().isEmpty())
                .filter(node -> (node.trouble().isPresent() || node.address().isEmpty()) && !node.deleting())
                .filter(node -> !node.revision().equals(view.intent().revision()))
                .<Action>map(node ->
                        new Action.DeleteNode(node.name(), "it does not run, and the specification is another one now"))
                .toList();
    }

    private static boolean isNew(ClusterView view) {
        return !view.record().isInitialized() && view.record().groups().isEmpty();
    }

    private static boolean isTrying(ClusterView view) {
        return isNew(view)
                && view.intent().hasOwnConfig()
                && view.observed().nodes().stream().noneMatch(node -> hasShownItself(view, node));
    }

    /// It answers; or it is late for a reason that need not be that of the others, such as a host without room.
    private static boolean hasShownItself(ClusterView view, ObservedNode node) {
        boolean isLate = !node.seenSince().plus(Deadlines.BOOTSTRAP_PATIENCE).isAfter(view.now());
        return node.status().known().isPresent() || (isLate && !node.refusesToRun());
    }
}
