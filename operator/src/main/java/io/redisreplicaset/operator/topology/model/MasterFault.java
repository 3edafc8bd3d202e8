package io.redisreplicaset.operator.topology.model;

import java.util.Arrays;
import java.util.Optional;

/// Why a serving master neither takes writes nor follows a source, most urgent first. Both the phase and the condition
/// `MasterAvailable` derive from it.
public enum MasterFault {
    UNROUTED("gets no clients, because the Service does not route to it"),
    BUSY("is busy"),
    DISK_FAILING("may reject writes, because its disk is failing"),
    NO_MAJORITY("rejects writes until a majority of the voters answers"),
    TOO_FEW_REPLICAS("rejects writes, because fewer replicas keep up than min-replicas-to-write requires"),
    UNLINKED("is read-only and follows no source: see the condition SourceLinked"),
    SOURCE_CLOSED("is read-only, and its source accepts no writes either: see the condition SourceLinked"),
    MEMORY_FULL("is full");

    private final String predicate;

    MasterFault(String predicate) {
        this.predicate = predicate;
    }

    /// Returns empty if the master works, or if none serves.
    public static Optional<MasterFault> of(ClusterView view) {
        return view.servingMaster()
                .flatMap(master -> Arrays.stream(values())
                        .filter(fault -> fault.applies(view, master))
                        .findFirst());
    }

    public String describe(String master) {
        return master + " " + predicate;
    }

    /// Whether the cause is the amount of data or the source, and not the data nodes. Such a fault holds up no update
    /// or scaling, which may be its fix.
    public boolean isExternal() {
        return this == UNLINKED || this == SOURCE_CLOSED || this == MEMORY_FULL;
    }

    private boolean applies(ClusterView view, NodeStatus master) {
        boolean isReadOnly = master.source().stage().isReadOnly();
        return switch (this) {
            case UNROUTED -> isUnrouted(view);
            case BUSY -> view.busyNodes().describe(master).isPresent();
            case DISK_FAILING -> !master.hasHealthyDisk();
            case NO_MAJORITY -> master.lacksMajority();
            case TOO_FEW_REPLICAS -> master.writes().lacksReplicas();
            case UNLINKED -> isReadOnly && !master.source().isFollowing();
            // Only the sharded set knows whether its own cut-over has closed a shard's source.
            case SOURCE_CLOSED ->
                master.source().isSourceClosed() && master.shard().isEmpty();
            case MEMORY_FULL -> !isReadOnly && master.memory().isFull();
        };
    }

    /// During a switchover the Service may already point to the next master. That counts as routed, because that data
    /// node forwards clients to the current master.
    private static boolean isUnrouted(ClusterView view) {
        Optional<String> target =
                view.record().attempt().flatMap(Attempt::target).map(Voter::name);
        return view.observed()
                .endpoint()
                .map(MasterEndpoint::node)
                .filter(node -> !view.record().isMaster(node) && !target.equals(Optional.of(node)))
                .isPresent();
    }
}
