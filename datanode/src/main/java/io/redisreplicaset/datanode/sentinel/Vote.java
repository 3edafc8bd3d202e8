package io.redisreplicaset.datanode.sentinel;

/// Whom a Sentinel wants to lead the failover of an epoch.
///
/// @param leader a Sentinel's id; `*` where only the epoch is known, as after a restart
record Vote(String leader, long epoch) {
    static final String NOBODY = "*";
    static final Vote NONE = new Vote(NOBODY, 0);
}
