package io.redisreplicaset.operator.topology.model;

/// A data node's heartbeat state for one peer.
///
/// @param nodeId empty until the peer has replied
/// @param heardMillis time since the peer's last reply; -1 if it has never replied
/// @param isNotServing whether the peer's last reply shows a role other than master, or a master that completes no
///     writes and that the data node would replace
public record PeerReport(
        String name,
        String address,
        String nodeId,
        boolean connected,
        long heardMillis,
        long promisedEpoch,
        boolean isNotServing) {
    /// Whether the peer is connected and has replied within this time.
    public boolean isHeardWithin(long millis) {
        return connected && heardMillis < millis;
    }
}
