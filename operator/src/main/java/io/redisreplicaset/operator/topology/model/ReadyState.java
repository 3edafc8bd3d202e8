package io.redisreplicaset.operator.topology.model;

import java.time.Instant;

/// Whether a data node is ready, and since when the operator has seen it so without a break.
public record ReadyState(boolean isReady, Instant since) {
    /// Returns the state after another observation of the same process.
    public ReadyState observing(boolean ready, Instant now) {
        return ready == isReady ? this : new ReadyState(ready, now);
    }
}
