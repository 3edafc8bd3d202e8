package io.redisreplicaset.datanode.command.client;

/// Why a request waits before it runs, in the order in which the reasons are checked. The engine's `HoldRules` has the
/// condition for each. The names appear in `INFO clients`, so they must not change.
public enum HoldReason {
    /// Hash slots are being handed over, or the broadcast to other shards is congested.
    CLUSTER(Release.ON_CLUSTER_CHANGE),
    PAUSE_ALL(Release.TOGETHER),
    PAUSE_WRITE(Release.TOGETHER),
    BUSY_SCRIPT(Release.AT_END_OF_ITERATION),
    LOADING(Release.TOGETHER),
    AOF(Release.TOGETHER),
    MIN_REPLICAS(Release.TOGETHER),
    FIRST_COMMIT(Release.TOGETHER),
    REPLICA_LAG(Release.TOGETHER),
    WRITES_CLOSED(Release.TOGETHER),
    READS_CLOSED(Release.TOGETHER),
    OUTPUT(Release.INDIVIDUALLY),
    MEMORY(Release.INDIVIDUALLY),
    LARGE_WRITE(Release.INDIVIDUALLY),
    /// Other clients wrote while this write waited, and unread input may hide its client's close: see [OvertakenWrite].
    CLOSE_CHECK(Release.INDIVIDUALLY),
    SCRIPT_START(Release.AT_END_OF_ITERATION);

    /// How the end of a hold is detected.
    public enum Release {
        /// The condition ends for all requests at once, so only one of them is checked in each event-loop iteration.
        TOGETHER,
        /// The condition depends on the request's size or its client's output, so each request is checked.
        INDIVIDUALLY,
        /// The request is routed again whenever the cluster state changes.
        ON_CLUSTER_CHANGE,
        AT_END_OF_ITERATION
    }

    private final Release release;

    HoldReason(Release release) {
        this.release = release;
    }

    public Release release() {
        return release;
    }

    /// Whether the hold only paces clients, where Redis would have run the request at once.
    public boolean isFlowControl() {
        return switch (this) {
            case AOF, FIRST_COMMIT, REPLICA_LAG, OUTPUT, MEMORY, LARGE_WRITE, CLOSE_CHECK -> true;
            case CLUSTER,
                    PAUSE_ALL,
                    PAUSE_WRITE,
                    BUSY_SCRIPT,
                    LOADING,
                    MIN_REPLICAS,
                    WRITES_CLOSED,
                    READS_CLOSED,
                    SCRIPT_START -> false;
        };
    }
}
