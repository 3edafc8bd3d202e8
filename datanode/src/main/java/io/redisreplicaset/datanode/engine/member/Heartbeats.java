package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.PeerAddress;
import java.util.List;

/// The heartbeat connections to the other data nodes of the replica set.
public interface Heartbeats {
    /// Maintains heartbeat connections to exactly these peers.
    void exchangeWith(List<PeerAddress> peers);

    /// Heartbeat callbacks, called on the main thread.
    interface Listener {
        /// The arguments of the next REPLICASET HEARTBEAT.
        List<String> requestArguments();

        /// Handles a peer's reply to a heartbeat.
        ///
        /// @param askedAtNanos when the heartbeat request was sent
        void answered(String peerName, long askedAtNanos, HeartbeatAnswer answer);

        /// The connection is closed, or could not be opened.
        void disconnected(String peerName);
    }
}
