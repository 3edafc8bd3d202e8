package io.redisreplicaset.datanode.membership;

/// A peer's state according to its heartbeats. The status reply lists it under `peers`, without `busyMillis` and
/// `stalledMillis`.
///
/// @param nodeId empty until the peer has replied
/// @param heardMillis time since the peer's last reply; -1 if there was none
/// @param busyMillis how long its main thread had been busy, according to its last [HeartbeatAnswer]
/// @param stalledMillis how long its replication had been stuck, according to the same reply
/// @param isStalledMaster whether it is a master in a [WriteStall] that this data node would vote to replace
public record PeerStatus(
        PeerAddress address,
        String nodeId,
        boolean connected,
        long heardMillis,
        long promisedEpoch,
        String role,
        long epoch,
        long busyMillis,
        long stalledMillis,
        boolean isStalledMaster) {}
