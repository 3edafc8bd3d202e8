package io.redisreplicaset.operator.desired;

/// Where a data node listens, in every pod.
public final class NodePorts {
    public static final String REDIS_NAME = "redis";
    public static final int REDIS = 6379;

    /// For clients of the master: every node brings them there, whoever is master.
    public static final String MASTER_NAME = "master";

    public static final int MASTER = 6378;

    /// For clients that ask a Sentinel who is master: every node answers as one.
    public static final String SENTINEL_NAME = "sentinel";

    public static final int SENTINEL = 26379;

    /// Health and metrics, on a port that a flood of clients cannot block.
    public static final String ADMIN_NAME = "admin";

    public static final int ADMIN = 9121;

    private NodePorts() {}
}
