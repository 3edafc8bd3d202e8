package io.redisreplicaset.datanode.membership;

/// A peer's state according to its heartbeats. The status reply lists it under `peers`, without the last two fields.
///
/// @param nodeId empty until the peer has replied
/// @param heardMillis time since the peer's last reply; -1 if there was none
/// @param busyMillis how long its main thread had been busy, according to its last [HeartbeatAnswer]
/// @param stalledMillis how long its replication had been stuck, according to the same reply
public record PeerStatus(
        PeerAddress address,
        String nodeId,
        boolean connected,
        long heardMillis,
        long promisedEpoch,
        String role,
        long epoch,
        long busyMillis,
        long stalledMillis) {}
