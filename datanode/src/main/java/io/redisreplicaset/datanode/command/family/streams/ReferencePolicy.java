package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.command.Invocation;
import org.jspecify.annotations.Nullable;

/// How the removal of a stream entry treats the consumer groups that still refer to it.

enum ReferencePolicy {
    /// The entry stays pending, as after XDEL.
    KEEPREF,
    /// The entry is acknowledged in every group.
    DELREF,
    /// The entry is removed only if every group has read and acknowledged it.
    ACKED;

    /// The policy that an argument names, or null.
    static @Nullable ReferencePolicy at(Invocation in, int index) {
        if (in.is(index, "keepref")) {
            return KEEPREF;
        }
        if (in.is(index, "delref")) {
            return DELREF;
        }
        return in.is(index, "acked") ? ACKED : null;
    }
}
