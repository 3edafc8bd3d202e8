package io.redisreplicaset.operator.sharding;

/// Data that a shard has lost, or may have.
///
/// @param epoch the epoch of the shard's first master without that data
/// @param replicatedLossEpoch the shard's last epoch that may have begun without writes that a majority had, or 0
/// @param isApproved whether the user has accepted it on the shard's present replica set
public record ShardLoss(long epoch, String how, long replicatedLossEpoch, boolean isApproved) {
    /// Whether more may be missing than the writes that an `Async` master had not replicated.
    public boolean isReplicated() {
        return replicatedLossEpoch == epoch;
    }
}
