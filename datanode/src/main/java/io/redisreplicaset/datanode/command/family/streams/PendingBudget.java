package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.value.ConsumerGroup;

/// Checks that the pending entries that a command plans will fit in memory, with the XCLAIM that replicates each.
final class PendingBudget {
    private final Invocation in;
    private long entries;
    private long changeBytes;

    /// The budget is checked once per chunk, because a check per entry is too slow. The first chunk needs none.
    private long checkedBytes = BufferMemory.CHUNK_BYTES;

    PendingBudget(Invocation in) {
        this.in = in;
    }

    /// Plans `count` more entries, and returns whether they fit beside the earlier ones.
    boolean tryAdd(ConsumerGroupChanges work, int count, int consumerLength) {
        entries += count;
        changeBytes += count * work.propagatedBytes(consumerLength);
        if (changeBytes > checkedBytes) {
            if (!in.node().changeBuffer().hasSpace(entries * ConsumerGroup.BYTES_PER_PENDING_ENTRY, changeBytes)) {
                return false;
            }
            checkedBytes = changeBytes + BufferMemory.CHUNK_BYTES;
        }
        return work.group.reservePending(entries);
    }
}
