package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.Effect;

/// Injects faults in the middle of an event-loop iteration. All other faults arrive as scheduled events.
interface Faults {
    Faults NONE = (process, effect) -> false;

    /// Whether the process is killed at this point.
    boolean killsBefore(NodeProcess process, Effect effect);
}
