package io.redisreplicaset.operator.topology.model;

import java.time.Instant;

/// Records that a data node responded to this coordinator as master of `epoch`.
///
/// @param at when the request was sent, on the coordinator's clock
public record MasterSign(long epoch, Instant at) {
    /// Returns the observation with the higher epoch or, within an epoch, the later one.
    public MasterSign orLater(MasterSign other) {
        return other.epoch > epoch || (other.epoch == epoch && other.at.isAfter(at)) ? other : this;
    }
}
