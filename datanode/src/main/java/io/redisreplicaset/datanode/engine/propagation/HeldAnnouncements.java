package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.command.client.Connection.Outgoing;
import java.util.ArrayList;
import java.util.List;

/// The output that the [ReplyGate] still holds for a subscriber when a switchover hands it off to the next master.
public final class HeldAnnouncements {
    private final List<Outgoing> output = new ArrayList<>();
    private long offset;

    void add(Outgoing next, long requiredOffset) {
        output.add(next);
        offset = Math.max(offset, requiredOffset);
    }

    /// The held output, in delivery order.
    public List<Outgoing> output() {
        return output;
    }

    /// The replication offset that the next master must have reached to send the output.
    public long offset() {
        return offset;
    }
}
