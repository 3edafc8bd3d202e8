package io.redisreplicaset.operator.topology.model;

import java.time.Instant;

/// Records that the master elected in `epoch` answered a request from this operator process, and so was alive.
///
/// @param at when the request was sent, on the operator's clock
public record MasterSign(long epoch, Instant at) {
    /// Returns the more recent of two master responses, comparing the epoch first and the time second.
    public MasterSign orLater(MasterSign other) {
        return other.epoch > epoch || (other.epoch == epoch && other.at.isAfter(at)) ? other : this;
    }
}
