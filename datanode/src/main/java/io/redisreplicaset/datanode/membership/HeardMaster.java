package io.redisreplicaset.datanode.membership;

/// Records when the most recently elected master last answered a heartbeat. This is kept even if that master restarts
/// or changes its address. An operator that was down uses it to learn how long the master has been silent.
///
/// @param epoch that master's epoch; 0 if no master has replied to this process
/// @param agoMillis time since that heartbeat was sent; -1 if no master has replied
public record HeardMaster(long epoch, long agoMillis) {
    public static final HeardMaster NONE = new HeardMaster(0, -1);
}
