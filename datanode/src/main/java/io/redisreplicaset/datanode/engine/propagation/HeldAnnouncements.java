package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.command.client.Connection.Outgoing;
import java.util.ArrayList;
import java.util.List;

/// Pub/Sub messages that the [ReplyGate] had not yet sent to a subscriber when its connection was moved to the new
/// master.
public final class HeldAnnouncements {
    private final List<Outgoing> output = new ArrayList<>();
    private long offset;

    void add(Outgoing next, long requiredOffset) {
        output.add(next);
        offset = Math.max(offset, requiredOffset);
    }

    /// The unsent messages, in delivery order.
    public List<Outgoing> output() {
        return output;
    }

    /// The new master may send these messages only if it has all writes up to this replication offset.
    public long offset() {
        return offset;
    }
}
