package io.redisreplicaset.datanode.command.stats;

import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.util.Arrays;
import java.util.List;

/// The time and the bytes of the commands in each hash slot, for CLUSTER SLOT-STATS.
public final class SlotCounters {
    /// The heap that one instance takes.
    static final long BYTES = 3L * HashSlot.COUNT * Long.BYTES;

    private final long[] nanos = new long[HashSlot.COUNT];
    private final long[] requestBytes = new long[HashSlot.COUNT];
    private final long[] replyBytes = new long[HashSlot.COUNT];

    void addTime(int slot, long tookNanos) {
        nanos[slot] += tookNanos;
    }

    void addBytes(int slot, long request, long reply) {
        requestBytes[slot] += request;
        replyBytes[slot] += reply;
    }

    public long micros(int slot) {
        return Math.ceilDiv(nanos[slot], 1000);
    }

    public long requestBytes(int slot) {
        return requestBytes[slot];
    }

    public long replyBytes(int slot) {
        return replyBytes[slot];
    }

    void clear(SlotSet slots) {
        for (long[] counters : List.of(nanos, requestBytes, replyBytes)) {
            slots.ranges().forEach(range -> Arrays.fill(counters, range.first(), range.last() + 1, 0));
        }
    }
}
