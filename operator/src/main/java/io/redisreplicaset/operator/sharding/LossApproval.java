package io.redisreplicaset.operator.sharding;

import java.util.OptionalLong;

/// Whether a shard may get back slots whose data it lacks.
public sealed interface LossApproval {
    /// The set is a cache, so there are no volumes to restore.
    record NotNeeded() implements LossApproval {}

    /// The user must name the current term. The round that accepts the loss begins a new one, so an approval counts
    /// once.
    ///
    /// @param term the term that the user has named
    /// @param text the annotation's value, which may be no term; empty without the annotation
    /// @param command the command that approves, up to the term
    record Needed(OptionalLong term, String text, String command) implements LossApproval {}
}
