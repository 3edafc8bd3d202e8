package io.redisreplicaset.datanode.replication;

/// The state of the backlog and of flow control, for INFO, metrics and the operator.
///
/// @param reachSeconds the age of the oldest write from which a replica can resume
/// @param diskLimitBytes what the segments may take at present; 0 if the disk is not used
/// @param diskError why the backlog has fallen back to memory; empty if it has not
/// @param throttledBy the replica for which writes are slowed; empty if there is none
/// @param throttledMillis the total time for which writes have had to wait for lagging replicas
public record BacklogReport(
        long reachSeconds,
        long diskBytes,
        long diskLimitBytes,
        String diskError,
        String throttledBy,
        long throttledMillis) {
    public static final BacklogReport NONE = new BacklogReport(0, 0, 0, "", "", 0);
}
