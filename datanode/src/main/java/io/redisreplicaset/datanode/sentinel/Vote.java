package io.redisreplicaset.datanode.sentinel;

/// A Sentinel's vote for the failover leader of an epoch.
///
/// @param leader a Sentinel's id; `*` if only the epoch is known, as after a restart
record Vote(String leader, long epoch) {
    static final String NO_LEADER = "*";
    static final Vote NONE = new Vote(NO_LEADER, 0);
}
