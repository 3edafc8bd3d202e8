package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.Effect;

/// Injects faults in the middle of an event-loop iteration, or at a [Transition]. All others are scheduled events.
interface Faults {
    Faults NONE = (process, effect) -> false;

    /// Whether the process is killed at this point.
    boolean killsBefore(NodeProcess process, Effect effect);

    default void reached(Transition transition) {}
}
